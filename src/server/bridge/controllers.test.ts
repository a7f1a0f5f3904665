// @module-tag slow

import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { afterEach, describe, expect, it } from 'vitest';
import { tokenOf } from '../../engine/api/tokens.ts';
import { type Api, openApi } from './api.ts';
import { newCredentials } from './credentials.ts';
import { callLocalWebhook } from './local-webhooks.ts';
import { CLUSTERS, type Plugged } from './test-bridge.ts';
import { ask } from './test-client.ts';

const DEFAULT = '/api/v1/namespaces/default';
const stops: (() => unknown)[] = [];
afterEach(() => {
  for (const stop of stops.splice(0)) stop();
});

async function start(plug: (api: Api) => Plugged, options = {}) {
  const api = await openApi(options);
  stops.push(plug(api).stop, api.close);
  const send = async (method: string, path: string, body?: object, headers = {}) => {
    const answer = await ask(api, path, { method, headers }, body && JSON.stringify(body));
    return { status: answer.statusCode, body: JSON.parse(await text(answer)) };
  };
  return { api, send };
}

/** A webhook that adds a label, after `before`. It refuses the name `bad`. */
async function startWebhook(before: () => Promise<unknown> = async () => {}) {
  const { ca, cert, key } = await newCredentials();
  const reviews: unknown[] = [];
  const server = createServer({ cert, key }, async (incoming, out) => {
    const { apiVersion, kind, request } = JSON.parse(await text(incoming));
    reviews.push(request.name);
    await before();
    const patch = btoa(JSON.stringify([{ op: 'add', path: '/metadata/labels', value: { seen: 'yes' } }]));
    const verdict =
      request.name === 'bad'
        ? { allowed: false, status: { message: 'not that name' } }
        : { allowed: true, patch, patchType: 'JSONPatch' };
    out.end(JSON.stringify({ apiVersion, kind, response: { uid: request.uid, ...verdict } }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  stops.push(() => server.close());
  return { reviews, url: `https://127.0.0.1:${(server.address() as AddressInfo).port}/mutate`, caBundle: btoa(ca) };
}

const register = (send: Awaited<ReturnType<typeof start>>['send'], { url = '', caBundle = '' }) =>
  send('POST', '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations', {
    metadata: { name: 'own' },
    webhooks: [
      {
        name: 'own.example.com',
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
        clientConfig: { url, caBundle },
        rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
      },
    ],
  });

describe.each(Object.entries(CLUSTERS))('a controller that connects to the cluster %s', (_, plug) => {
  it('can list and watch metadata alone', async () => {
    const { api, send } = await start(plug);
    const as = (form: string) => ({ accept: `application/json;as=${form};g=meta.k8s.io;v=v1,application/json` });
    const { body: list } = await send('GET', `${DEFAULT}/configmaps`, undefined, as('PartialObjectMetadataList'));
    expect(list).toMatchObject({ kind: 'PartialObjectMetadataList', items: [{ kind: 'PartialObjectMetadata' }] });
    const from = `${DEFAULT}/configmaps?watch=true&resourceVersion=${list.metadata.resourceVersion}`;
    const watch = await ask(api, from, { headers: as('PartialObjectMetadata') });
    await send('POST', `${DEFAULT}/configmaps`, { metadata: { name: 'new' }, data: { a: 'b' } });
    const [line] = await once(
      createInterface(watch).on('error', () => {}),
      'line',
    );
    expect(JSON.parse(line).object).toEqual({
      kind: 'PartialObjectMetadata',
      apiVersion: 'meta.k8s.io/v1',
      metadata: expect.objectContaining({ name: 'new' }),
    });
  });

  it('has the rights of a ServiceAccount whose token it was given, until that account is deleted', async () => {
    const { send } = await start(plug);
    await send('POST', `${DEFAULT}/serviceaccounts`, { metadata: { name: 'robot' } });
    const { token } = (await send('POST', `${DEFAULT}/serviceaccounts/robot/token`, { spec: {} })).body.status;
    const podsWith = (given: string) => send('GET', `${DEFAULT}/pods`, undefined, { authorization: `Bearer ${given}` });
    expect((await podsWith(token)).body.message).toContain('"system:serviceaccount:default:robot" cannot list');
    await send('POST', '/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings', {
      metadata: { name: 'robot' },
      roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ kind: 'ServiceAccount', name: 'robot' }],
    });
    expect((await podsWith(token)).status).toBe(200);
    expect((await podsWith(token.replace(/\.[^.]*$/, '.other'))).status).toBe(401);
    await send('DELETE', `${DEFAULT}/serviceaccounts/robot`);
    expect((await podsWith(token)).status).toBe(401);
  });

  it("can use the token of a Secret, but only if it is that of the Secret's account", async () => {
    const { send } = await start(plug);
    const statusWith = async (name: string, data?: object) => {
      const metadata = { name, annotations: { 'kubernetes.io/service-account.name': 'default' } };
      await send('POST', `${DEFAULT}/secrets`, { metadata, type: 'kubernetes.io/service-account-token', data });
      const read = async () => (await send('GET', `${DEFAULT}/secrets/${name}`)).body.data?.token;
      await expect.poll(read, { timeout: 20_000 }).toBeDefined();
      return (await send('GET', `${DEFAULT}/pods`, undefined, { authorization: `Bearer ${atob(await read())}` }))
        .status;
    };
    expect(await statusWith('own')).toBe(403);
    const other = tokenOf({ sub: 'system:serviceaccount:default:other' }, 'made up');
    expect(await statusWith('other', { token: btoa(other) })).toBe(401);
  });

  it('has its webhook called, which may take real time and ask the cluster meanwhile', async () => {
    const { send } = await start(plug, { localWebhooks: true });
    const webhook = await startWebhook(() => send('GET', DEFAULT));
    await register(send, webhook);
    const create = (name: string, query = '') => send('POST', `${DEFAULT}/configmaps${query}`, { metadata: { name } });
    expect((await create('good')).body.metadata?.labels).toEqual({ seen: 'yes' });
    expect((await create('tried', '?dryRun=All')).body.metadata?.labels).toEqual({ seen: 'yes' });
    expect((await create('bad')).body.message).toContain('denied the request: not that name');
    expect(webhook.reviews).toEqual(['good', 'tried', 'bad']);
  });

  it('is told of the flag, without which no webhook is called', async () => {
    const { send } = await start(plug);
    const webhook = await startWebhook();
    await register(send, webhook);
    const { body } = await send('POST', `${DEFAULT}/configmaps`, { metadata: { name: 'good' } });
    expect(body.message).toMatch(/connection refused .*--local-webhooks/);
    expect(webhook.reviews).toEqual([]);
  });
});

it('sends no review to a webhook that another authority vouches for, or without TLS', async () => {
  const webhook = await startWebhook();
  const other = await newCredentials();
  const call = { is: 'webhook', server: 'apiserver@a', call: 1, review: '{}', timeoutMs: 20_000, ...webhook } as const;
  expect((await callLocalWebhook({ ...call, caBundle: btoa(other.ca) })).text).toContain(
    'failed to verify certificate',
  );
  expect((await callLocalWebhook({ ...call, caBundle: '' })).text).toContain('has no caBundle');
  expect((await callLocalWebhook({ ...call, url: call.url.replace('https', 'http') })).text).toContain('calls only');
  expect(webhook.reviews).toEqual([]);
});
