import { freeze } from 'immer';
import { expect, it } from 'vitest';
import type { Pod } from '../../../../model/api/generated/types.ts';
import { fieldTypeOf } from '../../../api/patch/field-type.ts';
import { entriesForCreate, trackUpdate } from '../managed-fields.ts';
import { resetting } from '../server.ts';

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
