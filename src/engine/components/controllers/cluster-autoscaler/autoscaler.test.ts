// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { Event, Node, Pod } from '../../../../model/api/generated/types.ts';
import { viewOf } from '../../../../model/views/components.ts';
import { type ClusterOptions, createCluster, restore, type SimulatedCluster } from '../../../index.ts';
import { componentView } from '../../../observe/component-view.ts';
import { typist } from '../../../testing/typist.ts';
import { KNOWN_FLAGS } from './known-flags.ts';
import { settingsOf } from './settings.ts';

const MINUTE = 60_000;
const LOGS = 'kubectl logs -n kube-system deploy/cluster-autoscaler';
const QUICK = [
  '--scale-down-unneeded-time=1m',
  '--scale-down-delay-after-add=0s',
  '--unremovable-node-recheck-timeout=30s',
];

const growing = (nodeAutoscaler: ClusterOptions['nodeAutoscaler'] = true, more: ClusterOptions = {}) =>
  typist({ seed: 1, profile: 'cloud', workers: 1, nodeAutoscaler, ...more });

function deploy(cluster: SimulatedCluster, name: string, replicas: number, cpu: string, spec = {}, annotations = {}) {
  const containers = [{ name, image: 'nginx', resources: { requests: { cpu } } }];
  const template = { metadata: { labels: { app: name }, annotations }, spec: { containers, ...spec } };
  const selector = { matchLabels: { app: name } };
  cluster.apply(
    JSON.stringify({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: { replicas, selector, template },
    }),
  );
}

const workers = (cluster: SimulatedCluster) =>
  (cluster.list('Node') as Node[]).filter(({ metadata }) => metadata.name.includes('worker'));
const names = (cluster: SimulatedCluster) => workers(cluster).map(({ metadata }) => metadata.name);
const running = (cluster: SimulatedCluster) =>
  (cluster.list('Pod', 'default') as Pod[]).filter(({ status }) => status?.phase === 'Running').length;
const events = (cluster: SimulatedCluster, reason: string) =>
  (cluster.list('Event') as Event[]).filter((event) => event.reason === reason).map(({ message }) => message);
const verdicts = (cluster: SimulatedCluster) =>
  viewOf(componentView(cluster.kernel, 'cluster-autoscaler@kind-control-plane'), 'cluster-autoscaler')?.controllers[0]
    ?.verdicts ?? {};

