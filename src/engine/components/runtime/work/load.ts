/** What a container's load is, for those who look. */
import type { ContainerLoad } from '../../../../model/pictures/resources.ts';
import { lengthOf } from '../../../os/work/queue.ts';
import { chargedBytes } from '../processes.ts';
import type { Container, ContainerdState } from '../state.ts';
import { answeringMillis, burningMillis, burnOf } from './shares.ts';
import { type Counters, PERIOD_MS, plus } from './state.ts';
import { backlogOf, countersOf, PROBE, waitFor } from './take.ts';

/** The figures of `cpu.stat`. */
export function cpuStatOf(state: ContainerdState, row: Container, now: number): Counters {
  const { done, perMs, at } = burnOf(state, row);
  const all = plus(plus(done, perMs, now - at), countersOf(backlogOf(state, row, now), now));
  // Requests and other processes may have counted the same period.
  const periods = Math.floor(Math.min(all.periods, Math.ceil((now - row.upSince) / PERIOD_MS)));
  return { ...all, periods, throttledPeriods: Math.min(periods, Math.floor(all.throttledPeriods)) };
}

export function loadOf(state: ContainerdState, row: Container, now: number): ContainerLoad {
  const backlog = backlogOf(state, row, now);
  const { cpuLimitMillis: cpuLimit, memoryLimitBytes: memoryLimit } = row.config.linux;
  const { periods, throttledPeriods, throttledMs } = cpuStatOf(state, row, now);
  return {
    podUid: row.podUid,
    container: row.config.name,
    queued: lengthOf(backlog.queue, now),
    ...waitFor(state, row, PROBE, now),
    cpuMillis: Math.min(cpuLimit || Infinity, burningMillis(state, row) + answeringMillis(backlog, now)),
    cpuLimit,
    periods,
    throttledPeriods,
    throttledMs,
    memoryBytes: chargedBytes(row),
    memoryLimit,
  };
}
