// @module-tag slow

import { describe, expect, it } from 'vitest';
import { sampleInCi } from '../effort.ts';
import { MUTATIONS } from './mutations.ts';
import { planOf } from './plan.ts';
import { runPlan } from './run.ts';

const MINUTES = 4;
/** A rule that is broken must show within so many runs. */
const SEEDS_TO_FIND = 40;

describe('a rule that is broken on purpose is found', { timeout: 600_000 }, () => {
  it.each(
    sampleInCi(
      MUTATIONS.map((mutation) => [mutation.what, mutation] as const),
      2,
    ),
  )('%s', (_what, mutation) => {
    const { found, firstSeed = 1, break: make } = mutation;
    const rules = new Set<string>();
    for (let tried = 0; tried < SEEDS_TO_FIND; tried++) {
      const seed = ((firstSeed - 1 + tried) % SEEDS_TO_FIND) + 1;
      const { failure } = runPlan(planOf(seed, 'kind', MINUTES), { definitions: make() });
      if (failure === undefined) continue;
      rules.add(failure.rule);
      if (found.test(failure.message)) return;
    }
    expect(`found only ${[...rules].join('; ')}`).toMatch(found);
  });
});