describe('scaling up', () => {
  it('waits as long as the annotation of a pod says', () => {
    const { cluster } = growing();
    deploy(cluster, 'web', 2, '3', {}, { 'cluster-autoscaler.kubernetes.io/pod-scale-up-delay': '2m' });
    cluster.advance(110_000);
    expect(events(cluster, 'TriggeredScaleUp')).toEqual([]);
    cluster.advance(30_000);
    expect(events(cluster, 'TriggeredScaleUp')).toHaveLength(1);
  });

  it('adds as many nodes as the waiting pods need, in one order, and removes them after ten idle minutes', () => {
    const { cluster, run } = growing();
    deploy(cluster, 'web', 7, '1200m');
    cluster.advance(30_000);
    expect(events(cluster, 'TriggeredScaleUp')).toEqual(
      Array(4).fill('pod triggered scale-up: [{workers-zone-a 1->3 (max: 4)}]'),
    );
    expect(run('kubectl get cm -n kube-system cluster-autoscaler-status -o jsonpath={.data.status}')).toContain(
      'InProgress',
    );
    const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    for (const one of [cluster, copy]) one.advance(2 * MINUTE);
    expect([names(cluster), running(cluster)]).toEqual([['kind-worker', 'kind-worker2', 'kind-worker3'], 7]);
    expect(copy.list('Pod')).toEqual(cluster.list('Pod'));

    run('kubectl expose deployment web --port 80');
    const pod = (cluster.list('Pod', 'default') as Pod[]).find(({ spec }) => spec.nodeName === 'kind-worker3');
    cluster.advance(5_000);
    expect(run(`kubectl exec ${pod?.metadata.name} -- curl -s web`)).toContain('Welcome to nginx');

    run('kubectl scale deployment web --replicas=1');
    cluster.advance(9 * MINUTE);
    const candidates = workers(cluster).filter(
      ({ spec }) => spec.taints?.[0]?.key === 'DeletionCandidateOfClusterAutoscaler',
    );
    expect([workers(cluster).length, candidates.length]).toEqual([3, 2]);
    cluster.advance(4 * MINUTE);
    expect([workers(cluster).length, running(cluster)]).toEqual([1, 1]);
    cluster.settle();
    expect(cluster.settled).toBe(true);
  });

  it('says why no node would help', () => {
    const { cluster } = growing({ max: 1 });
    deploy(cluster, 'web', 2, '3');
    cluster.advance(30_000);
    expect(events(cluster, 'NotTriggerScaleUp')).toEqual([
      "pod didn't trigger scale-up: 1 max node group size reached",
    ]);

    const other = growing().cluster;
    deploy(other, 'huge', 1, '9');
    deploy(other, 'picky', 1, '1', { nodeSelector: { disk: 'ssd' } });
    other.advance(2 * MINUTE);
    expect(events(other, 'NotTriggerScaleUp').sort()).toEqual([
      "pod didn't trigger scale-up: 1 Insufficient cpu",
      "pod didn't trigger scale-up: 1 node(s) didn't match Pod's node affinity/selector",
    ]);
    expect(names(other)).toHaveLength(1);
  });

  it('grows the group that wastes least, or that the pod needs, also from zero', () => {
    const gpu = { labels: { pool: 'special' }, taints: [{ key: 'special', effect: 'NoSchedule' }] };
    const machines = [
      { name: 'kind-control-plane', role: 'control-plane' },
      { name: 'small-worker', role: 'worker', zone: 'a', cpu: '2' },
      { name: 'large-worker', role: 'worker', zone: 'a', cpu: '8' },
      { name: 'special-worker', role: 'worker', zone: 'b', ...gpu },
    ] as const;
    const { cluster } = growing({ min: 0, flags: QUICK }, { machines });
    cluster.advance(3 * MINUTE);
    expect(names(cluster)).not.toContain('special-worker');
    deploy(cluster, 'special', 1, '1', {
      nodeSelector: gpu.labels,
      tolerations: [{ key: 'special', operator: 'Exists' }],
    });
    cluster.advance(2 * MINUTE);
    expect(events(cluster, 'TriggeredScaleUp')).toEqual(['pod triggered scale-up: [{workers3-b 0->1 (max: 4)}]']);
    expect(running(cluster)).toBe(1);

    const full = growing(true, { machines }).cluster;
    deploy(full, 'web', 7, '1300m');
    full.advance(30_000);
    expect(events(full, 'TriggeredScaleUp')).toEqual(['pod triggered scale-up: [{workers-a 1->2 (max: 4)}]']);
  });

  it('backs off from a zone that is down, and deletes its dead node for good', () => {
    const flags = [...QUICK, '--scale-down-unready-time=1m', '--expander=most-pods'];
    const { cluster } = growing({ min: 0, flags }, { workers: 2, zones: ['a', 'b'] });
    deploy(cluster, 'web', 2, '3');
    cluster.advance(10_000);
    cluster.inject({ kind: 'zone-outage', target: 'b' });
    cluster.advance(12 * MINUTE);
    expect(workers(cluster).map(({ metadata }) => metadata.labels?.['topology.kubernetes.io/zone'])).toEqual([
      'a',
      'a',
    ]);
    expect(running(cluster)).toBe(2);
    cluster.heal();
    cluster.advance(MINUTE);
    expect(names(cluster)).not.toContain('kind-worker2');
  });

  it('waits five minutes after the cloud has refused', () => {
    const { cluster } = growing();
    cluster.inject({ kind: 'cloud-quota' });
    deploy(cluster, 'web', 2, '3');
    cluster.advance(MINUTE);
    expect(events(cluster, 'FailedToScaleUpGroup')).toEqual([expect.stringContaining('QuotaExceeded')]);
    cluster.heal();
    cluster.advance(4 * MINUTE);
    expect(events(cluster, 'TriggeredScaleUp')).toEqual([]);
    cluster.advance(2 * MINUTE);
    expect(running(cluster)).toBe(2);
  });
});

