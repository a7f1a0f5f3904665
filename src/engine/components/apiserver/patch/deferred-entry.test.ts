import { freeze } from 'immer';
import { expect, it } from 'vitest';
import type { Pod } from '../../../../model/api/generated/types.ts';
import { fieldTypeOf } from '../../../api/patch/field-type.ts';
import { entriesForCreate, trackUpdate } from '../managed-fields.ts';
import { resetting } from '../server.ts';
import { deferredWrites } from './deferred-entry.ts';

const spec = { containers: [{ name: 'c', image: 'nginx' }], restartPolicy: 'Never' };
const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', labels: { app: 'a' } }, spec } as Pod;
const writer = { manager: 'kubectl', operation: 'Update', time: '0', reset: resetting(['status']) } as const;
const deferred = () => entriesForCreate(pod, fieldTypeOf('Pod'), writer);
const plain = trackUpdate(undefined, pod, fieldTypeOf('Pod'), writer).metadata.managedFields;

it('the fields of a new object are the same whether they are worked out at once or when they are read', () => {
  expect(Object.getOwnPropertyDescriptor(deferred()[0], 'fieldsV1')).toHaveProperty('get', expect.any(Function));
  expect(JSON.stringify(deferred())).toBe(JSON.stringify(plain));
});

it('an entry that nobody has read can be frozen and cloned', () => {
  expect(structuredClone(freeze(deferred(), true))).toEqual(plain);
});

it('the fields of a status are the same whether they are worked out at once or when they are read', () => {
  const kubelet = { ...writer, manager: 'kubelet', subresource: 'status', reset: resetting(['spec']) };
  const [ready, scheduled] = ['Ready', 'PodScheduled'].map((type) => ({ type, status: 'True' }));
  const statuses = [
    { phase: 'Pending', hostIP: '10.0.0.1', conditions: [scheduled] },
    { phase: 'Running', hostIP: '10.0.0.1', conditions: [ready, scheduled], podIPs: [{ ip: '10.1.0.1' }] },
    { phase: 'Running', conditions: [scheduled, ready], podIPs: [{ ip: '10.1.0.1' }] },
    { phase: 'Running', conditions: [scheduled, { ...ready, status: 'False' }], podIPs: [{ ip: '10.1.0.1' }] },
    ...Array.from({ length: 10 }, (_, i) => ({
      phase: 'Failed',
      message: `try ${i}`,
      podIPs: [{ ip: `10.1.0.${i}` }],
    })),
  ];
  const created = { ...pod, metadata: { ...pod.metadata, managedFields: deferred() }, status: { phase: 'Pending' } };
  // Metadata of its own keeps a write from being deferred.
  const after = (count: number, isDeferred: boolean): Pod => {
    let live = created as Pod;
    for (const [second, status] of statuses.slice(0, count).entries()) {
      const next = { ...live, metadata: isDeferred ? live.metadata : { ...live.metadata }, status } as Pod;
      const by = { ...kubelet, manager: second === 13 ? 'other' : 'kubelet', time: String(second).padStart(2, '0') };
      live = trackUpdate(live, next, fieldTypeOf('Pod'), by);
    }
    return live;
  };
  const unread = statuses.map((_, i) => deferredWrites(after(i + 1, true).metadata.managedFields?.at(-1)));
  expect(unread).toEqual([1, 2, 0, 1, 2, 3, 4, 5, 6, 7, 8, 0, 1, 0]);
  for (let count = 1; count <= statuses.length; count++)
    expect(JSON.stringify(after(count, true))).toBe(JSON.stringify(after(count, false)));
});
