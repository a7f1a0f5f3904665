import { bytes } from '../../../model/api/quantity.ts';
import { type Effect, type Message, send, timer } from '../../kernel/types.ts';
import type { ListPodStats, ListPodStatsResponse, MemoryNotification } from '../../os/cri/messages.ts';
import { imageFor } from './images.ts';
import { cpuOf, memoryOf } from './processes.ts';
import type { Container, ContainerdState } from './state.ts';
import { recordUse } from './use-record.ts';

/** The kubelet's hard eviction threshold `memory.available<100Mi`. */
const THRESHOLD_BYTES = 100 * 1_048_576;

function availableBytes(state: ContainerdState): number {
  return Math.max(0, bytes(state.config.memory) - state.memoryUsedBytes);
}

/** A process over its limit dies once it has touched that much memory. */
const OOM_AFTER_MS = 400;

/** The kernel will kill a container whose processes want more than its limit. */
export function outOfMemory(row: Container): Effect[] {
  const limit = row.config.linux.memoryLimitBytes;
  const afterMs = row.program.kind === 'exit' ? Math.min(OOM_AFTER_MS, row.program.afterMs) : OOM_AFTER_MS;
  return limit > 0 && memoryOf(row) > limit ? [timer(`oom/${row.id}`, afterMs, { periodic: false })] : [];
}

const LEAK_EVERY_MS = 5_000;

export const leakLater = ({ id, config, program }: Container): Effect[] =>
  imageFor(config).leakMiBPerMinute && program.kind !== 'shell'
    ? [timer(`leak/${id}`, LEAK_EVERY_MS, { periodic: true })]
    : [];

/** The process of an image that leaks has grown. */
export function leak(state: ContainerdState, before: Container, now: number): Effect[] {
  const more = Math.round(((imageFor(before.config).leakMiBPerMinute ?? 0) * 1_048_576 * LEAK_EVERY_MS) / 60_000);
  const row = { ...before, program: { ...before.program, memoryBytes: before.program.memoryBytes + more } };
  state.containers.set(row.id, row);
  recordUse(state, before, row, now);
  return [...account(state, more), ...outOfMemory(row), ...leakLater(row)];
}

/** The node uses so many bytes more; tells the kubelet when that crosses the threshold, in either direction. */
export function account(state: ContainerdState, more: number): Effect[] {
  state.memoryUsedBytes += more;
  const available = availableBytes(state);
  const pressure = available < THRESHOLD_BYTES;
  if (pressure === state.memoryPressure) return [];
  state.memoryPressure = pressure;
  if (state.subscriber === '') return [];
  const body: MemoryNotification = { type: 'memoryNotification', reply: true, availableBytes: available };
  return [send(state.subscriber, body, { periodic: false })];
}

export function listPodStats(state: ContainerdState, { requestId }: ListPodStats, message: Message): Effect[] {
  const containers = state.containers.by('running', 'yes').map((row) => ({
    podUid: row.podUid,
    name: row.config.name,
    workingSetBytes: memoryOf(row),
    cpuMillis: cpuOf(row),
  }));
  const body: ListPodStatsResponse = {
    type: 'listPodStatsResponse',
    reply: true,
    requestId,
    availableBytes: availableBytes(state),
    containers,
  };
  return [send(message.from, body)];
}
