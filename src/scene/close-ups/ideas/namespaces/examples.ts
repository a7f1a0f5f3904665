import type { Example } from '../../../kit/scene.ts';
import { apply, clientPod, service, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

const SPACES = ['dev', 'prod'].map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }));
const app = (name: string, namespace: string, replicas = 1): object[] => [
  workload(name, { namespace, replicas, image: `orrery/${name}:1.0` }),
  service(name, {}, namespace),
];
const QUOTA = {
  apiVersion: 'v1',
  kind: 'ResourceQuota',
  metadata: { name: 'pods', namespace: 'dev' },
  spec: { hard: { pods: '3' } },
};

/** A pod needs the service account that a new namespace gets a moment later. */
const creating = (...objects: readonly object[]): Example['steps'] => [
  apply(...SPACES),
  { waitMs: 1_000 },
  apply(...objects),
  UNTIL_READY,
];

const calling = (name: string, ...more: readonly object[]): Example['steps'] => [
  ...creating(...app('shop', 'dev'), ...app('shop', 'prod'), ...more, clientPod('client', 'dev')),
  { act: 'ask', users: { from: 'Pod/dev/client', to: `http://${name}`, perSecond: 1.5 } },
  { waitMs: 2_000 },
];

export const EXAMPLES: readonly Example[] = [
  { name: 'twins', title: TEXT.examples.twins, steps: calling('shop', ...app('stock', 'prod')) },
  { name: 'unknown', title: TEXT.examples.unknown, steps: calling('stock', ...app('stock', 'prod')) },
  { name: 'search', title: TEXT.examples.search, steps: calling('shop.prod'), choices: { search: 'shown' } },
  {
    name: 'quota',
    title: TEXT.examples.quota,
    steps: creating(QUOTA, ...app('shop', 'dev', 3), ...app('shop', 'prod', 4)),
  },
];
