/** What the Apps view draws beyond the cluster's objects: a preview, and calls that requests are assumed to make. */
import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { callingApps, objectsAlone } from '../../../testing/scenes/calling-apps.ts';
import { watch } from '../../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../../testing/scenes/flaws.ts';
import { BAD } from '../../kit/colours.ts';
import { appsView } from './index.ts';

const SIZES = [
  { width: 1440, height: 728 },
  { width: 1016, height: 560 },
  { width: 390, height: 600 },
] as const;

function app(name: string, callee?: string): object[] {
  const labels = { app: name };
  const containers = [{ name, image: 'nginx', env: [{ name: 'NEXT_HOST', value: callee }] }];
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } };
  const service = { type: 'NodePort', selector: labels, ports: [{ port: 80 }] };
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: service },
  ];
}

const CHAIN = [...app('web', 'api'), ...app('api', 'db'), ...app('db')];

it('a preview is marked as not applied, and nothing in it is red', () => {
  const cluster = createCluster({ seed: 1 });
  const preview = createCluster({ seed: 1 })
    .apply(CHAIN)
    .flatMap(({ object }) => object ?? []);
  for (const size of SIZES) {
    const scene = appsView(watch(cluster).state, { preview }, size);
    expect(flawsOf(scene)).toEqual([]);
    // On a phone, a Service is both a strip and a port number.
    const labels = new Set(scene.boxes.map(({ label }) => label));
    expect([...labels].filter((label) => label?.includes('would be created'))).toHaveLength(6);
    expect(JSON.stringify(scene)).not.toContain(BAD);
  }
});

it('a failing chain is red, with a cross where it breaks, and each call can be turned off', () => {
  const cluster = createCluster({ seed: 1 });
  cluster.apply(CHAIN);
  cluster.delete({ kind: 'Deployment', namespace: 'default', name: 'db' });
  cluster.settle();
  cluster.ask({ to: 'Service/default/web', followsCalls: true });
  cluster.advance(3_000);
  const scenes = SIZES.map((size) => appsView(watch(cluster).state, { hasControls: true }, size));
  expect(scenes.flatMap(flawsOf)).toEqual([]);
  expect(
    scenes[0]?.wires.filter(({ id }) => id.startsWith('call/')).sort((a, b) => b.id.localeCompare(a.id)),
  ).toMatchObject([
    { colour: BAD, end: 'arrow', action: { ids: ['Deployment/default/web>Service/default/api'], isOn: false } },
    { colour: BAD, end: 'cross', isDashed: false },
  ]);
});

it('requests that continue along the calls skip a feature that is turned off', () => {
  const cluster = createCluster({ seed: 1 });
  const env = '"env":[{"name":"USE_SEARCH","value":"false"},{"name":"SEARCH_URL","value":"http://search"},';
  cluster.apply(JSON.parse(JSON.stringify(app('web', 'api')).replace('"env":[', env)));
  cluster.apply([...app('api', 'db'), ...app('db'), ...app('search')]);
  cluster.settle();
  cluster.ask({ to: 'Service/default/web', followsCalls: true });
  cluster.advance(3_000);
  expect(cluster.users()[0]?.calls?.map(({ to }) => to)).toEqual(['Service/default/db', 'Service/default/api']);
});

it('a card shows its largest volume, and a stand-in for a chart says what it is instead', () => {
  const volumeClaimTemplates = ['100Mi', '5Gi'].map((storage) => ({ spec: { resources: { requests: { storage } } } }));
  const said = (annotations: Record<string, string>): string => {
    const metadata = { name: 'db', namespace: 'team-0', annotations };
    const spec = { volumeClaimTemplates, template: { spec: { containers: [] } } };
    const db = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata, spec };
    return textOf(appsView(objectsAlone([...callingApps([[1], [2], []]), db]), {}, SIZES[0]).boxes);
  };
  expect(said({})).toContain('5Gi +1');
  const standIn = said({ 'kube-orrery/assumed': 'true' });
  expect(standIn).toContain('stand-in');
  expect(standIn).not.toContain('5Gi');
});
