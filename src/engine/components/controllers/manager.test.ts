import { expect, test } from 'vitest';
import type { ApiRequest } from '../../api/client/messages.ts';
import type { Effect, Env, Message } from '../../kernel/types.ts';
import { type Controller, DONE } from './controller.ts';
import { definition } from './index.ts';
import { controllerManager } from './manager.ts';

const env: Env = { now: 0, wallNow: 0, self: 'x@cp', host: 'cp', messageId: 1, periodic: false, random: () => 0 };

/** Writes a label on every node that it sees. */
const labeller: Controller = {
  name: 'cloud-node-controller',
  serviceAccount: 'cloud-node',
  watches: ['nodes'],
  workers: 1,
  create: () => ({}),
  observe: (_state, { object }, context) => context.enqueue(object.metadata.name),
  sync: (_state, key) => ({ calls: [{ method: 'PATCH', path: `/api/v1/nodes/${key}`, body: {} }] }),
};
const idle: Controller = { ...labeller, name: 'idle', watches: ['services'], reads: ['pods'], sync: () => DONE };

const requests = (effects: readonly Effect[]): ApiRequest[] =>
  effects.flatMap((effect) => (effect.effect === 'send' ? [effect.body as unknown as ApiRequest] : []));

test('another manager has its own name, Lease, accounts and watches', () => {
  const cloud = controllerManager({ component: 'cloud-controller-manager', name: 'cloud-controller-manager' }, [
    labeller,
    idle,
  ]);
  const state = cloud.create({ server: 'apiserver@cp', identity: 'cp_1' }, undefined, 'cp');
  const hear = (body: object): ApiRequest[] =>
    requests(cloud.step(state, { id: 1, from: 'apiserver@cp', body } as unknown as Message<never>, env));
  const answer = (request: ApiRequest | undefined, status: number, body: object): ApiRequest[] =>
    hear({ type: 'apiResponse', requestId: request?.requestId, status, body });

  const [read] = hear({ type: 'start' });
  expect(read).toMatchObject({
    method: 'GET',
    path: '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/cloud-controller-manager',
    user: 'system:cloud-controller-manager',
  });
  const [created] = answer(read, 404, {});
  const begun = answer(created, 201, (created as ApiRequest).body as object);
  const lists = begun.filter(({ method }) => method === 'GET');
  expect(lists.map(({ path }) => path)).toEqual(['/api/v1/nodes', '/api/v1/pods', '/api/v1/services']);

  const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'n', resourceVersion: '1' } };
  const asked = lists.flatMap((list) =>
    answer(list, 200, { metadata: { resourceVersion: '1' }, items: list.path.endsWith('nodes') ? [node] : [] }),
  );
  expect(asked.find(({ method }) => method === 'PATCH')).toMatchObject({
    path: '/api/v1/nodes/n',
    user: 'system:serviceaccount:kube-system:cloud-node',
  });
  expect(cloud.view?.(state, 0)).toMatchObject({ controllers: [{ name: 'cloud-node-controller' }, { name: 'idle' }] });
  expect(definition.component).toBe('controller-manager');
});

test.each([
  ['1.35', 1, 0],
  ['1.36', 0, 1],
])('on %s a key is synced %i times before its write is seen, and %i times after', (version, early, late) => {
  const writer: Controller = { ...labeller, reads: ['pods'], awaitsWrites: { Pod: 'pods' } };
  const manager = controllerManager({ component: 'cloud-controller-manager', name: 'writer' }, [writer]);
  const state = manager.create({ server: 'apiserver@cp', identity: 'cp', account: 'writer' }, undefined, 'cp');
  const hear = (body: object): ApiRequest[] =>
    requests(
      manager.step(state, { id: 1, from: 'apiserver@cp', body } as unknown as Message<never>, { ...env, version }),
    );
  const answer = (request: ApiRequest | undefined, body: object): ApiRequest[] =>
    hear({ type: 'apiResponse', requestId: request?.requestId, status: 200, body });
  const object = (kind: string, resourceVersion: string) => ({ kind, metadata: { name: 'n', resourceVersion } });
  const show = (watch: ApiRequest | undefined, shown: object): ApiRequest[] =>
    hear({ type: 'watchEvents', watchId: watch?.requestId, events: [{ type: 'MODIFIED', object: shown }] });

  const [nodes, pods] = hear({ type: 'start' }).flatMap((list) => answer(list, { ...object('List', '1'), items: [] }));
  const [write] = show(nodes, object('Node', '2'));
  answer(write, object('Pod', '3'));
  expect(show(nodes, object('Node', '4'))).toHaveLength(early);
  expect(show(pods, object('Pod', '3'))).toHaveLength(late);
});
