import { freeze } from 'immer';
import { expect, it } from 'vitest';
import type { Pod, PodStatus } from '../../../../model/api/generated/types.ts';
import { fieldTypeOf } from '../../../api/patch/field-type.ts';
import { trackUpdate } from '../managed-fields.ts';
import { resetting } from '../server.ts';
import { depthOf } from './deferred-entry.ts';

const ready = (status: string) => ({ type: 'Ready', status });
const WRITES: [manager: string, status: PodStatus][] = [
  ['kubelet', { phase: 'Pending', hostIP: '10.0.0.1', conditions: [ready('False')] }],
  ['kubelet', { phase: 'Running', podIPs: [{ ip: '10.1.0.1' }], conditions: [ready('False')] }],
  ...['a', 'b', 'c', 'd'].map((message): [string, PodStatus] => ['kubelet', { phase: 'Running', message }]),
  ['kubelet', { phase: 'Running' }],
  ['other', { phase: 'Failed', reason: 'Evicted' }],
  ['kubelet', { phase: 'Failed', reason: 'Gone', conditions: [ready('True')] }],
];

/** The pod after each write. A writer that sends a copy of the metadata has its fields worked out at once. */
function versions(copies: boolean, count = WRITES.length): Pod[] {
  const empty = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec: { containers: [] }, status: {} };
  let pod = empty as Pod;
  return WRITES.slice(0, count).map(([manager, status], i) => {
    const next = { ...pod, metadata: copies ? { ...pod.metadata } : pod.metadata, status };
    const writer = { manager, operation: 'Update', time: `${i}`, subresource: 'status' } as const;
    pod = trackUpdate(pod, next, fieldTypeOf('Pod'), { ...writer, reset: resetting(['spec']) });
    return pod;
  });
}

const depthsOf = (pods: Pod[]): number[] =>
  pods.map(({ metadata }) => Math.max(...(metadata.managedFields ?? []).map(depthOf)));

it('the fields of a status are the same whether they are worked out at once or when they are read', () => {
  const [deferred, plain] = [versions(false), versions(true)];
  expect(depthsOf(plain)).toEqual(WRITES.map(() => 0));
  expect(JSON.stringify(deferred)).toBe(JSON.stringify(plain));
});

it('an entry that nobody has read can be frozen and cloned', () => {
  const pod = versions(false, 1).map((one) => structuredClone(freeze(one, true)));
  expect(pod).toEqual(versions(true, 1));
});

it('only a few writes of a status wait for a reader', () => {
  const deepest = (count: number): number => depthsOf(versions(false, count)).at(-1) as number;
  expect([1, 2, 3, 4, 5, 6].map(deepest)).toEqual([1, 2, 3, 4, 0, 1]);
});
