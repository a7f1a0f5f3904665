import { describe, expect, it } from 'vitest';
import { createCluster, type Piece, ReadOnlyCall, type RestResponse, type SimulatedCluster } from '../../index.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const PODS = '/api/v1/namespaces/default/pods';
const map = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
const POD = `{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {restartPolicy: Never, containers:
  [{name: c, image: busybox, command: [sh, -c, 'for i in 1 2 3 4; do echo $i; sleep 5; done']}]}}`;

function listen(cluster: SimulatedCluster, readOnlyCall: ReadOnlyCall, ms: number): Piece[] {
  return Array.from({ length: ms / 250 }, () => {
    cluster.advance(250);
    return readOnlyCall.take(cluster);
  }).flat();
}

const eventsOf = (pieces: readonly Piece[]) => pieces.flatMap((piece) => (piece.is === 'events' ? piece.events : []));

describe.each(['kind', 'ha'] as const)('in a cluster of profile %s', (profile) => {
  const fresh = createCluster({ seed: 1, workers: 1, profile });

  it('submit and watch move no time, and tell what comes while it moves', () => {
    const cluster = fresh.fork();
    const seen: string[] = [];
    const answers: RestResponse[] = [];
    const stop = cluster.watch({ method: 'GET', path: `${MAPS}?fieldSelector=metadata.name=a` }, ({ type }) =>
      seen.push(type),
    );
    cluster.submit({ method: 'POST', path: MAPS, body: map('a') }, (answer) => answers.push(answer));
    expect([cluster.now, seen, answers]).toEqual([0, [], []]);
    cluster.advance(1000);
    expect(answers).toMatchObject([{ status: 201, body: map('a') }]);
    stop();
    cluster.request({ method: 'DELETE', path: `${MAPS}/a` });
    cluster.advance(1000);
    expect(seen).toEqual(['ADDED']);
  });

  it('a watch that is refused says so, and ends', () => {
    const cluster = fresh.fork();
    const seen: unknown[] = [];
    const request = { method: 'GET', path: MAPS, headers: { 'Impersonate-User': 'nobody' } };
    cluster.watch(
      request,
      (event) => seen.push(event),
      () => seen.push('end'),
    );
    cluster.advance(1000);
    expect(seen).toMatchObject([{ type: 'ERROR', object: { code: 403 } }, 'end']);
  });

  it('a read aside sees what a watch in the cluster sees, and leaves the run as it was', () => {
    const cluster = fresh.fork();
    const inside: unknown[] = [];
    cluster.watch({ method: 'GET', path: PODS }, (event) => inside.push(event));
    const unread = cluster.fork();
    const readOnlyCall = new ReadOnlyCall(cluster, { method: 'GET', path: `${PODS}?watch=true` });
    for (const one of [cluster, unread]) one.apply(POD);
    expect(eventsOf(listen(cluster, readOnlyCall, 10_000))).toEqual(inside);
    expect(inside.length).toBeGreaterThan(3);
    unread.advance(10_000);
    expect(cluster.digest()).toBe(unread.digest());
  });

  it('a list aside tells of nothing that is yet to be written', () => {
    const cluster = fresh.fork();
    cluster.submit({ method: 'POST', path: MAPS, body: map('a') }, () => {});
    cluster.advance(10);
    const readOnlyCall = new ReadOnlyCall(cluster, { method: 'GET', path: `${MAPS}?fieldSelector=metadata.name=a` });
    expect(listen(cluster, readOnlyCall, 500)).toMatchObject([{ response: { status: 200, body: { items: [] } } }]);
    expect(readOnlyCall.way.map(({ traffic }) => traffic)).toContain('etcd');
  });

  it('a watch aside sees the first object of a kind that nobody had asked for', () => {
    const cluster = fresh.fork();
    const readOnlyCall = new ReadOnlyCall(cluster, {
      method: 'GET',
      path: '/apis/node.k8s.io/v1/runtimeclasses?watch=true',
    });
    listen(cluster, readOnlyCall, 12_000);
    cluster.apply('{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: a}, handler: a}');
    expect(eventsOf(listen(cluster, readOnlyCall, 500))).toMatchObject([{ type: 'ADDED' }]);
  });

  it('a log that is followed aside has every line once, and ends with the container', () => {
    const cluster = fresh.fork();
    cluster.apply(POD);
    cluster.advance(8000);
    const pieces = listen(
      cluster,
      new ReadOnlyCall(cluster, { method: 'GET', path: `${PODS}/a/log?follow=true` }),
      20_000,
    );
    expect(pieces.map((piece) => (piece.is === 'data' ? piece.text : '')).join('')).toBe('1\n2\n3\n4\n');
    expect(pieces.at(-1)).toEqual({ is: 'end' });
  });
});
