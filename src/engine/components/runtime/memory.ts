import { bytes } from '../../../model/api/quantity.ts';
import { hash32 } from '../../kernel/random.ts';
import { type Effect, type Message, send, timer } from '../../kernel/types.ts';
import type { ListPodStats, ListPodStatsResponse, MemoryNotification } from '../../os/cri/messages.ts';
import { addToJournal } from '../../os/node/journal.ts';
import { baseName } from '../../os/shell/tools/io.ts';
import { imageFor } from './images.ts';
import { chargedBytes, cpuOf, memoryOf, programsOf } from './processes.ts';
import type { Container, ContainerdState } from './state.ts';
import { recordUse } from './use-record.ts';

/** The kubelet's default eviction threshold `memory.available<100Mi`, and how often it looks. Source: pkg/kubelet/kubelet.go */
const THRESHOLD_BYTES = 100 * 1_048_576;
const HOUSEKEEPING_MS = 10_000;

const thresholdBytes = (state: ContainerdState): number => state.memoryThresholdBytes ?? THRESHOLD_BYTES;

/** Negative while processes want more than the node has. */
const freeBytes = (state: ContainerdState): number => bytes(state.config.memory) - state.memoryUsedBytes;

const availableBytes = (state: ContainerdState): number => Math.max(0, freeBytes(state));

export const usedMemoryBytes = (state: ContainerdState): number =>
  Math.min(state.memoryUsedBytes, bytes(state.config.memory));

/** A process over its limit, or over what the node has, dies once it has touched that much memory. */
const OOM_AFTER_MS = 400;

const oomTimer = (kind: string, { id, program }: Container): Effect =>
  timer(`${kind}/${id}`, program.kind === 'exit' ? Math.min(OOM_AFTER_MS, program.afterMs) : OOM_AFTER_MS, {
    periodic: false,
  });

/** The kernel will kill a container whose processes want more than its limit. */
export const outOfMemory = (row: Container): Effect[] =>
  memoryOf(row) > chargedBytes(row) ? [oomTimer('oom', row)] : [];

const LEAK_EVERY_MS = 5_000;

export const leakLater = ({ id, config, program }: Container): Effect[] =>
  imageFor(config).leakMiBPerMinute && program.kind !== 'shell'
    ? [timer(`leak/${id}`, LEAK_EVERY_MS, { periodic: true })]
    : [];

/** The process of an image that leaks has grown. */
export function leak(state: ContainerdState, before: Container, now: number): Effect[] {
  const more = Math.round(((imageFor(before.config).leakMiBPerMinute ?? 0) * 1_048_576 * LEAK_EVERY_MS) / 60_000);
  const row = { ...before, program: { ...before.program, memoryBytes: before.program.memoryBytes + more } };
  return [...resized(state, before, row, now), ...leakLater(row)];
}

/** A running process has grown or shrunk. */
export function resized(state: ContainerdState, before: Container, row: Container, now: number): Effect[] {
  state.containers.set(row.id, row);
  recordUse(state, before, row, now);
  return [...account(state, row, chargedBytes(row) - chargedBytes(before), now, true), ...outOfMemory(row)];
}

/**
 * A container uses so many bytes more. If the node does not have them, the kernel will kill a container. The kubelet
 * sees gradual growth at its next housekeeping, so the two race.
 */
export function account(
  state: ContainerdState,
  row: Container,
  more: number,
  now: number,
  isGradual = false,
): Effect[] {
  state.memoryUsedBytes += more;
  const free = freeBytes(state);
  const effects = free < 0 && more > 0 ? [oomTimer('system-oom', row)] : [];
  if (free >= thresholdBytes(state) || state.memoryPressure || (more > 0 && free >= 0 && !isGradual))
    return [...effects, ...housekeeping(state)];
  const since = now + hash32(state.config.internalIP);
  const afterMs = Math.ceil(since / HOUSEKEEPING_MS) * HOUSEKEEPING_MS - since;
  return [...effects, timer('housekeeping/', afterMs, { periodic: false })];
}

/** Tells the kubelet if the memory has crossed its threshold, in either direction. */
export function housekeeping(state: ContainerdState): Effect[] {
  const pressure = availableBytes(state) < thresholdBytes(state);
  if (pressure === state.memoryPressure) return [];
  state.memoryPressure = pressure;
  return notify(state);
}

/** A kubelet has connected, and knows nothing of the memory yet. */
export function watchMemory(state: ContainerdState, threshold: number | undefined): Effect[] {
  if (threshold !== undefined) state.memoryThresholdBytes = threshold;
  state.memoryPressure = false;
  return housekeeping(state);
}

function notify(state: ContainerdState, victim?: MemoryNotification['victim']): Effect[] {
  const body: MemoryNotification = { type: 'memoryNotification', reply: true, availableBytes: availableBytes(state) };
  return state.subscriber === ''
    ? []
    : [send(state.subscriber, victim ? { ...body, victim } : body, { periodic: false })];
}

/**
 * Whom the kernel kills if the node has run out of memory while `grower` was taking more: the container with the highest
 * sum of its memory and its `oom_score_adj`, which counts thousandths of the node's. Source: Linux, mm/oom_kill.c
 */
export function oomVictim(state: ContainerdState, grower: string): Container | undefined {
  const free = freeBytes(state);
  if (free >= 0) return undefined;
  const badness = (row: Container): number =>
    Math.max(0, chargedBytes(row) + (row.id === grower ? free : 0)) +
    (row.config.linux.oomScoreAdj * bytes(state.config.memory)) / 1000;
  return state.containers.by('running', 'yes').sort((one, other) => badness(other) - badness(one))[0];
}

/** The kernel's log names the victim's largest process, and the kubelet reads that log. */
export function reportVictim(state: ContainerdState, row: Container, at: number): Effect[] {
  const [largest] = programsOf(row).sort((one, other) => other.program.memoryBytes - one.program.memoryBytes);
  const process = baseName(largest?.program.argv[0] ?? row.config.name).slice(0, 15);
  const pid = 1000 + (hash32(row.id) % 30_000);
  const figures = `anon-rss:${Math.ceil(chargedBytes(row) / 1024)}kB, oom_score_adj:${row.config.linux.oomScoreAdj}`;
  addToJournal(state.files, 'kernel', at, [`kernel: Out of memory: Killed process ${pid} (${process}) ${figures}`]);
  return notify(state, { process, pid });
}

export function listPodStats(state: ContainerdState, { requestId }: ListPodStats, message: Message): Effect[] {
  const containers = state.containers.by('running', 'yes').map((row) => ({
    podUid: row.podUid,
    name: row.config.name,
    workingSetBytes: chargedBytes(row),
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
