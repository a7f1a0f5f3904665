import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import type { Server } from 'node:http';
import type { RequestOptions } from 'node:https';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { addressesOf, serve } from '../../../bin/serve.mjs';
import type { Piece } from '../../engine/index.ts';
import type { BridgeRequest } from '../../model/protocol/bridge.ts';
import { type Api, openApi } from './api.ts';
import { bridgeToPages } from './pages.ts';
import { accessTo, ask } from './test-client.ts';

let api: Api;
let server: Server;
beforeAll(async () => {
  api = await openApi();
  server = await serve('public', { extensions: [bridgeToPages(api)] });
});
afterAll(() => {
  api.close();
  server.close();
});

const post = (type: string): RequestOptions => ({ method: 'POST', headers: { 'content-type': `application/${type}` } });
const next = async (socket: WebSocket) => JSON.parse(String((await once(socket, 'message'))[0]));

it.each<[string, RequestOptions, string | undefined, number, string]>([
  ['no token', { headers: { authorization: '' } }, undefined, 401, 'Unauthorized'],
  ['another name', { headers: { host: 'other.test' } }, undefined, 403, 'not as other.test'],
  ['a foreign page', { headers: { origin: 'https://other.test' } }, undefined, 403, 'may not use'],
  ['a body of 10 MB', post('json'), 'x'.repeat(10e6), 413, 'limit is 3145728'],
  ['broken JSON', post('json'), '{"a":}', 400, "invalid character '}'"],
  ['broken protobuf', post('vnd.kubernetes.protobuf'), 'k8s\0\n\x7f', 400, 'protobuf'],
  ['no page', {}, undefined, 503, 'open Orrery in the browser'],
])('%s is refused with a Status', async (_, options, body, code, message) => {
  const answer = await ask(api, '/api/v1/namespaces', options, body);
  expect(answer.statusCode).toBe(code);
  expect(await json(answer)).toMatchObject({ kind: 'Status', code, message: expect.stringContaining(message) });
});

it('the configuration is for its user alone, and is written over no other', async () => {
  const before = readFileSync(api.kubeconfig, 'utf8');
  await expect(openApi({ kubeconfig: api.kubeconfig })).rejects.toMatchObject({ code: 'EEXIST' });
  expect(readFileSync(api.kubeconfig, 'utf8')).toBe(before);
  if (process.platform !== 'win32') expect(statSync(api.kubeconfig).mode & 0o777).toBe(0o600);
});

it('a flood is told to come back, and what was taken is answered', async () => {
  const taken: BridgeRequest[] = [];
  api.board.plug((visit) => taken.push(visit));
  const opening = { method: 'GET', path: '/' };
  const flood = Array.from({ length: 200 }, () => new Promise<Piece>((resolve) => api.board.open(opening, resolve)));
  expect((await ask(api, '/')).resume()).toMatchObject({ statusCode: 429, headers: { 'retry-after': '1' } });
  for (const { id } of taken) api.board.hear({ id, piece: { is: 'end' } });
  expect(await Promise.all(flood)).toEqual(Array(200).fill({ is: 'end' }));
});

it('a broken frame ends its session, also in the cluster', async () => {
  const hungUp = new Promise<BridgeRequest>((resolve) =>
    api.board.plug((visit) => visit.do === 'close' && resolve(visit)),
  );
  const socket = new WebSocket(
    `${api.url}/api/v1/namespaces/a/pods/b/exec?command=sh`,
    'v5.channel.k8s.io',
    accessTo(api),
  );
  await once(socket, 'open');
  socket.send('a client has to mask this', { mask: false });
  expect((await once(socket, 'close'))[0]).toBe(1002);
  await hungUp;
});

it('a foreign page cannot be the cluster, and a second one only after the first; neither gets the token', async () => {
  const { origin } = new URL(addressesOf(server)[0] as string);
  const page = (from = origin): WebSocket => new WebSocket(`${origin}/bridge`, { origin: from });
  await expect(once(page('https://other.test'), 'open')).rejects.toThrow('403');
  const first = page();
  expect(await next(first)).toMatchObject({ isYours: true });
  const second = page();
  expect(await next(second)).toMatchObject({ isYours: false });
  const answer = ask(api, '/version');
  expect((await next(first)).request).toEqual({ method: 'GET', path: '/version', query: {}, headers: {} });
  first.send('nonsense');
  expect(await next(second)).toMatchObject({ isYours: true });
  expect((await answer).statusCode).toBe(503);
  second.close();
});
