import type { Latency } from '../../../model/views/users.ts';

/** Answers are counted by how long they took, in steps of a twelfth of an octave: within 6 % of the truth. */
const STEPS = 12;
/** The shortest that is told apart. */
const LEAST_MS = 0.125;

export function countTime(took: number[], ms: number): void {
  const step = Math.max(0, Math.round(Math.log2(ms / LEAST_MS) * STEPS));
  while (took.length <= step) took.push(0);
  took[step] = (took[step] as number) + 1;
}

export function latencyOf(took: readonly number[]): Latency | undefined {
  const all = took.reduce((sum, count) => sum + count, 0);
  if (all === 0) return undefined;
  const within = (share: number): number => {
    let left = all * share;
    const step = took.findIndex((count) => {
      left -= count;
      return left <= 0;
    });
    return Number((LEAST_MS * 2 ** (step / STEPS)).toPrecision(3));
  };
  return { p50: within(0.5), p90: within(0.9), p99: within(0.99), max: within(1) };
}
