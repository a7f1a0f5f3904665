import { expect, it } from 'vitest';
import { adviceOf } from './advice.ts';
import { Namer } from './names.ts';
import { key, reportOf } from './test-reports.ts';
import { TEXT } from './words.ts';

it.each([
  [false, TEXT.findings.sleepFirst],
  [true, TEXT.findings.longerHook],
])('advises a new preStop hook only where there is none (has one: %s)', (hasPreStop, advice) => {
  const workload = key('web');
  const { survey } = reportOf({ [workload]: { hasPreStop } }, { unprobed: [] });
  const cause = { workload, why: 'stops-early', replicas: 2 } as const;
  expect(adviceOf(survey, [{ workload, weakness: 'graceful', cause }], new Namer(survey))).toBe(advice);
});
