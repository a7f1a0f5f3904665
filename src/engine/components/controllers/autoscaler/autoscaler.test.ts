import { expect, test } from 'vitest';
import type { Proposal } from '../../../../model/api/autoscalers.ts';
import type { HorizontalPodAutoscaler, Pod } from '../../../../model/api/generated/types.ts';
import { applyDefaults } from '../../../api/kinds/defaults.ts';
import type { PodMetrics } from '../../../api/metrics.ts';
import { createCluster } from '../../../index.ts';
import { autoscaler, clusterWith, replicationController, service, told } from '../../../testing/workloads.ts';
import { normalize, type Series } from './behavior.ts';
import { propose } from './formula.ts';

const WEB = replicationController('web', 1);
const START = '2026-01-01T00:00:00Z';

test.each([
  [[90, 90, 90], 6],
  [[54, 55, 56], 3],
  [[10, 10, 10], 1],
  // No figure: busy on the way down, idle on the way up.
  [[5, 5, 5, 'missing'], 3],
  [[90, 'missing', 'missing'], 3],
  [[200, 'Pending', 'Pending'], 4],
  [[10, 10, 'Pending'], 1],
])('pods at %j per cent of their request, for a target of 50: %i', (uses, replicas) => {
  const pods = uses.map((use, i) => ({
    metadata: { name: `${i}` },
    spec: { containers: [{ name: 'c', resources: { requests: { cpu: '100m' } } }] },
    status: {
      phase: use === 'Pending' ? use : 'Running',
      startTime: START,
      conditions: [{ type: 'Ready', status: 'True' }],
    },
  })) as unknown as Pod[];
  const metrics = uses.flatMap((use, i) =>
    typeof use === 'number'
      ? { metadata: { name: `${i}` }, containers: [{ name: 'c', usage: { cpu: `${use}m` } }] }
      : [],
  ) as unknown as PodMetrics[];
  const seen = { current: uses.length, pods, metrics, behavior: undefined, now: 600_000 };
  expect(propose({ name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } }, seen)).toMatchObject({
    proposal: { replicas },
  });
});

const SLOWLY = [
  { type: 'Pods', value: 4, periodSeconds: 60 },
  { type: 'Percent', value: 10, periodSeconds: 60 },
];

test.each<[object | undefined, number, number, Series, Series, number]>([
  [undefined, 1, 50, [], [], 4],
  [{}, 1, 50, [], [], 5],
  [
    undefined,
    8,
    1,
    [
      [-301_000, 8],
      [-200_000, 5],
    ],
    [],
    5,
  ],
  [{ scaleUp: { stabilizationWindowSeconds: 60 } }, 2, 6, [[-30_000, 3]], [], 3],
  [{ scaleDown: { policies: SLOWLY } }, 80, 10, [], [], 72],
  [{ scaleDown: { policies: SLOWLY } }, 72, 10, [], [[-30_000, -8]], 72],
  [{ scaleDown: { policies: SLOWLY, selectPolicy: 'Min' } }, 80, 10, [], [], 76],
  [{ scaleDown: { selectPolicy: 'Disabled' } }, 80, 10, [], [], 80],
])('behavior %j from %i towards %i', (behavior, current, replicas, recommendations, changes, desired) => {
  const { spec } = applyDefaults(autoscaler(WEB, { maxReplicas: 100, behavior }) as HorizontalPodAutoscaler);
  expect(
    normalize(spec, { selector: '', recommendations, changes, last: null }, current, [{ replicas } as Proposal], 0)
      .desired,
  ).toBe(desired);
});

test('metrics-server needs its flag in kind; then requests of a pod are load, and the cluster still settles', () => {
  const cluster = createCluster({ workers: 1 });
  cluster.apply([WEB, service('web'), autoscaler(WEB, { maxReplicas: 2 })]);
  cluster.run(
    'kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
  );
  cluster.advance(40_000);
  expect(cluster.run('kubectl top pods').text).toContain('Metrics API not available');
  cluster.run(
    `kubectl -n kube-system patch deploy metrics-server --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'`,
  );
  cluster.advance(40_000);
  expect(cluster.run('kubectl top pods').text).toMatch(/web-\w+ +1m/);
  expect(cluster.run('kubectl top pods --as nobody').text).toContain('Forbidden');
  expect(cluster.settle(60_000)).toBe(true);
  cluster.run(
    `kubectl run load --image busybox:1.36 -- sh -c 'while sleep 0.05; do wget -q -O /dev/null http://web; done'`,
  );
  cluster.advance(45_000);
  expect(told(cluster, 'SuccessfulRescale')).toEqual([
    'New size: 2; reason: cpu resource utilization (percentage of request) above target',
  ]);
});

test('autoscaling/v1 is the same object, and a change through it loses nothing', () => {
  const memory = {
    type: 'Resource',
    resource: { name: 'memory', target: { type: 'AverageValue', averageValue: '1Gi' } },
  };
  const cluster = clusterWith(
    autoscaler(WEB, { maxReplicas: 2, metrics: [memory], behavior: { scaleDown: { selectPolicy: 'Min' } } }),
  );
  cluster.run(`kubectl patch hpa.v1.autoscaling web -p '{"spec":{"targetCPUUtilizationPercentage":60}}'`);
  const { text } = cluster.run('kubectl describe hpa web');
  expect(text).toMatch(/memory on pods: +<unknown> \/ 1Gi\n.*of request\): +<unknown> \/ 60%/);
  expect(text).toContain('Select Policy: Min');
});
