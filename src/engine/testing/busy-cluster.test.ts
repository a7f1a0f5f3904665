// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { Event, Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { createCluster, restore, type SimulatedCluster } from '../index.ts';
import { Checker } from './simulation/checker.ts';
import { namesOf, podsIn, servers, service } from './workloads.ts';

const EVENTS = '/api/v1/namespaces/default/events';
const deployment = (name: string, replicas: number, template: object = servers(name)): object => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: { replicas, selector: { matchLabels: { app: name } }, template },
});

/** The image is pulled first, so that the many pods do not differ in who had to wait for it. */
function busy(shortcuts: boolean): SimulatedCluster {
  const cluster = createCluster({ workers: 2, shortcuts });
  cluster.apply([deployment('web', 2), service('web')]);
  cluster.advanceTo(30_000);
  cluster.apply(deployment('web', 150));
  cluster.advanceTo(50_000);
  return cluster;
}

const fast = busy(true);
const plain = busy(false);

/** The objects without what is drawn at random or depends on milliseconds, in an order that does not depend on it. */
const comparable = (objects: readonly object[]): string[] =>
  objects
    .map((object) =>
      JSON.stringify(object, (name, value) => {
        if (/^(uid|resourceVersion|containerID)$|(time|Time|Timestamp|At)$/.test(name)) return value && 'varies';
        const isRecord = typeof value === 'object' && value !== null && !Array.isArray(value);
        return isRecord ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
      })
        .replace(/(web-\w{9,10}|kube-api-access)-\w{5}(\.\w+)?/g, '$1')
        .replace(/\d+\.\d+\.\d+\.\d+|kind-worker\d*| in [\d.]+m?s \([^)]*\)/g, 'varies'),
    )
    .sort();

const aboutPods = (events: readonly KubernetesObject[]): Event[] =>
  (events as Event[]).filter(({ involvedObject }) => involvedObject.kind === 'Pod');
const storedEvents = (cluster: SimulatedCluster): number =>
  cluster.store()?.keys.keysBy('folder', '/registry/events/default/').size ?? 0;
const newestPod = (cluster: SimulatedCluster): Pod =>
  podsIn(cluster).reduce((a, b) =>
    (a.metadata.creationTimestamp ?? '') > (b.metadata.creationTimestamp ?? '') ? a : b,
  );
const itemsOf = (body: unknown): Event[] => (body as { items: Event[] }).items;

