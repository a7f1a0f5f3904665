import { expect, it } from 'vitest';
import type { CopyPlan } from '../../../model/dump/copy.ts';
import { destinationOf, type Situation, type Wishes } from './destination.ts';
import type { PresentCluster } from './present-cluster.ts';

const options = { workers: 2 };
const APP = { workloads: ['Deployment/default/web'] };
const size = { cpu: 8, memory: 16 };
const LARGE_APP = { ...APP, shortage: { workers: 2, requested: size, free: size, enough: size } };

const situation = (
  holds: PresentCluster['holds'] | undefined,
  wishes: Wishes = {},
  named: string[] = [],
): Situation => ({
  repository: { name: 'shop', files: { 'web.yaml': '' }, named },
  present: holds && { options, holds },
  wishes,
});

it('replaces the demo and an earlier import, unless the files may be meant for them', () => {
  expect(destinationOf(situation('demo'), APP).options).toBe(options);
  expect(destinationOf(situation('import'), APP).options).toBe(options);
  expect(destinationOf(situation('demo'), { workloads: [] }).options).toBeUndefined();
  expect(destinationOf(situation('import', {}, ['web.yaml']), APP).options).toBeUndefined();
  expect(destinationOf(situation('demo', { empty: false }), APP).options).toBeUndefined();
});

it("erases the user's work only when asked to, even for an app that does not fit", () => {
  expect(destinationOf(situation('work'), LARGE_APP).options).toBeUndefined();
  expect(destinationOf(situation('work', { empty: true }), APP).options).toBe(options);
  expect(destinationOf(situation('work', { larger: true }), LARGE_APP).options?.nodeResources?.cpu).toBe('8');
  expect(destinationOf(situation('nothing'), LARGE_APP).isLarger).toBe(true);
});

it('gives a copy its own cluster, but never replaces that of a lesson', () => {
  const copy = { options: { copy: '[]' } } as CopyPlan;
  const present = { holds: 'work', options: { version: '1.37', workers: 9 } } as const;
  expect(destinationOf({ ...situation('work'), present }, { ...APP, copy }).options).toEqual({
    ...copy.options,
    version: '1.37',
  });
  expect(destinationOf(situation(undefined, { empty: true }), { ...APP, copy }).options).toBeUndefined();
});
