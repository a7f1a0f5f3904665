import { cpuMillis } from '../../../model/api/quantity.ts';
import { defineTable } from '../../kernel/table.ts';
import { type Effect, type Env, type Message, send } from '../../kernel/types.ts';
import type { ContainerUsage, ListUsageResponse } from '../../os/cri/usage.ts';
import { usedMemoryBytes } from './memory.ts';
import { chargedBytes } from './processes.ts';
import type { Container, ContainerdState, Meter } from './state.ts';
import { burningMillis, SYSTEM_MILLIS } from './work/shares.ts';
import { countersOf } from './work/take.ts';

/** Who asks again sooner gets the same figures. */
const MIN_WINDOW_MS = 5000;

const newMeters = defineTable<Meter>('containerd/meters');

/**
 * What each container has used since the last question: what its program needs and its answers have cost, within its limit
 * and its share of the node. A container that is new has no figure yet.
 */
export function listUsage(state: ContainerdState, { from, body: { requestId = 0 } }: Message, env: Env): Effect[] {
  const meters = newMeters();
  const wanted: ContainerUsage[] = [];
  for (const row of state.containers.by('running', 'yes')) {
    const meter = read(state, row, env.now);
    meters.set(row.id, meter);
    const { windowMs, millis } = meter;
    wanted.push({ podUid: row.podUid, name: row.config.name, windowMs, millis, bytes: chargedBytes(row) });
  }
  state.meters = meters;
  const all = wanted.reduce((sum, { millis }) => sum + millis, SYSTEM_MILLIS);
  // A program's present use and the average of its answers can add up to more than the node has.
  const share = Math.min(1, cpuMillis(state.config.cpu) / all);
  const containers = wanted.map((one) => ({ ...one, millis: Math.round(one.millis * share) }));
  const body: ListUsageResponse = {
    type: 'listUsageResponse',
    reply: true,
    requestId,
    usage: { at: env.wallNow, millis: Math.round(all * share), bytes: usedMemoryBytes(state), containers },
  };
  return [send(from, body)];
}

function read(state: ContainerdState, row: Container, now: number): Meter {
  const before = state.meters?.get(row.id);
  const windowMs = now - (before?.at ?? now);
  if (before && windowMs < MIN_WINDOW_MS) return before;
  const backlog = state.recentLoad?.backlogs.get(row.id);
  const answeredMs = backlog ? countersOf(backlog, now).cpuMs : 0;
  const millis = burningMillis(state, row) + (before ? ((answeredMs - before.answeredMs) * 1000) / windowMs : 0);
  return { at: now, answeredMs, windowMs, millis: Math.min(millis, row.config.linux.cpuLimitMillis || millis) };
}
