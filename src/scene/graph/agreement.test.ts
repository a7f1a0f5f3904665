/** The Apps view, the diagram and Mermaid say the same. */
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import type { Service, ServicePort } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { ENTRANCE, FOUND_ENTRANCE } from '../../model/apps/app-map.ts';
import { annotated } from '../../model/apps/edit-calls.ts';
import { POD_CALLS } from '../../model/apps/pod-calls.ts';
import { callingApps, objectsAlone } from '../../testing/scenes/calling-apps.ts';
import { watch } from '../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../testing/scenes/flaws.ts';
import { bottom, right } from '../kit/geometry.ts';
import type { Box, Scene } from '../kit/scene.ts';
import { callersAt, tailOf } from './callers-at.ts';
import { diagramView } from './diagram.ts';
import { appsView } from './live/index.ts';
import { nodePortText, portsOf } from './reading/ports.ts';

const APPS = callingApps([[1, 2], [3], [3], [4], [], []]);
const WIDTHS = [1440, 900, 390];

function both(objects: readonly KubernetesObject[], width: number): [apps: Scene, diagram: Scene] {
  const state = objectsAlone(objects);
  return [appsView(state, {}, { width, height: 728 }), diagramView(state, {}, { width: 900, height: 600 })];
}

it.each(WIDTHS)('every entrance has a line, which is dashed until it is confirmed, at %i px', (width) => {
  const found = { [FOUND_ENTRANCE]: '80=Ingress' };
  const said: Record<string, Record<string, string>> = { 'app-1': found, 'app-2': { ...found, [ENTRANCE]: 'true' } };
  const scenes = both(
    APPS.map((one) => ({ ...one, metadata: { ...one.metadata, annotations: said[one.metadata.name] } })),
    width,
  );
  for (const scene of scenes) {
    expect(flawsOf(scene)).toEqual([]);
    const lines = scene.wires.filter(({ from }) => from === 'users');
    expect(Object.fromEntries(lines.map(({ to, isDashed }) => [to.slice(-5), isDashed]))).toEqual({
      'app-0': false,
      'app-1': true,
      'app-2': false,
    });
  }
  const [, diagram] = scenes;
  for (const words of [textOf(diagram.boxes), diagram.mermaid])
    expect(words).toMatch(/if the optional Ingress is enabled.*some may be\smissing/s);
  expect(
    diagram.wires.filter(({ to }) => to.endsWith('app-0')).flatMap((wire) => callersAt(diagram, tailOf(wire))),
  ).toEqual(['users']);
});

it.each(WIDTHS)('the API server calls a webhook from outside the namespace, at %i px', (width) => {
  const webhook = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'MutatingWebhookConfiguration',
    metadata: { name: 'a' },
    webhooks: [{ clientConfig: { service: { namespace: 'team-0', name: 'app-4' } } }],
  };
  const [apps] = both([...APPS, webhook], width);
  expect(flawsOf(apps)).toEqual([]);
  const wire = apps.wires.find(({ tooltip }) => tooltip?.includes('app-4 as an admission webhook'));
  const [api, frame] = [wire?.from, 'Namespace//team-0'].map((id) => apps.boxes.find((box) => box.id === id)) as [
    Box,
    Box,
  ];
  expect(bottom(api) < frame.y || right(api) < frame.x).toBe(true);
});

it('a card names the port that is called, or else a well-known one, and never a guessed one', () => {
  const service = (...ports: ServicePort[]): Service => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'a' },
    spec: { ports },
  });
  const broker = service({ name: 'http', port: 15672 }, { name: 'amqp', port: 5672 });
  expect([portsOf(broker, [], 1), portsOf(broker, [15672], 1)]).toEqual([':5672 +1', ':15672 +1']);
  expect(portsOf(service({ name: 'guessed', port: 80 }))).toBe('');
});

it('a nodePort is named if it was asked for, also without kubectl apply', () => {
  const { cluster, state } = watch(createCluster({ seed: 1, workers: 1 }));
  cluster.run('kubectl create service nodeport fixed --tcp=80 --node-port=31234');
  cluster.run('kubectl create service nodeport any --tcp=80');
  cluster.advance(1000);
  expect(['fixed', 'any'].map((name) => nodePortText(state.object(`Service/default/${name}`) as Service))).toEqual([
    'NodePort :31234',
    'NodePort',
  ]);
});

it.each([2, 6])('a call to a workload without a Service is drawn among %i workloads', (count) => {
  const objects = callingApps(Array.from({ length: count }, () => []))
    .filter(({ kind, metadata }) => kind !== 'Service' || metadata.name !== 'app-1')
    .map((one) => (one.metadata.name === 'app-0' ? annotated(one, { [POD_CALLS]: 'app-1' }) : one));
  for (const scene of both(objects, 1440)) {
    expect(flawsOf(scene)).toEqual([]);
    expect(scene.wires).toContainEqual(
      expect.objectContaining({ from: 'Deployment/team-0/app-0', to: 'Deployment/team-0/app-1' }),
    );
  }
});

it('a part that a chart installs with no replicas calls nothing in the diagram', () => {
  const callsWith = (replicas: number): boolean => {
    const objects = APPS.map((one) =>
      one.kind === 'Deployment' && one.metadata.name === 'app-1'
        ? { ...annotated(one, { 'meta.helm.sh/release-name': 'shop' }), spec: { ...Object(one).spec, replicas } }
        : one,
    );
    return both(objects, 1440)[1].wires.some(({ from }) => from.endsWith('app-1'));
  };
  expect([1, 0].map(callsWith)).toEqual([true, false]);
});

it('many Jobs share one card, which names them all', () => {
  const jobs = [...'abcdefghij'].map((letter) => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: `install-${letter}`, namespace: 'team-0' },
    spec: { template: { spec: { containers: [{ name: 'c', image: `plugin-${letter}` }] } } },
  }));
  const { boxes } = diagramView(objectsAlone([...APPS, ...jobs]), {}, { width: 900, height: 600 });
  const cards = boxes.filter(({ id }) => id.startsWith('Job/'));
  expect(cards).toHaveLength(1);
  expect(textOf(cards)).toMatch(/and 9 more.*…b.*…j/s);
  expect(textOf(cards)).not.toContain('plugin');
});

it('names what an import has left out, in the picture and in Mermaid', () => {
  const annotations = { 'kube-orrery/left-out': 'a,b,c,d,e,f,g' };
  const [, diagram] = both(
    APPS.map((one) => ({ ...one, metadata: { ...one.metadata, annotations } })),
    1440,
  );
  expect(diagram.mermaid).toContain('not drawn: a, b, c, d, e and 2 more.');
  expect(JSON.stringify(diagram.boxes.find(({ id }) => id === 'legend'))).toContain('Left out of the import');
});
