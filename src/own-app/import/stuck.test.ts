import { expect, it } from 'vitest';
import { whyUnschedulable } from '../../model/pods/pod-status.ts';
import { isOutdated } from './stuck.ts';

it.each([
  ['FailedScheduling', 'the object has been modified', undefined, true],
  ['FailedScheduling', 'Insufficient cpu', 'worker-1', true],
  ['FailedScheduling', 'Insufficient cpu', undefined, false],
  ['FailedMount', 'not found', 'worker-1', false],
])('tells passing warnings from lasting ones (%s, %s, %s)', (reason, message, nodeName, expected) => {
  expect(isOutdated({ reason, message }, { spec: { nodeName } })).toBe(expected);
});

it('takes the reason why a pod has no node from its condition', () => {
  const condition = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: 'No room' } as const;
  expect(whyUnschedulable({ status: { conditions: [condition] } })).toBe('No room');
});
