import { beforeAll, expect, it } from 'vitest';
import { createCluster, type SimulatedCluster } from '../../../engine/index.ts';
import canary from '../../../examples/gateway.yaml?raw';
import { gatewayApi } from '../../../model/install-files/gateway-api.ts';
import { type Watched, watch } from '../../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../../testing/scenes/flaws.ts';
import type { Scene } from '../../kit/scene.ts';
import { appsView } from './index.ts';

let running: SimulatedCluster;
beforeAll(() => {
  running = createCluster({ seed: 1, workers: 1 });
  running.apply(gatewayApi());
  running.apply(canary);
  running.advance(25_000);
});

/** At the size of a laptop's stage, after it has been checked at others too. */
function draw({ state }: Watched): Scene {
  const scenes = [1440, 1920, 1100, 800, 390].map((width) => appsView(state, {}, { width, height: 728 }));
  expect(scenes.flatMap(flawsOf)).toEqual([]);
  return scenes[0] as Scene;
}

const said = ({ boxes }: Scene, start: string): string => textOf(boxes.filter(({ id }) => id.startsWith(start)));

it('requests flow from the Gateway through its route, on lines as wide as their shares', () => {
  const watched = watch(running.fork());
  watched.cluster.ask({ to: 'Gateway/default/web', host: 'shop.example.com', perSecond: 20 });
  watched.cluster.advance(10_000);
  const scene = draw(watched);
  const lanes = scene.wires.filter(
    ({ carries, from }) => carries === 'requests' && /^(users|Gateway|HTTPRoute)/.test(from),
  );
  expect(lanes.map(({ to, width }) => `${to} ${width}`).sort()).toEqual([
    'Deployment/default/shop-v1 5',
    'Deployment/default/shop-v2 2',
    'Gateway/default/web 3',
    'HTTPRoute/default/shop 3',
  ]);
  expect(said(scene, 'weight/')).toBe('90% 10%');
  expect(said(scene, 'Gateway/')).toContain('172.18.254.1 1 of 1 proxy ready HTTP :80');
});

it('says when no route matches, and why a route is not accepted', () => {
  const watched = watch(running.fork());
  const route = (name: string, spec: object): object => ({
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind: 'HTTPRoute',
    metadata: { name, namespace: 'team' },
    spec,
  });
  watched.cluster.apply([
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team' } },
    route('guest', {
      parentRefs: [{ name: 'web', namespace: 'default' }],
      rules: [{ backendRefs: [{ name: 'shop-v1', namespace: 'default', port: 80 }] }],
    }),
    route('lost', { parentRefs: [{ name: 'wbe' }], hostnames: ['a'.repeat(60)], rules: Array(6).fill({}) }),
  ]);
  watched.cluster.ask({ to: 'Gateway/default/web', host: 'other.example.com' });
  watched.cluster.advance(3_000);
  const scene = draw(watched);
  expect(said(scene, 'problem/Gateway')).toContain('No route matches');
  expect(said(scene, 'problem/HTTPRoute/team/guest')).toMatch(/allowedRoutes.*ReferenceGrant/);
  expect(scene.wires.find(({ to }) => to === 'HTTPRoute/team/guest')?.end).toBe('cross');
  expect(said(scene, 'Gateway/team/wbe')).toContain('does not exist');
});
