// @module-tag slow

import { afterEach, expect, test, vi } from 'vitest';
import type { Pod } from '../../model/api/generated/types.ts';
import type { WatchEvents } from '../api/client/messages.ts';
import { type Crash, createCluster, type SimulatedCluster } from '../cluster.ts';
import type { TxnRequest } from '../components/etcd/messages.ts';
import { definitions } from '../components.ts';
import { perform } from '../index.ts';
import { type Body, type Message, timer } from '../kernel/types.ts';

afterEach(() => vi.restoreAllMocks());

/** From now on a component leaves its state half done and fails at such messages. */
function breakStep(component: string, isBad: (message: Message, state: never) => boolean): void {
  const definition = definitions[component]!;
  const { step } = definition;
  vi.spyOn(definition, 'step').mockImplementation((state, message, env) => {
    if (!isBad(message, state as never)) return step(state, message, env);
    for (const value of Object.values(state as object)) if (typeof value?.clear === 'function') value.clear();
    throw new TypeError('out of its mind');
  });
}

function mortal(): { cluster: SimulatedCluster; crashes: Crash[] } {
  const crashes: Crash[] = [];
  return { cluster: createCluster({ workers: 2 }).outlive((crash) => crashes.push(crash)), crashes };
}

const pod = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ name: 'c', image: 'nginx:1.27' }] },
});

/** As the page does. */
function apply(cluster: SimulatedCluster, object: object): number {
  return cluster.submitApply([object as Pod], 'default');
}

const phaseOf = (cluster: SimulatedCluster, name: string): string | undefined =>
  (cluster.get('Pod', 'default', name) as Pod | undefined)?.status?.phase;

const tellsOf = (name: string, { body }: Message): boolean =>
  body.type === 'watchEvents' && (body as WatchEvents).events.some(({ object }) => object.metadata.name === name);

test('a component that fails is started again, and does its work', () => {
  const { cluster, crashes } = mortal();
  let isBad = true;
  breakStep('scheduler', (message) => isBad && tellsOf('web', message));
  apply(cluster, pod('web'));
  cluster.advance(5_000);
  expect(crashes).toHaveLength(1);
  expect(crashes[0]).toMatchObject({ address: 'scheduler@kind-control-plane' });
  expect(crashes[0]?.error).toContain('out of its mind');
  expect(phaseOf(cluster, 'web')).toBe('Pending');
  isBad = false;
  cluster.advance(60_000);
  expect(phaseOf(cluster, 'web')).toBe('Running');
});

test('the requests of real clients are repeated in a replay, and need no moment of their own', () => {
  const { cluster, crashes } = mortal();
  const statuses: number[] = [];
  const create = (name: string): void => {
    const request = { method: 'POST', path: '/api/v1/namespaces/default/pods', body: pod(name) };
    cluster.calls.open(request, (piece) => piece.is === 'answer' && statuses.push(piece.response.status));
  };
  breakStep('scheduler', (message) => crashes.length === 0 && tellsOf('c', message));
  cluster.advance(1);
  const moments = vi.spyOn(cluster, 'moment');
  for (const name of ['a', 'b']) {
    create(name);
    cluster.advance(137);
  }
  expect(moments).not.toHaveBeenCalled();
  create('c');
  cluster.advance(60_000);
  expect(crashes).toMatchObject([{ address: 'scheduler@kind-control-plane' }]);
  expect(statuses).toEqual([201, 201, 201]);
  expect(['a', 'b', 'c'].map((name) => phaseOf(cluster, name))).toEqual(['Running', 'Running', 'Running']);
});

test('what was on its disk is as before the message at which it failed', () => {
  const { cluster, crashes } = mortal();
  apply(cluster, pod('old'));
  cluster.advance(30_000);
  let isBad = true;
  const puts = ({ body }: Message): boolean =>
    body.type === 'txn' && (body as TxnRequest).success.some((one) => one.op === 'put' && one.key.endsWith('/new'));
  breakStep('etcd', (message) => isBad && puts(message));
  apply(cluster, pod('new'));
  cluster.advance(2_000);
  isBad = false;
  cluster.advance(120_000);
  expect(crashes.length).toBeGreaterThan(0);
  expect(phaseOf(cluster, 'old')).toBe('Running');
  expect(cluster.list('Node')).toHaveLength(3);
  apply(cluster, pod('newer'));
  cluster.advance(30_000);
  expect(phaseOf(cluster, 'newer')).toBe('Running');
});

