import { expect, it } from 'vitest';
import { bySuite, SEED } from '../effort.ts';
import { type Profile, planOf } from './plan.ts';
import { runPlan } from './run.ts';

/** Shorter than what `npm run sim` plays by default: most of what is found is found early. */
const MINUTES = 1;
/** Every so many seeds a copy of the cluster, from a snapshot, lives the same to be compared. */
const COMPARE_EVERY = 16;
const SHARE_IN_CI = 0.02;
/** Each value of SEED has a range of its own. */
const SEEDS_APART = 1_000;

/** A test that plays random runs; each file of tests has a part of them, so that they run beside each other. */
export function playSeeds(profile: Profile, first: number, last: number): void {
  const from = first + (SEED - 1) * SEEDS_APART;
  const to = from + Math.floor((last - first) * bySuite({ ci: SHARE_IN_CI, long: 1 }));
  it(`seeds ${from} to ${to} of ${profile} hold what must hold, and heal`, { timeout: 600_000 }, () => {
    const failures: string[] = [];
    for (let seed = from; seed <= to; seed++) {
      const { failure } = runPlan(planOf(seed, profile, MINUTES), { compare: seed % COMPARE_EVERY === 0 });
      const command = `npm run sim -- --profile ${profile} --minutes ${MINUTES} --seeds 1 --from ${seed}`;
      if (failure !== undefined) failures.push(`${command}: ${failure.message}`);
    }
    expect(failures).toEqual([]);
  });
}
