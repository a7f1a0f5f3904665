// @module-tag slow

import { once } from 'node:events';
import { PassThrough, Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import * as k8s from '@kubernetes/client-node';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { type Api, openApi } from './api.ts';
import { CLUSTERS, type Plugged } from './test-bridge.ts';
import { accessTo, ask } from './test-client.ts';

const namespace = 'default';
const MAPS = '/api/v1/namespaces/default/configmaps';
const eventually = <T>(check: () => T | Promise<T>): Promise<T> =>
  vi.waitFor(check, { timeout: 60_000, interval: 100 });

function sink(): PassThrough & { said: string } {
  const stream = Object.assign(new PassThrough(), { said: '' });
  return stream.on('data', (chunk) => {
    stream.said += chunk;
  });
}

describe.each(Object.entries(CLUSTERS))('@kubernetes/client-node, with the cluster %s,', (_, plug) => {
  const config = new k8s.KubeConfig();
  let api: Api;
  let cluster: Plugged;
  let core: k8s.CoreV1Api;
  const createMap = (name: string) => core.createNamespacedConfigMap({ namespace, body: { metadata: { name } } });

  beforeAll(async () => {
    api = await openApi();
    cluster = plug(api);
    config.loadFromFile(api.kubeconfig);
    core = config.makeApiClient(k8s.CoreV1Api);
    const ticker = {
      name: 'ticker',
      image: 'busybox',
      command: ['sh', '-c', 'while true; do echo tick; sleep 2; done'],
    };
    const spec = { containers: [ticker, { name: 'web', image: 'nginx' }] };
    await core.createNamespacedPod({ namespace, body: { metadata: { name: 'a' }, spec } });
    await eventually(async () =>
      expect((await core.readNamespacedPod({ namespace, name: 'a' })).status?.phase).toBe('Running'),
    );
  }, 120_000);
  afterAll(() => {
    cluster.stop();
    api.close();
  });

  it('reports a field that occurs twice', async () => {
    const options = { method: 'POST', headers: { 'content-type': 'application/json' } };
    const answer = await ask(api, `${MAPS}?fieldValidation=Strict`, options, '{"metadata":{"name":"a","name":"b"}}');
    expect(await text(answer)).toContain('strict decoding error: duplicate field');
  });

  it('sends no status of success in the oldest exec protocol', async () => {
    const path = '/api/v1/namespaces/default/pods/a/exec?container=ticker&command=echo&command=hi';
    const socket = new WebSocket(api.url + path, 'channel.k8s.io', accessTo(api));
    const messages: string[] = [];
    socket.on('message', (data) => messages.push(String(data)));
    await once(socket, 'close');
    expect(messages).toEqual(['\x01hi\n']);
  });

  it('speaks base64, and sends only the streams that were asked for', async () => {
    const path = '/api/v1/namespaces/default/pods/a/exec?container=ticker&stdout=1&command=sh&command=-c';
    const script = encodeURIComponent('echo no >&2; echo hi');
    const socket = new WebSocket(`${api.url}${path}&command=${script}`, 'base64.channel.k8s.io', accessTo(api));
    const messages: string[] = [];
    socket.on('message', (data) => messages.push(String(data)));
    await once(socket, 'close');
    expect(messages).toEqual([`1${btoa('hi\n')}`]);
  });

  it("passes a request on to a pod, with the answer's headers", async () => {
    const proxy = '/api/v1/namespaces/default/pods/a:80/proxy';
    expect((await ask(api, `${proxy}?a=b`)).resume().headers.location).toBe(`${proxy}/?a=b`);
    const answer = await ask(api, `${proxy}/`, { method: 'HEAD' });
    expect([answer.statusCode, answer.resume().headers.server]).toEqual([200, expect.stringMatching(/^nginx/)]);
  });

  it('lists, page by page', async () => {
    const first = await core.listNode({ limit: 1 });
    const second = await core.listNode({ limit: 1, _continue: first.metadata?._continue });
    expect([...first.items, ...second.items].map(({ metadata }) => metadata?.name)).toEqual([
      'kind-control-plane',
      'kind-worker',
    ]);
  });

  it('applies on the server, and meets a conflict', async () => {
    const objects = k8s.KubernetesObjectApi.makeApiClient(config);
    const apply = (manager: string, force = false) => {
      const object = {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'shared', namespace },
        data: { by: manager },
      };
      return objects.patch(object, undefined, undefined, manager, force, k8s.PatchStrategy.ServerSideApply);
    };
    await apply('one');
    await expect(apply('two')).rejects.toMatchObject({ code: 409, body: expect.stringContaining('.data.by') });
    expect((await apply('two', true)).data).toEqual({ by: 'two' });
  });

  it.each([
    ['a command', ['sh', '-c', 'hostname; exit 3'], undefined, false, 'a\n', 'Failure'],
    ['a long command', ['echo', 'a'.repeat(20_000)], undefined, false, 'aaa\n', 'Success'],
    ['a pipe', ['cat'], 'one\ntwo\n', false, 'one\ntwo\n', 'Success'],
    ['a terminal', ['sh'], 'x=4\recho $((x+9\x7f3))\rexit\r', true, '7\r\n', 'Success'],
  ])('executes %s', async (_what, command, input, tty, said, status) => {
    const out = sink();
    const stdin = input === undefined ? null : Readable.from([input]);
    const ended = new Promise((resolve) =>
      new k8s.Exec(config).exec(namespace, 'a', 'ticker', command, out, null, stdin, tty, resolve),
    );
    expect(await ended).toMatchObject({ status });
    expect(out.said).toContain(said);
  });

  it('reads a log, and follows it', async () => {
    expect(await core.readNamespacedPodLog({ namespace, name: 'a', container: 'ticker', tailLines: 1 })).toBe('tick\n');
    const out = sink();
    await new k8s.Log(config).log(namespace, 'a', 'ticker', out, { follow: true, tailLines: 1 });
    await eventually(() => expect(out.said).toContain('tick\ntick\ntick\n'));
  });

  it.each([
    [80, 'Welcome to nginx!'],
    [81, 'connection refused'],
  ])('forwards port %d', async (port, said) => {
    const out = sink();
    const input = new PassThrough();
    await new k8s.PortForward(config).portForward(namespace, 'a', [port], out, out, input);
    input.write('GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n');
    await eventually(() => expect(out.said).toContain(said));
  });

  it('keeps an informer, and a hundred watches end, through a restart of the API server', async () => {
    const informer = k8s.makeInformer(config, MAPS, () => core.listNamespacedConfigMap({ namespace }));
    const added: unknown[] = [];
    informer.on('add', ({ metadata }) => added.push(metadata?.name));
    informer.on('error', () => setTimeout(() => informer.start().catch(() => {}), 100));
    await informer.start();
    const path = `${MAPS}?watch=true&fieldSelector=metadata.name=before`;
    const watches = await Promise.all(Array.from({ length: 100 }, () => ask(api, path)));
    await createMap('before');
    await eventually(() => expect(watches.every(({ readableLength }) => readableLength > 0)).toBe(true));
    cluster.act({ act: 'inject', fault: { kind: 'component-crash', target: 'apiserver@kind-control-plane' } });
    for (const watch of watches) expect(JSON.parse(await text(watch))).toMatchObject({ type: 'ADDED' });
    await eventually(() => createMap('after'));
    await eventually(() => expect(added.slice(-2)).toEqual(['before', 'after']));
    await informer.stop();
  });
});
