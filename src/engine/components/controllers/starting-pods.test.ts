import { describe, expect, it } from 'vitest';
import type {
  Deployment,
  EndpointSlice,
  Job,
  PodDisruptionBudget,
  ReplicaSet,
} from '../../../model/api/generated/types.ts';
import { createCluster, restore, type SimulatedCluster } from '../../index.ts';
import type { Process } from '../../kernel/types.ts';
import { podsIn, servers, service } from '../../testing/workloads.ts';
import type { ControllerManagerState } from './state.ts';

const REPLICAS = 180;
const deployment = (replicas: number): object => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: { replicas, selector: { matchLabels: { app: 'web' } }, template: servers('web') },
});

function held(cluster: SimulatedCluster): string[] {
  const process = [...cluster.kernel.processes.values()].find(({ component }) => component === 'controller-manager');
  const { manager } = (process as Process).state as ControllerManagerState;
  return [...manager.starting.values()].map(({ pod }) => pod.metadata.name);
}

/** Stops when the controller manager is holding back pods. */
function untilHolding(cluster: SimulatedCluster): SimulatedCluster {
  const deadline = cluster.now + 20_000;
  while (held(cluster).length < 10 && cluster.now < deadline) cluster.advance(100);
  expect(held(cluster).length).toBeGreaterThanOrEqual(10);
  return cluster;
}

const idle = createCluster({ workers: 2 });
idle.apply([deployment(2), service('web')]);
idle.advanceTo(30_000);
const starting = idle.fork();
starting.apply(deployment(REPLICAS));
untilHolding(starting);

const statusOf = (cluster: SimulatedCluster) => (cluster.get('Deployment', 'default', 'web') as Deployment).status;

describe('while the controller manager holds back starting pods', () => {
  it('every pod is created, counted and listed as an endpoint once, also after a snapshot', () => {
    const [cluster, restored] = [starting.fork(), restore(JSON.parse(JSON.stringify(starting.snapshot())))];
    for (const one of [cluster, restored]) one.advance(12_000);
    expect(restored.digest()).toBe(cluster.digest());
    expect(statusOf(cluster)).toMatchObject({ replicas: REPLICAS, availableReplicas: REPLICAS });
    const listed = (cluster.list('EndpointSlice', 'default') as EndpointSlice[])
      .flatMap(({ endpoints }) => endpoints ?? [])
      .flatMap(({ targetRef, conditions }) => (targetRef && conditions?.ready ? targetRef.name : []));
    expect(listed.sort()).toEqual(podsIn(cluster).map(({ metadata }) => metadata.name));
    expect(held(cluster)).toEqual([]);
  });

  it('a deleted one is replaced at once', () => {
    const cluster = starting.fork();
    const [name] = held(cluster);
    const query = { gracePeriodSeconds: '0' };
    expect(cluster.request({ method: 'DELETE', path: `/api/v1/namespaces/default/pods/${name}`, query }).status).toBe(
      200,
    );
    cluster.advance(15_000);
    expect(podsIn(cluster)).toHaveLength(REPLICAS);
    expect(statusOf(cluster)?.availableReplicas).toBe(REPLICAS);
  });

  it('an orphaning deletion of their owner spares them', () => {
    const cluster = starting.fork();
    const names = held(cluster);
    const [set] = cluster.list('ReplicaSet', 'default') as ReplicaSet[];
    const query = { propagationPolicy: 'Orphan' };
    for (const path of ['deployments/web', `replicasets/${set?.metadata.name}`])
      cluster.request({ method: 'DELETE', path: `/apis/apps/v1/namespaces/default/${path}`, query });
    cluster.advance(20_000);
    expect(cluster.list('ReplicaSet', 'default')).toEqual([]);
    expect(podsIn(cluster).map(({ metadata }) => metadata.name)).toEqual(expect.arrayContaining(names));
  });

  it('a fault ends the wait', () => {
    const cluster = starting.fork();
    cluster.inject({ kind: 'component-slow', target: 'scheduler' });
    cluster.advance(1100);
    expect(held(cluster)).toEqual([]);
  });

  it('a Job runs each of its pods once', () => {
    const cluster = idle.fork();
    const containers = [{ name: 'c', image: 'busybox:1.36', command: ['true'] }];
    const spec = { completions: 160, parallelism: 160, template: { spec: { restartPolicy: 'Never', containers } } };
    cluster.apply({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'work' }, spec });
    untilHolding(cluster).advance(40_000);
    expect((cluster.get('Job', 'default', 'work') as Job).status?.succeeded).toBe(160);
    expect(podsIn(cluster).filter(({ metadata }) => metadata.name.startsWith('work-'))).toHaveLength(160);
  });
});

it('a budget with many pods follows their changes within a second', () => {
  const cluster = starting.fork();
  const spec = { maxUnavailable: 1, selector: { matchLabels: { app: 'web' } } };
  cluster.apply([
    deployment(205),
    { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'web' }, spec },
  ]);
  cluster.advance(15_000);
  const status = () => (cluster.get('PodDisruptionBudget', 'default', 'web') as PodDisruptionBudget).status;
  expect(status()).toMatchObject({ currentHealthy: 205, disruptionsAllowed: 1 });
  cluster.inject({ kind: 'kubelet-stop', target: 'kind-worker' });
  const stuck = podsIn(cluster).find(({ spec }) => spec.nodeName === 'kind-worker');
  const patch = JSON.stringify({ status: { conditions: [{ type: 'Ready', status: 'False' }] } });
  cluster.run(`kubectl patch pod ${stuck?.metadata.name} --subresource=status -p '${patch}'`);
  cluster.advance(1100);
  expect(status()).toMatchObject({ currentHealthy: 204, disruptionsAllowed: 0 });
});
