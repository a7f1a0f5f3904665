// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster, type SimulatedCluster } from '../../engine/index.ts';
import { appMapOf } from '../../model/apps/app-map.ts';
import { app } from '../tests/test-apps.ts';
import { withoutFailing } from './baseline.ts';
import { trafficOf } from './requests.ts';

function running(manifests: string, ...commands: string[]): SimulatedCluster {
  const cluster = createCluster({ seed: 1, workers: 1 });
  cluster.apply(manifests);
  cluster.advance(20_000);
  for (const command of commands) cluster.run(command);
  cluster.advance(20_000);
  return cluster;
}

const failingIn = (cluster: SimulatedCluster): readonly string[] =>
  withoutFailing(cluster, [], trafficOf(cluster, appMapOf(cluster), {})).failing;

const calling = (name: string, value: string): string =>
  app('web', { isEntrance: true, container: { env: [{ name, value }] } }) + app('cart');

it.each([
  ['CART_URL', 'http://cart', 'http://crat'],
  ['CART', 'cart:80', 'crat:80'],
])('the requests of a drill fail once %s has changed from %s to %s, which leads nowhere', (name, right, wrong) => {
  expect(failingIn(running(calling(name, right), `kubectl set env deployment/web ${name}=${wrong}`))).toEqual([
    'Service/default/web',
  ]);
  // It has never worked, so it may belong to an optional feature.
  expect(failingIn(running(calling(name, wrong)))).toEqual([]);
});

it('an entrance that answers with an error page fails', () => {
  const web = app('web', { isEntrance: true, container: { image: 'nginx:1.27' }, service: { ports: [{ port: 80 }] } });
  expect(failingIn(running(web))).toEqual([]);
  expect(failingIn(running(web, 'kubectl exec deployment/web -- rm /usr/share/nginx/html/index.html'))).toEqual([
    'Service/default/web',
  ]);
});
