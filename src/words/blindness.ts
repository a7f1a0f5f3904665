import type { Blindness, Reported } from './workload-facts.ts';

const SIGNS: readonly (readonly [RegExp, Blindness])[] = [
  [/^FailedGetScale/, 'no-target'],
  [/^ScalingDisabled/, 'zero'],
  [/^AmbiguousSelector/, 'rival'],
  [/^FailedGet(Pods|Object|External)/, 'no-adapter'],
  [/missing request/, 'no-request'],
  [/could not find the requested resource/, 'no-server'],
  [/unable to fetch/, 'server-down'],
  [/^FailedGet/, 'no-figures'],
];

/** Why an autoscaler cannot calculate, as its conditions say; undefined when it can, or has not tried yet. */
export function blindnessOf(conditions: readonly Reported[] = []): Blindness | undefined {
  const { reason, message } = conditions.find(({ status }) => status === 'False') ?? {};
  return SIGNS.find(([sign]) => sign.test(`${reason} ${message}`))?.[1];
}