describe('scaling down', () => {
  /** Both workers have a small pod, and one of them may go. */
  function idle(spec = {}, annotations = {}) {
    const made = growing(
      { min: 1, flags: [...QUICK, '--skip-nodes-with-system-pods=false'] },
      { workers: 2, zones: ['a'] },
    );
    deploy(made.cluster, 'web', 2, '100m', spec, annotations);
    return made;
  }
  const apart = { labelSelector: { matchLabels: { app: 'web' } }, topologyKey: 'kubernetes.io/hostname' };

  it.each([
    ['local-storage', { volumes: [{ name: 'cache', emptyDir: {} }] }, {}, 'pod with local storage present'],
    ['not-safe-to-evict', {}, { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' }, 'not safe to evict'],
    [
      'no-place',
      { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } } },
      {},
      'not suitable',
    ],
  ])('keeps a node, and says why: %s', (because, spec, annotations, line) => {
    const { cluster, run } = idle(spec, annotations);
    cluster.advance(3 * MINUTE);
    expect(Object.values(verdicts(cluster)).map((verdict) => verdict.because)).toEqual([because, because]);
    expect(run(LOGS)).toContain(line);
  });

  it('respects a budget, and drains the node once that allows it', () => {
    const { cluster, run } = idle();
    run('kubectl create pdb web --selector app=web --min-available 2');
    cluster.advance(3 * MINUTE);
    expect(verdicts(cluster)['kind-worker']).toMatchObject({ because: 'budget', budget: 'web' });
    run(`kubectl patch pdb web -p '{"spec":{"minAvailable":1}}'`);
    cluster.advance(4 * MINUTE);
    expect([names(cluster).length, running(cluster)]).toEqual([1, 2]);
    expect(events(cluster, 'ScaleDown')).toContain('deleting pod for node scale down');
  });

  it('evicts the pods of DaemonSets from a node that it drains, unless they opt out', () => {
    const { cluster, run } = idle();
    const optOut = { annotations: { 'cluster-autoscaler.kubernetes.io/enable-ds-eviction': 'false' } };
    run(`kubectl -n kube-system patch ds kindnet -p '${JSON.stringify({ spec: { template: { metadata: optOut } } })}'`);
    cluster.advance(4 * MINUTE);
    const evicted = (cluster.list('Event', 'kube-system') as Event[])
      .filter(({ message }) => message === 'deleting pod for node scale down')
      .map(({ involvedObject }) => involvedObject.name?.replace(/-\w+$/, ''));
    expect(names(cluster)).toHaveLength(1);
    expect(evicted).toContain('kube-proxy');
    expect(evicted).not.toContain('kindnet');
  });

  it('pauses for three minutes after it could not taint a node', () => {
    const { cluster, run } = idle();
    const role = run('kubectl get clusterrole cluster-autoscaler -o json');
    const setRules = (rules: object[]): string =>
      run(`kubectl patch clusterrole cluster-autoscaler --type=merge -p '${JSON.stringify({ rules })}'`);
    setRules([{ apiGroups: ['*'], resources: ['*'], verbs: ['get', 'list', 'watch', 'create'] }]);
    cluster.runUntil(() => events(cluster, 'ScaleDownFailed').length > 0, 3 * MINUTE);
    setRules(JSON.parse(role).rules);
    cluster.advance(170_000);
    expect(events(cluster, 'ScaleDown')).not.toContain('marked the node as toBeDeleted/unschedulable');
    cluster.advance(MINUTE);
    expect(names(cluster)).toHaveLength(1);
  });

  it('gives a node back to the scheduler when its drain fails', () => {
    const { cluster, run } = idle();
    cluster.runUntil(() => workers(cluster).some(({ spec }) => spec.unschedulable === true), 5 * MINUTE);
    run('kubectl create pdb web --selector app=web --min-available 2');
    cluster.advance(3 * MINUTE);
    expect(events(cluster, 'ScaleDownFailed')).toContain('failed to delete pod for ScaleDown');
    expect(workers(cluster).map(({ spec }) => [spec.unschedulable, spec.taints])).toEqual(
      Array(2).fill([undefined, undefined]),
    );
  });

  it('keeps nodes with a bare pod or the annotation', () => {
    const { cluster, run } = idle();
    run('kubectl annotate node kind-worker cluster-autoscaler.kubernetes.io/scale-down-disabled=true');
    run(`kubectl run bare --image nginx --overrides '{"spec":{"nodeName":"kind-worker2"}}'`);
    cluster.advance(3 * MINUTE);
    expect(verdicts(cluster)).toEqual({
      'kind-worker': { because: 'disabled' },
      'kind-worker2': { because: 'not-replicated', pod: 'default/bare' },
    });
  });

  it('ends the faults of a machine that it deletes', () => {
    const { cluster } = growing(
      { min: 1, flags: [...QUICK, '--scale-down-unready-time=1m'] },
      { workers: 2, zones: ['a'] },
    );
    cluster.advance(20_000);
    const unneeded = Object.keys(verdicts(cluster)).find((name) => verdicts(cluster)[name]?.because === 'unneeded');
    cluster.inject({ kind: 'node-power-off', target: unneeded as string });
    cluster.advance(4 * MINUTE);
    expect([names(cluster).length, cluster.faults]).toEqual([1, []]);
  });
});