test('so is one that goes round in a circle', () => {
  const { cluster, crashes } = mortal();
  const definition = definitions.scheduler!;
  const { step } = definition;
  let isBad = false;
  vi.spyOn(definition, 'step').mockImplementation((state, message, env) =>
    isBad && message.body.type === 'timer' ? [timer('again', 0)] : step(state, message, env),
  );
  isBad = true;
  cluster.advance(15_000);
  isBad = false;
  expect(crashes[0]?.error).toContain('while time stands still');
  apply(cluster, pod('web'));
  cluster.advance(120_000);
  expect(phaseOf(cluster, 'web')).toBe('Running');
});

test('what nobody starts comes back by itself: a computer boots, a command ends', () => {
  const { cluster, crashes } = mortal();
  const { boots } = cluster.kernel.machine('kind-worker');
  breakStep('machine', (message) => message.to === 'machine@kind-worker' && message.body.type === 'systemctl');
  breakStep('kubectl', ({ body }) => body.type === 'apply' || (body as Body & { status?: number }).status === 404);
  cluster.kernel.submit('machine@kind-worker', { type: 'systemctl' } as Body);
  const applied = apply(cluster, pod('web'));
  const asked = cluster.submitRequest({ method: 'GET', path: '/api/v1/namespaces/default/pods/none' });
  cluster.advance(60_000);
  expect(crashes).toHaveLength(3);
  expect(cluster.kernel.machine('kind-worker').boots).toBe(boots + 1);
  expect(cluster.kernel.processes.has('kubelet@kind-worker')).toBe(true);
  expect(cluster.applied(applied)).toMatchObject([{ verb: 'failed', status: { reason: 'InternalError' } }]);
  expect(cluster.answered(asked)).toMatchObject({ status: 500 });
});

test('whoever looks on sees nothing twice, and a second time all is the same', () => {
  const runs = [1, 2].map(() => {
    const { cluster } = mortal();
    const seen: number[] = [];
    const marks: unknown[] = [];
    cluster.observe((frame) => {
      seen.push(...frame.happened.map(({ id }) => id));
      marks.push(...frame.marks);
    });
    breakStep('scheduler', (message) => tellsOf('web', message));
    apply(cluster, pod('web'));
    cluster.ask({ name: 'visitors', to: 'Service/default/kubernetes', rps: 1 } as never);
    cluster.startFault({ kind: 'node-reboot', target: 'kind-worker', inMs: 20 });
    // In pieces, or in one go.
    cluster.advance(60_000);
    vi.restoreAllMocks();
    expect(new Set(seen).size).toBe(seen.length);
    expect(seen.length).toBeGreaterThan(100);
    return { digest: cluster.digest(), marks, seen };
  });
  expect(runs[1]).toEqual(runs[0]);
});

test('without a net it stays a failure', () => {
  const cluster = createCluster({ workers: 1 });
  breakStep('scheduler', (message) => tellsOf('web', message));
  apply(cluster, pod('web'));
  expect(() => cluster.advance(5_000)).toThrow('scheduler@kind-control-plane failed at watchEvents: out of its mind');
});

test('after a replay, a pod still answers while its containerd is down', () => {
  const { cluster, crashes } = mortal();
  apply(cluster, pod('web'));
  cluster.advance(20_000);
  const { spec, status } = cluster.get('Pod', 'default', 'web') as Pod;
  perform(cluster, { act: 'ask', users: { to: `http://${status?.podIP}`, from: 'kind-control-plane', perSecond: 5 } });
  cluster.advance(2_000);
  breakStep('scheduler', (message) => crashes.length === 0 && tellsOf('other', message));
  apply(cluster, pod('other'));
  cluster.advance(2_000);
  expect(crashes).toHaveLength(1);
  perform(cluster, {
    act: 'inject',
    fault: { kind: 'runtime-stop', target: spec.nodeName! },
  });
  cluster.advance(5_000);
  expect(cluster.faults).toHaveLength(1);
  expect(cluster.users()[0]?.seconds.at(-2)).toMatchObject({ answered: 5 });
});
