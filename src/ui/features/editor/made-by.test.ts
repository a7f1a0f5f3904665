import { expect, it } from 'vitest';
import { controllerOf, controllerReference, type KubernetesObject } from '../../../model/api/object.ts';
import { linesThatMade, madeByLine } from './made-by.ts';

const object = (kind: string, name: string, owner?: KubernetesObject): KubernetesObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'default', uid: name, ownerReferences: owner && [controllerReference(owner)] },
});

const web = object('Deployment', 'web');
const set = object('ReplicaSet', 'web-1', web);
const all = new Map(
  [web, set, object('Pod', 'web-1-a', set)].map((one) => [`${one.kind}/default/${one.metadata.name}`, one]),
);
const state = {
  object: <T>(key: string) => all.get(key) as T,
  ownedBy: (uid: string) => [...all].flatMap(([key, one]) => (controllerOf(one)?.uid === uid ? key : [])),
};
const written = (kind: string, name: string) => ({ apiVersion: 'v1', kind, metadata: { name } });
const outline = {
  objects: [written('Deployment', 'web'), written('Namespace', 'shop')],
  lines: [3, 20],
  isWhole: true,
};

it('finds what a line has made, down to the pods', () => {
  expect(madeByLine(state, outline, 19)).toEqual(expect.arrayContaining([...all.keys()]));
  expect(madeByLine(state, outline, 20)).toContain('Namespace//shop');
  expect(madeByLine(state, outline, 20)).not.toContain('Deployment/default/web');
  expect(madeByLine(state, outline, 2)).toEqual([]);
});

it('finds the lines that have made a pod', () => {
  expect(linesThatMade(state, outline, 'Pod/default/web-1-a')).toEqual({ first: 3, last: 19 });
  expect(linesThatMade(state, outline, 'Namespace//shop')?.first).toBe(20);
  expect(linesThatMade(state, outline, 'Pod/default/other')).toBeUndefined();
});
