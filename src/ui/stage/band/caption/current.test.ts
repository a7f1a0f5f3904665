import { expect, it } from 'vitest';
import type { Caption } from '../../../../model/cluster.ts';
import { newestOf, stillHolds } from './current.ts';

const about = (pod: string, at: number): Caption => ({
  at,
  messageId: at,
  component: 'scheduler',
  objects: [`Pod/default/${pod}`],
  fact: { say: 'pod-queued', pod },
});
const first = about('a', 1);
const other = about('b', 2);
const later = about('a', 3);

it('keeps a caption only until another is about the same object, or time goes back before it', () => {
  expect(stillHolds(first, [first, other])).toBe(true);
  expect(stillHolds(first, [first, other, later])).toBe(false);
  expect(stillHolds(later, [first, other])).toBe(false);
});

it('no longer says that an image is pulled once a container has been made of it', () => {
  const [who, image] = ['containerd@worker', 'nginx'];
  const pull: Caption = { ...first, objects: [], fact: { say: 'image-pulled', who, image } };
  const made: Caption = { ...later, objects: [], fact: { say: 'container-wanted', who, container: 'web', image } };
  expect(stillHolds(pull, [pull, other])).toBe(true);
  expect(stillHolds(pull, [pull, made])).toBe(false);
});

it('has no caption for what happened long ago', () => {
  expect(newestOf([first, later], 5_000)).toBe(later);
  expect(newestOf([first, later], 120_000)).toBeUndefined();
});

it('has no caption about another node inside a node', () => {
  const placed = (node: string): Caption => ({
    ...first,
    fact: { say: 'pod-placed', pod: 'a', node } as Caption['fact'],
  });
  const captions = [placed('one'), placed('two')];
  expect(['node/one', 'machines'].map((view) => newestOf(captions, 5, view))).toEqual(captions);
});

it('passes over the system’s pods where they are not drawn', () => {
  const ofSystem = { ...later, objects: ['Pod/kube-system/coredns-1'] };
  expect(newestOf([first, ofSystem], 3, 'map')).toBe(ofSystem);
  expect(newestOf([first, ofSystem, { ...later, objects: ['ConfigMap/shop/kube-root-ca.crt'] }], 3, 'map', true)).toBe(
    first,
  );
});

it('tells of a conflict only if the reader’s own write has met it', () => {
  const conflict = (who: string): Caption => ({ ...later, objects: [], fact: { say: 'write-refused', who } });
  expect(newestOf([first, conflict('deployment-controller')], 4)).toBe(first);
  expect(newestOf([first, conflict('kubectl')], 4)?.fact.say).toBe('write-refused');
});
