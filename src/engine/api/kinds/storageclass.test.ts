import { expect, test } from 'vitest';
import type { StorageClass } from '../../../model/api/generated/types.ts';
import { applyDefaults } from './defaults.ts';
import { storageClass } from './storageclass.ts';
import { validateCreate, validateUpdate } from './validation.ts';

const classOf = (change: Partial<StorageClass> = {}): StorageClass =>
  applyDefaults({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'fast', uid: 'u', resourceVersion: '1' },
    provisioner: 'example.com/disk',
    ...change,
  });
const complaints = (change: Partial<StorageClass>): string[] =>
  validateCreate(classOf(change)).map(({ type, field }) => `${type} ${field}`);

test.each<[string, Partial<StorageClass>, string[]]>([
  ['nothing is wrong', {}, []],
  ['nobody makes the disk', { provisioner: '' }, ['Required provisioner']],
  ['a policy that only volumes have', { reclaimPolicy: 'Recycle' }, ['NotSupported reclaimPolicy']],
  ['no such mode', { volumeBindingMode: 'Later' as never }, ['NotSupported volumeBindingMode']],
  ['a parameter without a name', { parameters: { '': 'x' } }, ['Invalid parameters']],
  [
    'a zone twice',
    { allowedTopologies: [{ matchLabelExpressions: [{ key: 'zone', values: ['a', 'a'] }] }] },
    ['Duplicate allowedTopologies[0].matchLabelExpressions[0].values[1]'],
  ],
])('%s', (_what, change, expected) => {
  expect(complaints(change)).toEqual(expected);
});

test('what volumes were made by stays', () => {
  const changed = classOf({
    reclaimPolicy: 'Retain',
    volumeBindingMode: 'WaitForFirstConsumer',
    parameters: { a: 'b' },
  });
  expect(validateUpdate(changed, classOf()).map(({ type, field }) => `${type} ${field}`)).toEqual([
    'Forbidden parameters',
    'Forbidden reclaimPolicy',
    'Invalid volumeBindingMode',
  ]);
  expect(validateUpdate(classOf({ allowVolumeExpansion: true }), classOf())).toEqual([]);
});

test('the class that claims get without asking is marked', () => {
  const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
  const [name, ...rest] = storageClass.columns.cells(classOf({ metadata: { name: 'fast', annotations } }), 0);
  expect(name).toBe('fast (default)');
  expect(rest.slice(0, 4)).toEqual(['example.com/disk', 'Delete', 'Immediate', false]);
});
