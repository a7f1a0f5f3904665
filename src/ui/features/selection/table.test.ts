// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { perform } from '../../../engine/inputs/acts/acts.ts';
import { readyOf } from '../../../model/api/conditions.ts';
import type { Deployment, Node } from '../../../model/api/generated/types.ts';
import type { ClusterOptions } from '../../../model/state/options.ts';
import type { Selection } from '../../../model/state/selection.ts';
import { Mirror } from '../../../replay/mirror/mirror.ts';
import { appsView } from '../../../scene/graph/live/index.ts';
import { mapAt } from '../../../scene/map/index.ts';
import { createTestSession } from '../../testing/session.ts';
import { actionsInDetails, mainActions } from './main-actions.ts';
import { choicesFor } from './table.ts';

const object = (key: string): Selection => ({ type: 'object', key });
const WEB = object('Deployment/default/web');
const SERVICE = object('Service/default/web');

/** A web app with users. `choose` clicks an action, and lets so many seconds pass. */
function running(options: ClusterOptions = {}) {
  const cluster = createCluster({ seed: 1, ...options });
  const mirror = new Mirror();
  cluster.observe((frame) => mirror.apply(frame));
  const input: ReturnType<typeof createTestSession>['source']['input'] = async (act) => {
    perform(cluster, act);
    return {};
  };
  const session = { ...createTestSession({ input }), mirror };
  const pass = (seconds: number): void => {
    cluster.advance(seconds * 1_000);
    cluster.publish();
  };
  const choose = (selection: Selection, id: string, seconds: number): void => {
    const choice = choicesFor(session, selection).find((one) => one.id.split(' ')[0] === id);
    expect(choice, id).toBeDefined();
    choice?.run();
    pass(seconds);
  };
  const beside = (selection: Selection): string[] =>
    mainActions(session, selection).rows.map(({ choice }) => choice.id.split(' ')[0] ?? '');
  cluster.run('kubectl create deployment web --image=nginx:1.27 --replicas=3');
  cluster.run('kubectl expose deployment web --port=80 --type=NodePort');
  pass(15);
  choose(SERVICE, 'send-to-service', 3);
  const answered = (): number | undefined => mirror.users[0]?.seconds.at(-3)?.answered;
  return { cluster, session, mirror, pass, choose, beside, answered };
}

it.each([{}, { profile: 'ha' }] as const)('a node that is cut off from the control plane serves on: %j', (options) => {
  const { mirror, pass, choose, beside, answered } = running(options);
  const name = mirror.machineNames().find((one) => mirror.machine(one)?.role === 'worker');
  const node = object(`Node//${name}`);
  const ready = (): string | undefined => readyOf(mirror.object<Node>(`Node//${name}`));
  expect(beside(node)).toEqual(['power-off', 'cut-from-control-plane', 'drain', 'details']);
  choose(node, 'cut-from-control-plane', 10);
  expect(answered()).toBe(10);
  pass(55);
  expect(ready()).toBe('Unknown');
  expect(beside(node)[0]).toBe('reconnect');
  choose(node, 'reconnect', 40);
  expect(ready()).toBe('True');
});

it('mistypes a selector, keeps a component down, and takes both back', () => {
  const { mirror, choose, beside, answered } = running();
  choose(SERVICE, 'mistype', 6);
  expect(mirror.object('Service/default/web')).toHaveProperty('spec.selector', { app: 'wbe' });
  expect(answered()).toBe(0);
  expect(beside(SERVICE)).toEqual(['select', 'follow', 'request', 'details']);
  choose(SERVICE, 'select', 6);
  expect(answered()).toBe(10);

  for (const [address, id] of [
    ['scheduler@kind-control-plane', 'component-stop'],
    ['kubelet@kind-worker', 'kubelet-stop'],
  ] as const) {
    const component: Selection = { type: 'component', address };
    choose(component, id, 2);
    expect(mirror.component(address)?.running).toBe(false);
    expect(beside(component)[0]).toBe('start');
    choose(component, 'start', 25);
    expect(mirror.component(address)?.running).toBe(true);
  }
});

