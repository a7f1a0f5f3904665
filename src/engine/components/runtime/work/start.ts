import { imageFor } from '../images.ts';
import type { Behaviour } from '../software/behaviour.ts';
import type { Container, ContainerdState } from '../state.ts';
import { shareOf } from './shares.ts';
import { ONE_CORE, PERIOD_MS } from './state.ts';

/** How much longer so much work takes under a limit than with a core to itself. */
function throttledMs(workMs: number, limitMillis: number): number {
  const quotaMs = (limitMillis * PERIOD_MS) / ONE_CORE;
  return limitMillis === 0 || quotaMs >= PERIOD_MS ? 0 : Math.floor(workMs / quotaMs) * (PERIOD_MS - quotaMs);
}

/** Under a CPU limit or on a crowded node a program starts later. Under a limit, a computation also ends later. */
export function slowed(state: ContainerdState, program: Behaviour, row: Container, now: number): Behaviour {
  const limit = row.config.linux.cpuLimitMillis;
  const isCrowded = state.recentLoad?.isCrowded;
  if ((limit === 0 && !isCrowded) || program.kind === 'shell') return program;
  const workMs = Math.min(imageFor(row.config).startCpuMs ?? program.startMs / 2, program.startMs);
  const crowdedMs = isCrowded ? Math.round(workMs * (ONE_CORE / shareOf(state, row, now) - 1)) : 0;
  const startMs = program.startMs + Math.max(throttledMs(workMs, limit), crowdedMs);
  const afterMs = Math.round(program.afterMs * Math.max(1, program.cpuMillis / (limit || Infinity)));
  return startMs === program.startMs && afterMs === program.afterMs ? program : { ...program, startMs, afterMs };
}