describe('a busy cluster that takes shortcuts', () => {
  it('has the same pods as one that takes none, with their managed fields', () => {
    expect(podsIn(fast).filter(({ status }) => status?.phase === 'Running')).toHaveLength(150);
    expect(comparable(podsIn(fast))).toEqual(comparable(podsIn(plain)));
    expect(fast.kernel.delivered).toBeLessThan(plain.kernel.delivered * 0.9);
  });

  it('goes on from a snapshot as the original does, also when etcd crashes while pods start', () => {
    const cluster = busy(true);
    new Checker(cluster);
    cluster.apply(deployment('web', 210));
    cluster.advance(1_500);
    expect(cluster.kernel.backlog?.isBusy).toBe(true);
    const restored = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    for (const one of [cluster, restored]) {
      one.inject({ kind: 'component-crash', target: 'etcd' });
      one.advance(60_000);
    }
    expect(podsIn(cluster).filter(({ status }) => status?.phase === 'Running')).toHaveLength(210);
    expect(restored.list('Pod')).toEqual(cluster.list('Pod'));
  });

  it('shows the same Events to a program, although most are not stored', () => {
    expect(storedEvents(fast)).toBeLessThan(storedEvents(plain) / 2);
    expect(comparable(aboutPods(fast.list('Event')))).toEqual(comparable(aboutPods(plain.list('Event'))));
    const events = fast.eventsOf({ kind: 'Pod', namespace: 'default', name: newestPod(fast).metadata.name }) as Event[];
    expect(events.map(({ reason }) => reason).sort()).toEqual(['Created', 'Pulled', 'Scheduled', 'Started']);
    expect(fast.get('Event', 'default', events[0]?.metadata.name as string)).toEqual(events[0]);
  });

  it('stores the Events that a client asks for, and no others', () => {
    const cluster = fast.fork();
    const query = { fieldSelector: `involvedObject.name=${newestPod(cluster).metadata.name}` };
    expect(itemsOf(cluster.request({ method: 'GET', path: EVENTS, query }).body)).toHaveLength(4);
    expect(storedEvents(cluster)).toBe(storedEvents(fast) + 4);
    const uids = (events: readonly KubernetesObject[]): unknown[] => events.map(({ metadata }) => metadata.uid);
    expect(uids(itemsOf(cluster.request({ method: 'GET', path: EVENTS }).body))).toEqual(
      uids(fast.list('Event', 'default')),
    );
    expect(uids(cluster.list('Event', 'default'))).toEqual(uids(fast.list('Event', 'default')));
  });

  it('counts a deferred Event up when it happens again', () => {
    const cluster = fast.fork();
    const { name } = newestPod(cluster).metadata;
    cluster.inject({ kind: 'container-crash', target: `default/${name}` });
    cluster.advance(5_000);
    const events = cluster.eventsOf({ kind: 'Pod', namespace: 'default', name }) as Event[];
    expect(events.filter(({ reason }) => reason === 'Started').map(({ count }) => count)).toEqual([2]);
  });

  it('sends every Event to a watch', () => {
    const cluster = fast.fork();
    let started = 0;
    cluster.watch({ method: 'GET', path: EVENTS, query: { watch: 'true' } }, ({ object }) => {
      if ((object as Event).reason === 'Started') started++;
    });
    cluster.apply(deployment('web', 215));
    cluster.advance(10_000);
    expect(started).toBe(215);
  });

  it('reports every Event to an observer, until it expires', { tags: 'long' }, () => {
    const cluster = fast.fork();
    const seen = new Set<string>();
    cluster.observe(({ objects, full }) => {
      if (full) seen.clear();
      for (const [key, object] of objects)
        if (key.startsWith('Event/default/')) seen[object ? 'add' : 'delete'](key.slice('Event/default/'.length));
    });
    const isComplete = (): void => expect([...seen].sort()).toEqual(namesOf(cluster, 'Event'));
    cluster.publish();
    isComplete();
    cluster.apply(deployment('web', 215));
    cluster.advance(10_000);
    isComplete();
    cluster.advance(3_700_000);
    isComplete();
  });

  it('deletes deferred Events with their namespace', () => {
    const cluster = fast.fork();
    cluster.run('kubectl create ns gone; kubectl -n gone create deploy web --image=nginx:1.27 --replicas=60');
    cluster.advance(8_000);
    cluster.run('kubectl delete ns gone');
    expect(cluster.get('Namespace', null, 'gone')).toBeUndefined();
    expect(cluster.list('Event', 'gone').length).toBe(0);
  });

  it('reports a pod that does not start within seconds', () => {
    const cluster = busy(true);
    cluster.apply([deployment('web', 210), deployment('typo', 5, servers('typo', 'nginx:no-such-tag'))]);
    cluster.advance(9_000);
    const stuck = podsIn(cluster).filter(({ metadata }) => metadata.labels?.app === 'typo');
    const reasons = stuck.map(({ status }) => status?.containerStatuses?.[0]?.state?.waiting?.reason);
    expect(reasons).toEqual(Array(5).fill(expect.stringMatching(/ImagePull|ContainerCreating/)));
  });

  it('keeps deferred Events in a snapshot, for an hour', () => {
    const restored = restore(JSON.parse(JSON.stringify(fast.snapshot())));
    expect(restored.list('Event')).toEqual(fast.list('Event'));
    restored.advance(3_700_000);
    expect(aboutPods(restored.list('Event', 'default'))).toEqual([]);
  });
});

it('a pod is checked although an earlier one with its generateName was valid', () => {
  const cluster = plain.fork();
  const create = (container: object, labels = {}) =>
    cluster.request({
      method: 'POST',
      path: '/api/v1/namespaces/default/pods',
      body: {
        metadata: { generateName: 'one-', labels },
        spec: { containers: [{ name: 'c', image: 'nginx', ...container }] },
      },
    }).status;
  expect([create({}), create({})]).toEqual([201, 201]);
  expect(create({ ports: [{ containerPort: 70_000 }] })).toBe(422);
  expect(create({ volumeMounts: [{ name: 'kube-api-access-bbbbb', mountPath: '/token' }] })).toBe(422);
  expect(create({}, { 'not a key': 'x' })).toBe(422);
});