it('requests memory, and offers a pod the actions of its workload', () => {
  const { session, mirror, choose } = running();
  const pod = object(mirror.keysOfKind('Pod').find((key) => key.startsWith('Pod/default/')) ?? '');
  expect(mainActions(session, pod).scaling?.label).toBe('web: 3 pods');
  choose(pod, 'release', 1);
  choose(WEB, 'request-2Gi', 1);
  expect(mirror.object<Deployment>('Deployment/default/web')?.spec.template.spec?.containers).toMatchObject([
    { image: 'nginx:1.28', resources: { requests: { memory: '2Gi' } } },
  ]);
});

it('crashing, readiness and deleting are the first actions of a pod', () => {
  const { mirror, choose, beside } = running();
  const firstPod = (): string => mirror.keysOfKind('Pod').find((key) => key.startsWith('Pod/default/')) ?? '';
  expect(beside(object(firstPod()))).toEqual(['container-crash', 'readinessProbe', 'delete', 'details']);
  choose(object(firstPod()), 'readinessProbe', 90);
  const pod = object(firstPod());
  expect(beside(pod)).toEqual(['container-crash', 'probe-fail', 'delete', 'details']);
  choose(pod, 'probe-fail', 20);
  expect(mirror.object('Deployment/default/web')).toHaveProperty('status.readyReplicas', 2);
  expect(beside(pod)).toEqual(['container-crash', 'delete', 'release', 'details']);
});

it('offers a ReplicaSet its own deletion, and the changes of its Deployment', () => {
  const { session, mirror, beside } = running();
  const set = object(mirror.keysOfKind('ReplicaSet').find((key) => key.includes('/default/')) ?? '');
  expect(mainActions(session, set)).toMatchObject({ scaling: { label: 'web: 3 pods' }, targets: [] });
  expect(beside(set)).toEqual(['release', 'delete', 'details']);
});

it('every object has the same actions on the map, in Apps and in its details', () => {
  const { cluster, session, mirror, pass } = running();
  cluster.run('kubectl create cronjob report --image=busybox --schedule=@daily -- date');
  cluster.run('kubectl create job once --image=busybox -- date');
  cluster.run('kubectl run bare --image=nginx');
  pass(20);
  const [onMap, inApps] = [mapAt('machines'), appsView].map((view) =>
    view(mirror, { hasControls: true }, { width: 1440, height: 750 }).boxes.flatMap(({ selects }) =>
      selects?.type === 'object' ? selects.key : [],
    ),
  );
  const own = ['Deployment/default/web', 'Service/default/web', 'CronJob/default/report', 'Job/default/once'];
  for (const keys of [onMap, inApps]) expect(keys).toEqual(expect.arrayContaining([...own, 'Pod/default/bare']));
  const idsOf = (choices: readonly { readonly id: string }[]): string[] => choices.map(({ id }) => id);
  for (const key of new Set([onMap, inApps].flatMap((keys) => keys ?? []))) {
    const details = idsOf(actionsInDetails(session, key));
    const beside = mainActions(session, object(key)).rows.map(({ choice }) => choice);
    expect(details, key).toEqual(expect.arrayContaining(idsOf(beside.filter(({ group }) => group === 'change'))));
  }
  expect(idsOf(actionsInDetails(session, 'CronJob/default/report'))).toEqual(['run-now', 'suspend', 'delete']);
});

it('says that the users leave their app when they are sent to another', () => {
  const { cluster, session, pass } = running();
  cluster.run('kubectl create deployment api --image=nginx:1.27');
  cluster.run('kubectl expose deployment api --port=80');
  pass(5);
  const labels = (key: string): string[] => choicesFor(session, object(key), ['traffic']).map(({ label }) => label);
  for (const key of ['Deployment/default/api', 'Service/default/api'])
    expect(labels(key)).toContain('Move the users here');
  expect(labels('Deployment/default/web')).toEqual(['Open in the browser', 'Send users']);
});
