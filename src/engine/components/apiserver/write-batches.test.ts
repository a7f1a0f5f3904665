import { describe, expect, it } from 'vitest';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Call } from '../../api/client/messages.ts';
import { answerTo, cluster, ETCD, etcdPut, MAPS, map, merge, post } from './test-calls.ts';
import type { TestServer } from './test-server.ts';

const create = (name: string, path = MAPS): Call => ({ method: 'POST', path, body: map(name) });
const change = (name: string, data: object): Call => merge(`${MAPS}/${name}`, { data });

/** A server that holds these writes for its next batch. */
function holding(calls: readonly Call[], isBusy = true): { server: TestServer; ids: number[]; watch: number } {
  const server = cluster();
  post(server, MAPS, map('old'));
  const watch = server.watch(MAPS);
  server.isBusy = isBusy;
  const ids = calls.map((call) => server.submit(call));
  server.run();
  return { server, ids, watch };
}

const codesOf = (server: TestServer, ids: number[]): unknown[] => ids.map((id) => answerTo(server, id)?.status);

describe('writes that go to etcd in a batch', () => {
  it('get the answers and revisions of single writes, and reach a watch in one message', () => {
    const calls = [create('a'), change('old', { k: 'v' }), create('b')];
    const [{ server, ids, watch }, plain] = [holding(calls), holding(calls, false).server];
    expect(codesOf(server, ids)).toEqual([undefined, undefined, undefined]);
    server.fire('batch');
    expect(server.responses).toEqual(plain.responses);
    expect(server.eventsOf(watch)).toEqual(['ADDED old', 'ADDED a', 'MODIFIED old', 'ADDED b']);
    expect(server.watched).toHaveLength(2);
  });

  it('reach only the watches that select them, also from a revision within the batch', () => {
    const { server, ids } = holding([create('a'), create('b'), create('c', MAPS.replace('default', 'kube-public'))]);
    const one = server.watch(MAPS, { fieldSelector: 'metadata.name=b' });
    server.fire('batch');
    expect(server.eventsOf(one)).toEqual(['ADDED b']);
    const first = answerTo(server, ids[0] as number)?.body as KubernetesObject;
    const { resourceVersion = '' } = first.metadata;
    expect(server.eventsOf(server.watch('/api/v1/configmaps', { resourceVersion }))).toEqual(['ADDED b', 'ADDED c']);
  });

  it('lose nothing when two change the same object, or create the same one', () => {
    const { server, ids } = holding([change('old', { a: '1' }), change('old', { b: '2' }), create('x'), create('x')]);
    server.fire('batch');
    expect(codesOf(server, ids).sort()).toEqual([200, 200, 201, 409]);
    expect(server.call({ method: 'GET', path: `${MAPS}/old` }).body).toMatchObject({ data: { a: '1', b: '2' } });
  });

  it('succeed although another of the batch has a conflict', () => {
    const { server, ids } = holding([create('a'), create('taken'), create('b')]);
    const taken = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'taken', namespace: 'default' } };
    server.send(ETCD, etcdPut('/registry/configmaps/default/taken', taken));
    server.fire('batch');
    expect(codesOf(server, ids)).toEqual([201, 409, 201]);
  });

  it('fail, and are not written later, when etcd ends before they leave', () => {
    const { server, ids, watch } = holding([create('a'), create('b')]);
    server.stopEtcd();
    server.startEtcd();
    server.fire('reconnect');
    server.fire('batch');
    expect(codesOf(server, ids)).toEqual([500, 500]);
    expect(server.eventsOf(watch)).toEqual(['ADDED old']);
  });

  it("each hear of etcd's error", () => {
    const { server, ids } = holding([create('a'), create('b')]);
    const requestId = server.state.nextRequestId;
    server.sendFirst('apiserver@test', { type: 'timer', key: 'batch' });
    server.run(1);
    server.sendFirst('apiserver@test', {
      type: 'etcdError',
      reply: true,
      requestId,
      error: 'etcdserver: request timed out',
    });
    server.run();
    expect(codesOf(server, ids)).toEqual([500, 500]);
  });
});