describe('its settings', () => {
  it('reads or announces every flag of the real program', () => {
    const values: Record<string, string> = { nodes: '1:2:a', expander: 'random', 'cloud-provider': 'cloud' };
    const byType: Record<string, string[]> = { '?': ['true', 'false'], '#': ['7'], '~': ['7m'] };
    const silent = KNOWN_FLAGS.split(/\s+/).filter((word) => {
      const name = word.replace(/[?#~]$/, '');
      const tried = values[name] ? [values[name]] : (byType[word.at(-1) as string] ?? ['0.7']);
      return tried.every(
        (value) => JSON.stringify(settingsOf([`--${name}=${value}`])) === JSON.stringify(settingsOf([])),
      );
    });
    expect(silent).toEqual(['cloud-provider']);
  });

  it.each([
    ['--scale-down-uneeded-time=1m', 'unknown flag: --scale-down-uneeded-time'],
    ['--nodes=3:2:workers-zone-a', 'max size must be greater or equal to min size'],
    ['--balance-similar-node-groups', 'the flag --balance-similar-node-groups is not modelled'],
    ['--nodes=1:2:typo', 'Node group typo does not exist'],
  ])('says in its log what becomes of %s', (flag, line) => {
    const { cluster, run } = growing({ flags: [flag] });
    cluster.advance(11_000);
    expect(run(LOGS)).toContain(line);
  });

  it.each<[ClusterOptions, string]>([
    [{ nodeAutoscaler: true }, "needs a cloud: use profile 'cloud'"],
    [{ profile: 'cloud', workers: 0, nodeAutoscaler: true }, 'needs a worker'],
    [{ profile: 'cloud', nodeAutoscaler: { min: 3, max: 2 } }, 'nodeAutoscaler.max has to be a whole number from 3'],
  ])('refuses %j', (options, message) => {
    expect(() => createCluster(options)).toThrow(message);
  });
});
