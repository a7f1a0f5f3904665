import { expect, it } from 'vitest';
import { chart, deployment, object, planOf } from './test-repositories.ts';

const server = (name: string): string =>
  `${deployment(name)}---\n${object('v1', 'Service', name, 'spec: {ports: [{port: 80}]}')}`;
const APP = {
  'k8s/web.yaml': deployment('web', 'env: [{name: URL, value: "redis://me:pw@left:6379"}]'),
  ...Object.fromEntries([...'abcde'].map((name) => [`k8s/${name}.yaml`, deployment(name)])),
};

it('the default includes the one source that has a Service which the app addresses', () => {
  const files = { ...APP, ...chart('x/one', server('left')), ...chart('y/two', server('right')) };
  expect(planOf(files).chosen.sources).toEqual(['k8s', 'x/one']);
  expect(planOf({ ...files, ...chart('z/three', server('left')) }).chosen.sources).toEqual(['k8s']);
  expect(planOf(files, { sources: ['k8s'] }).chosen.sources).toEqual(['k8s']);
});

it('a chart whose workloads no cluster accepts any more is not the default', () => {
  const files = {
    ...chart('shop', deployment('web').replace('apps/v1', 'apps/v1beta2')),
    'k8s/web.yaml': deployment('web'),
  };
  expect(planOf(files).chosen.sources).toEqual(['k8s']);
});

it('a workload counts as left out although the name of another ends like its own', () => {
  const restWith = (name: string): unknown =>
    planOf({ ...chart('shop', deployment(name)), 'k8s/api.yaml': deployment('api') }).rest;
  expect(restWith('admin-api')).toEqual([{ path: 'k8s', workloads: ['api'] }]);
  expect(restWith('shop-api')).toBeUndefined();
});
