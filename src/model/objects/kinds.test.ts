import { expect, it } from 'vitest';
import { KINDS } from '../../engine/api/kinds/index.ts';
import { createCluster } from '../../engine/index.ts';
import { viewOf } from '../views/components.ts';
import { compareKinds, kindsWhere, traitsOf, WORKLOAD_KINDS } from './kinds.ts';

const served = (test: (kind: (typeof KINDS)[number]) => unknown): string[] =>
  KINDS.filter(test).map(({ kind }) => kind);

it('lists exactly the kinds that the API server stores', () => {
  expect(kindsWhere(() => true).toSorted()).toEqual(served(() => true).sort());
});

it('counts every kind with a pod template as a workload', () => {
  const withTemplate = served(({ kind, templateOf }) => templateOf && kind !== 'PodTemplate');
  expect(WORKLOAD_KINDS.toSorted()).toEqual(withTemplate.sort());
});

it('offers to scale only kinds that have the scale subresource', () => {
  const scalable = served(({ subresources }) => subresources.some(({ name }) => name === 'scale'));
  expect(scalable).toEqual(expect.arrayContaining([...kindsWhere(({ isScaled }) => isScaled)]));
});

it('names only controllers that run', () => {
  const cluster = createCluster({ seed: 1, workers: 0 });
  const running: string[] = [];
  cluster.observe(({ components }) => {
    for (const process of components)
      running.push(...(viewOf(process, 'controller-manager')?.controllers.map(({ name }) => name) ?? []));
  });
  cluster.publish();
  const named = kindsWhere(({ controller }) => controller).map((kind) => traitsOf(kind).controller);
  expect(running).toEqual(expect.arrayContaining(named));
});

it('sorts custom resources last, by name', () => {
  expect(['Widget', 'Pod', 'Backup', 'Deployment'].sort(compareKinds)).toEqual([
    'Deployment',
    'Pod',
    'Backup',
    'Widget',
  ]);
});
