import { expect, it } from 'vitest';
import { adviceOf, valuesOf } from './advice.ts';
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

it('says which other workloads a chart’s value changes', () => {
  const chartValues = { replicas: 'global.replicas' };
  const { survey } = reportOf({ [key('proxy')]: { chartValues }, [key('app')]: { chartValues } });
  expect(valuesOf(survey, 'single', [key('proxy')])).toContain(TEXT.alsoChanges('`app`'));
  expect(valuesOf(survey, 'single', survey.workloads)).toBe(TEXT.inChart('`global.replicas=2`'));
});
