import { expect, it } from 'vitest';
import { isOutdated } from './stuck.ts';

it.each([
  ['FailedScheduling', 'the object has been modified', undefined, true],
  ['FailedScheduling', 'Insufficient cpu', 'worker-1', true],
  ['FailedScheduling', 'Insufficient cpu', undefined, false],
  ['FailedMount', 'not found', 'worker-1', false],
])('tells passing warnings from lasting ones (%s, %s, %s)', (reason, message, nodeName, expected) => {
  expect(isOutdated({ reason, message }, { spec: { nodeName } })).toBe(expected);
});
