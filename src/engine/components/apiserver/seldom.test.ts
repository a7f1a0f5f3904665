import { expect, test } from 'vitest';
import { createCluster } from '../../index.ts';
import { answerTo, cluster } from './test-calls.ts';

const CLASSES = '/apis/storage.k8s.io/v1/storageclasses';
const PREFIX = '/registry/storageclasses/';
const named = (name: string) => ({ metadata: { name }, provisioner: 'example.com/disk' });

test('a kind that is seldom used is read when somebody first asks, and once', () => {
  const server = cluster();
  expect(server.state.caches.has(PREFIX)).toBe(false);
  const list = server.submit({ method: 'GET', path: CLASSES });
  const write = server.submit({ method: 'POST', path: CLASSES, body: named('fast') });
  const watch = server.watch(CLASSES);
  expect(answerTo(server, list)).toMatchObject({ status: 200, body: { kind: 'StorageClassList' } });
  expect(answerTo(server, write)?.status).toBe(201);
  expect(server.eventsOf(watch)).toEqual(['ADDED fast']);
  const opened = [...server.state.waiting.values()].filter((row) => row.wait === 'cacheWatch' && row.prefix === PREFIX);
  expect(opened).toHaveLength(1);
  expect(server.call({ method: 'POST', path: CLASSES, body: named('fast') }).status).toBe(409);
  expect(server.call({ method: 'DELETE', path: `${CLASSES}/fast` }).body).toMatchObject({ kind: 'StorageClass' });
});

test('the first question waits for etcd as any other', () => {
  const server = cluster();
  server.stopEtcd();
  const write = server.submit({ method: 'POST', path: CLASSES, body: named('fast') });
  server.run();
  expect(answerTo(server, write)).toBeUndefined();
  server.startEtcd();
  server.fire('reconnect');
  expect(answerTo(server, write)?.status).toBe(201);
});

test('its objects outlive the API server, and all of several servers know them', () => {
  const ha = createCluster({ profile: 'ha', workers: 0, addons: false });
  ha.request({ method: 'POST', path: CLASSES, body: named('fast') });
  // The load balancer takes turns: each server reads them on its own.
  for (let i = 0; i < 4; i++) expect(ha.request({ method: 'GET', path: `${CLASSES}/fast` }).status).toBe(200);
  const kind = createCluster({ workers: 0, addons: false });
  kind.request({ method: 'POST', path: CLASSES, body: named('fast') });
  kind.inject({ kind: 'component-crash', target: 'apiserver' });
  kind.advance(60_000);
  expect(kind.request({ method: 'GET', path: `${CLASSES}/fast` }).status).toBe(200);
});

test.each(['kind', 'ha'] as const)(
  '%s: controllers hear of its first object, and of those from before a restart',
  (profile) => {
    const one = createCluster({ profile, workers: 0, addons: false });
    const maps = '/api/v1/namespaces/default/configmaps';
    const policies = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies';
    for (const name of ['a', 'b']) {
      const { body } = one.request({ method: 'POST', path: maps, body: { metadata: { name } } });
      const ownerReferences = [
        { apiVersion: 'v1', kind: 'ConfigMap', name, uid: (body as { metadata: { uid: string } }).metadata.uid },
      ];
      one.request({ method: 'POST', path: policies, body: { metadata: { name, ownerReferences }, spec: {} } });
    }
    const leftAfter = (name: string): number => {
      one.request({ method: 'DELETE', path: `${maps}/${name}` });
      one.advance(1000);
      return one.list('NetworkPolicy').length;
    };
    expect(leftAfter('a')).toBe(1);
    for (const target of ['apiserver', 'controller-manager']) one.inject({ kind: 'component-crash', target });
    one.advance(90_000);
    expect(leftAfter('b')).toBe(0);
  },
);
