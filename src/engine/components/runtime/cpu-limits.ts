/** What a CPU limit does: in each period of 100 ms the kernel lets a container run only for its share. Source: Linux, sched-bwc.rst */
import { defineTable } from '../../kernel/table.ts';
import { imageFor } from './images.ts';
import type { Behaviour } from './software/behaviour.ts';
import type { Container, ContainerdState, CpuDebt } from './state.ts';

const PERIOD_MS = 100;
const ONE_CORE = 1000;
/** A request that would have to wait longer is not worked on: its client has given up by then. */
const QUEUE_MAX_MS = 15_000;

const newDebts = defineTable<CpuDebt>('containerd/cpu-debts');

/** How much longer so much work takes under a limit than with a core to itself. */
function throttledMs(workMs: number, limitMillis: number): number {
  const quotaMs = (limitMillis * PERIOD_MS) / ONE_CORE;
  return limitMillis === 0 || quotaMs >= PERIOD_MS ? 0 : Math.floor(workMs / quotaMs) * (PERIOD_MS - quotaMs);
}

/** The program as it runs under the container's limit: it starts later, and a computation ends later. */
export function throttled(program: Behaviour, { config }: Container): Behaviour {
  const limit = config.linux.cpuLimitMillis;
  if (limit === 0 || program.kind === 'shell') return program;
  const { startCpuMs = program.startMs / 2 } = imageFor(config);
  const startMs = program.startMs + throttledMs(Math.min(startCpuMs, program.startMs), limit);
  const afterMs = Math.round(program.afterMs * Math.max(1, program.cpuMillis / limit));
  return startMs === program.startMs && afterMs === program.afterMs ? program : { ...program, startMs, afterMs };
}

/** Says how long an answer waits for the CPU, and charges the container for it if it is work. */
export function waitForCpu(state: ContainerdState, { id, config }: Container, now: number, isWork: boolean): number {
  const share = config.linux.cpuLimitMillis / ONE_CORE;
  if (share === 0) return 0;
  const { ms = 0, at = now } = state.cpuDebts?.get(id) ?? {};
  const owed = Math.max(0, ms - (now - at) * share) + (isWork ? imageFor(config).answerCpuMs : 0);
  const waitMs = Math.max(0, owed / share - PERIOD_MS);
  if (!isWork || waitMs > QUEUE_MAX_MS) return waitMs;
  state.cpuDebts ??= newDebts();
  state.cpuDebts.set(id, { ms: owed, at: now });
  return waitMs;
}
