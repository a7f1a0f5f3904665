// @module-tag slow

import { describe, expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { perform } from '../../../engine/inputs/acts/acts.ts';
import { search } from '../../../model/objects/search.ts';
import { manifestsOf, type Watched, watch } from '../../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../../testing/scenes/flaws.ts';
import { BAD } from '../../kit/colours.ts';
import type { Focus } from '../../kit/focus.ts';
import type { Mark, Scene } from '../../kit/scene.ts';
import { appsView } from './index.ts';

function draw({ state }: Watched, focus: Focus = {}): Scene {
  const scene = appsView(state, focus, { width: 1440, height: 728 });
  expect(flawsOf(scene)).toEqual([]);
  return scene;
}

const said = ({ boxes }: Scene, id: string): string => textOf(boxes.filter((box) => box.id === id));

function running(manifests: string | object[], ms = 15_000): Watched {
  const watched = watch(createCluster({ seed: 1, workers: 1 }));
  expect(watched.cluster.apply(manifests).map(({ verb }) => verb)).not.toContain('failed');
  watched.cluster.advance(ms);
  return watched;
}

const deployment = (name: string, container = ''): string => `
{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {selector: {matchLabels: {app: ${name}}},
  template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, image: nginx, ${container}}]}}}}`;

const service = (name: string, app = name, targetPort: string | number = 80): string =>
  `{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${app}}, ports: [{port: 80, targetPort: ${targetPort}}]}}`;

const together = (...documents: string[]): string => documents.join('\n---\n');

it('long names are wrapped, and stay whole', () => {
  const names = ['orders', 'billing', 'billing2'].map(
    (part) => `acme-platform-production-europe-central-${part}-worker-main`,
  );
  const others = Array.from({ length: 6 }, (_, i) => `app-${i}`);
  const scene = draw(running(together(...[...names, ...others].map((name) => deployment(name))), 1_000));
  for (const name of names) expect(said(scene, `Deployment/default/${name}`).replaceAll(' ', '')).toContain(name);
});

it('a single workload with a long name gets a card that is wide enough for its ReplicaSet', () => {
  const name = 'my-release-operator-controller-manager';
  const scene = draw(running(deployment(name), 1_000));
  expect(textOf(scene.boxes.filter(({ id }) => id.startsWith('ReplicaSet/')))).toMatch(/controller-manager-\w{8,} /);
});

it('an image that is too long for its ReplicaSet keeps its tag', () => {
  const image = 'ghcr.io/acme/a-storefront-with-a-very-long-name-that-goes-on-and-on-and-on-and-on-and-on:2.7.1';
  const watched = running(deployment('shop'));
  watched.cluster.apply(deployment('shop').replace('nginx', `'${image}'`));
  watched.cluster.advance(15_000);
  const scene = draw(watched);
  expect(textOf(scene.boxes.filter(({ id }) => id.startsWith('ReplicaSet/')))).toMatch(/…:2\.7\.1/);
});

it('a Service that is named in the wrong namespace is not called missing beside its namesake', () => {
  const caller = deployment('api', "env: [{name: DB_ADDR, value: 'db.data.svc:80'}]");
  const scene = draw(running(together(caller, deployment('db'), service('db')), 1_000));
  const tile = scene.boxes.find(({ id }) => id.includes('Service/data/db'));
  expect(textOf(tile ? [tile] : [])).toMatch(/not in data/);
  expect(tile?.tooltip).toMatch(/exists in namespace default/);
});

it('a Secret that a pod waits for is a red placeholder, until it exists', () => {
  const watched = running(deployment('blog', 'envFrom: [{secretRef: {name: password}}]'));
  const outline = (): Mark | undefined =>
    draw(watched).boxes.find(({ id }) => id === 'Secret/default/password')?.marks[0];
  expect(said(draw(watched), 'Secret/default/password')).toBe('Secret password does not exist');
  expect(outline()).toMatchObject({ stroke: BAD, isDashed: true });
  watched.cluster.run('kubectl create secret generic password');
  watched.cluster.advance(30_000);
  expect(said(draw(watched), 'Secret/default/password')).toBe('Secret password in the environment');
  expect(outline()).not.toMatchObject({ stroke: BAD });
});

it('a rolling update shows both ReplicaSets, and what the Deployment controller writes to each', () => {
  const watched = running(manifestsOf({ name: 'web', replicas: 3 }));
  const { cluster, state } = watched;
  const sets = (): string[] => state.keysOfKind('ReplicaSet').filter((key) => key.includes('/web-'));
  const [old = ''] = sets();
  const since = cluster.now;
  cluster.apply(manifestsOf({ name: 'web', replicas: 3, image: 'nginx:1.28' }));
  cluster.advance(30_000);
  const next = sets().find((key) => key !== old) ?? '';
  const messages = state.messages.filter(({ sentAt }) => sentAt >= since);
  const scene = draw(watched, { step: { actors: [], parts: [], objects: [], messages } });
  expect(said(draw(watched), old)).toMatch(/old 0 pods, kept for a rollback.*nginx:1\.27/);
  expect(said(draw(watched), next)).toMatch(/new 3 desired, 3 ready.*nginx:1\.28/);
  expect(said(scene, `change/${old}`)).toBe('Deployment controller: 3 → 0');
  expect(said(scene, `change/${next}`)).toBe('Deployment controller: 0 → 3');
  expect(draw(watched).boxes.filter(({ id }) => id.startsWith('change/'))).toEqual([]);
});

it('a restart leaves a count on its pod, on an open card and on a closed one', () => {
  const watched = running(manifestsOf({ name: 'web', replicas: 7 }));
  const pod = watched.state.keysOfKind('Pod').findLast((key) => key.includes('/web-')) ?? '';
  perform(watched.cluster, { act: 'inject', fault: { kind: 'container-crash', target: pod.slice('Pod/'.length) } });
  watched.cluster.advance(30_000);
  expect(said(draw(watched), pod)).toMatch(/ready 1\b/i);
  expect(said(draw(watched, { choices: { 'open/Deployment/default/web': 'no' } }), pod)).toBe('1');
});

describe('an app that is starting', () => {
  const names = ['bot', 'web', 'api', 'mail'];
  const call = (to: string): string => `{name: ${to.toUpperCase()}_URL, value: 'http://${to}'}`;
  const manifests = together(
    deployment('bot', `env: [${call('web')}]`),
    deployment('web', `env: [${call('api')}, ${call('mail')}]`),
    ...names.slice(2).map((name) => deployment(name, 'readinessProbe: {httpGet: {port: 81}}')),
    ...names.slice(1).map((name) => service(name)),
  ).replace('spec: {selector: {app: web}', 'spec: {type: NodePort, selector: {app: web}');
  const watched = running(manifests, 500);
  const choices = { 'open/Deployment/default/web': 'yes' };

  it('names no node and covers no name in the step that creates its pods', () => {
    const { state } = watched;
    const objects = state.keysOfKind('Pod');
    const fact = { say: 'apps-pods-made', apps: 4, pods: 4 } as const;
    const step = { actors: [], parts: [], objects, messages: state.messages, fact };
    const scene = draw(watched, { step });
    expect(said(scene, 'change/Deployment/default/web')).toContain('0 → 1 pods');
    expect(textOf(draw(watched, { step, choices }).boxes)).not.toContain('kind-worker');
    expect(textOf(draw(watched, { choices }).boxes)).toContain('kind-worker');
  });

  it('names no node while its manifests are applied', () => {
    const fact = { say: 'apps-wanted', apps: 4, copies: 4 } as const;
    const scene = draw(watched, { step: { actors: [], parts: [], objects: [], messages: [], fact }, choices });
    expect(textOf(scene.boxes)).not.toContain('kind-worker');
  });

  it('fits the width of a phone', () =>
    expect(appsView(watched.state, {}, { width: 390, height: 600 }).width).toBe(390));

  it('has red calls only once it takes too long', () => {
    const red = (): string[] => draw(watched).wires.flatMap(({ to, colour }) => (colour === BAD ? to : []));
    expect(red()).toEqual([]);
    watched.cluster.advance(125_000);
    expect(red().sort()).toEqual(['Deployment/default/api', 'Deployment/default/mail']);
  });
});

describe('what is wrong', () => {
  const watched = running(
    together(
      deployment('front', 'env: [{name: API_URL, value: "http://api"}, {name: MAIL_HOST, value: mail}]'),
      deployment('api'),
      service('api'),
      deployment('cache', 'ports: [{containerPort: 6379}]'),
      service('cache', 'cache', 8080),
      deployment('store'),
      service('storage', 'stroe'),
      service('named', 'store', 'http'),
      '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {matchLabels: {app: api}}}}',
      '{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: api}, spec: {minAvailable: 1, selector: {matchLabels: {app: api}}}}',
      '{apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {containers: [{name: main, image: busybox, command: [sh, -c, "while true; do wget -qO- named2; sleep 1; done"]}]}}',
      service('named2', 'front'),
    ),
  );

  it.each([
    ['problem/Service/default/storage', 'Service storage selects app=stroe, but the pods have app=store.'],
    ['problem/Service/default/cache', 'Service cache has targetPort 8080, but the pods declare 6379.'],
    ['problem/Service/default/named', 'Service named has targetPort http, but no container port has that name.'],
    ['problem/NetworkPolicy/default/closed', 'NetworkPolicy closed blocks calls from front.'],
    ['Service/default/mail', 'mail Service does not exist'],
  ])('%s says so', (id, sentence) => expect(said(draw(watched), id)).toBe(sentence));

  it('an inferred call has its source, and one that was seen is stronger', () => {
    const callTo = (name: string) =>
      draw(watched).wires.find(({ id, to }) => id.startsWith('call/') && to === `Deployment/default/${name}`);
    expect(callTo('api')).toMatchObject({
      end: 'cross',
      tooltip: expect.stringContaining('API_URL=api'),
    });
    expect(callTo('front')).toMatchObject({ width: 2.5, end: 'arrow', from: 'card/Pod/default/client' });
  });

  it('a budget says that it blocks an eviction once the node is cordoned', () => {
    expect(
      said(draw(watched, { choices: { 'open/Deployment/default/api': 'yes' } }), 'PodDisruptionBudget/default/api'),
    ).toContain('allows no eviction');
    watched.cluster.run('kubectl cordon kind-worker');
    watched.cluster.advance(100);
    expect(said(draw(watched), 'PodDisruptionBudget/default/api')).toContain('blocks an eviction');
  });

  it('search finds objects by name and by selector, and says what is wrong with a selector', () => {
    expect(search(watched.state, 'CACHE service')).toMatchObject({
      keys: expect.arrayContaining(['Service/default/cache']),
    });
    const { keys } = search(watched.state, 'app in (store)') as { keys: string[] };
    expect(keys.map((key) => key.split('/')[0])).toEqual(['Deployment', 'ReplicaSet', 'Pod']);
    // A ReplicaSet has the word in its label pod-template-hash.
    expect(search(watched.state, 'pod cache')).toHaveProperty('keys.0', expect.stringMatching(/^Pod\/default\/cache-/));
    expect(search(watched.state, 'app=<b>')).toHaveProperty('error');
  });
});

it('names a node or a component only while it is in trouble, or if a lesson shows it', () => {
  const watched = running(deployment('web'));
  const named = (focus?: Focus): string[] =>
    draw(watched, focus).boxes.flatMap(({ id }) => (/^(node\/|apiserver|etcd|scheduler|kubectl)/.test(id) ? id : []));
  expect(named()).toEqual([]);
  expect(named({ only: ['kubectl', 'etcd'] })).toEqual(['kubectl', 'apiserver', 'etcd']);
  expect(named({ points: ['scheduler'] })).toEqual(['scheduler']);
  watched.cluster.run('kubectl cordon kind-worker');
  watched.cluster.advance(100);
  expect(named()).toEqual(['node/kind-worker']);
});

it('a card opens for the ReplicaSet that a lesson points at', () => {
  const watched = running(together(...[...'abcd'].map((name) => deployment(name))), 1_000);
  const { boxes } = draw(watched, { points: ['ReplicaSet/default/b-*'] });
  expect(boxes.filter(({ id }) => id.startsWith('ReplicaSet/'))).toHaveLength(1);
});

it('a Service without pods is not drawn on its caller, however alike their labels are', () => {
  const { wires } = draw(
    running(together(deployment('web', 'env: [{name: DB_HOST, value: db}]'), service('db')), 1_000),
  );
  expect(wires).toContainEqual(
    expect.objectContaining({ from: 'Deployment/default/web', to: 'Service/default/db', colour: BAD }),
  );
});
