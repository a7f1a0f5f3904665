/**
 * Each action runs copies of the cluster minutes ahead, and an app's code is costly there. So each source of work may
 * run it some number of times at once, and after that at a steady rate.
 */

/** By source: the time at which all that it has spent will have been earned back. */
export type Budgets = Readonly<Record<string, number>>;

export interface Allowance {
  readonly atOnce: number;
  readonly perSecond: number;
}

export const OF_USERS: Allowance = { atOnce: 100, perSecond: 0.5 };
/** For each address that sends requests, such as that of a pod with a loop or a benchmark. */
export const OF_CLIENT: Allowance = { atOnce: 500, perSecond: 2 };
/** For its timers, and again for its calls. */
export const OF_OWN_WORK: Allowance = { atOnce: 500, perSecond: 2 };

/** When the source may run the app again. */
export const affordableAt = (budgets: Budgets, source: string, { atOnce, perSecond }: Allowance): number =>
  (budgets[source] ?? -Infinity) - ((atOnce - 1) * 1000) / perSecond;

/** A run that takes more steps of the interpreter counts as several. A request to Express takes far fewer. */
const STEPS_PER_RUN = 2_000_000;

export const isCostly = (steps: number): boolean => steps >= STEPS_PER_RUN;

export function spent(budgets: Budgets, source: string, { perSecond }: Allowance, steps: number, now: number): Budgets {
  const runs = Math.max(1, Math.floor(steps / STEPS_PER_RUN));
  const owing = Object.entries(budgets).filter(([, until]) => until > now);
  return { ...Object.fromEntries(owing), [source]: Math.max(budgets[source] ?? now, now) + (runs * 1000) / perSecond };
}
