// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { app } from '../tests/test-apps.ts';
import { whyUnplaced } from './diagnosed.ts';

const HOST = 'kubernetes.io/hostname';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const among = (name: string): object => ({ topologyKey: HOST, labelSelector: { matchLabels: { app: name } } });
const ON_FIRST = { nodeSelector: { [HOST]: 'kind-worker' } };
const FIRST_NODE = {
  nodeSelectorTerms: [{ matchExpressions: [{ key: HOST, operator: 'In', values: ['kind-worker'] }] }],
};
const SPREAD = { ...among('web'), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', nodeTaintsPolicy: 'Ignore' };

const booted = createCluster({ seed: 1, workers: 2 });

it.each([
  [
    'podAntiAffinity',
    app('web', { replicas: 2, pod: { affinity: { podAntiAffinity: { [REQUIRED]: [among('web')] } } } }),
  ],
  ['hostPort', app('web', { replicas: 2, container: { ports: [{ containerPort: 80, hostPort: 80 }] } })],
  ['topologySpreadConstraints', app('web', { replicas: 2, pod: { topologySpreadConstraints: [SPREAD] } })],
  ['nodeSelector', app('web', { pod: ON_FIRST })],
  ['nodeAffinity', app('web', { pod: { affinity: { nodeAffinity: { [REQUIRED]: FIRST_NODE } } } })],
  [
    'podAffinity',
    app('cache', { pod: ON_FIRST }) +
      app('web', { pod: { affinity: { podAffinity: { [REQUIRED]: [among('cache')] } } } }),
  ],
])('after a drain, the diagnosis blames the %s for a pod without a node', (field, text) => {
  const cluster = booted.fork();
  cluster.apply(text);
  cluster.advance(20_000);
  cluster.run('kubectl drain kind-worker --ignore-daemonsets');
  cluster.advance(5_000);
  const pods = cluster.list('Pod', 'default') as Pod[];
  const unplaced = pods.filter(({ metadata, spec }) => metadata.labels?.app === 'web' && !spec.nodeName);
  expect(unplaced.map((pod) => whyUnplaced(cluster, pod))).toEqual([{ fate: 'rules', field }]);
});
