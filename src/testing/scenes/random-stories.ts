/** Small clusters with a few apps, and one thing that is done to them. */
import fc from 'fast-check';
import type { SimulatedCluster } from '../../engine/index.ts';
import { perform } from '../../engine/inputs/acts/acts.ts';
import { drain, type StoryToTell } from '../../engine/testing/stories.ts';
import type { Act } from '../../model/protocol/act.ts';
import { ANY_NODE } from '../../model/views/users.ts';

/** What a container has besides its name, by how it behaves. */
const CONTAINERS = {
  works: { image: 'nginx:1.27' },
  slow: { image: 'nginx:1.27', readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 6 } },
  large: { image: 'nginx:1.27', resources: { requests: { cpu: '3' } } },
  calls: { image: 'nginx:1.27', env: [{ name: 'WEB_ADDR', value: 'web:80' }] },
  typo: { image: 'nginx:1.72' },
  secret: { image: 'nginx:1.27', envFrom: [{ secretRef: { name: 'password' } }] },
  crashes: { image: 'busybox:1.36', command: ['sh', '-c', 'exit 3'] },
};

export interface AppPlan {
  readonly kind: 'Deployment' | 'StatefulSet';
  readonly replicas: number;
  readonly behaves: keyof typeof CONTAINERS;
}

const NAMES = ['web', 'api', 'db'];

/** The apps are called web, api and db, and each has a Service. */
export function manifestOf(apps: readonly AppPlan[], ...more: readonly object[]): string {
  const objects = apps.flatMap(({ kind, replicas, behaves }, i) => {
    const metadata = { name: NAMES[i] };
    const labels = { app: NAMES[i] };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'main', ...CONTAINERS[behaves] }] } };
    return [
      { apiVersion: 'apps/v1', kind, metadata, spec: { replicas, selector: { matchLabels: labels }, template } },
      { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
    ];
  });
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...objects, ...more] });
}

export const UNKNOWN_KIND = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'one' } };

/** It lets api reach web, and nothing else. */
export const FORGETS_DNS = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'only-web' },
  spec: {
    podSelector: { matchLabels: { app: 'api' } },
    policyTypes: ['Egress'],
    egress: [{ to: [{ podSelector: { matchLabels: { app: 'web' } } }] }],
  },
};

export const USERS: Act = {
  act: 'ask',
  users: { to: 'Service/default/web', from: ANY_NODE, perSecond: 10, waits: true },
};

const ACTS = [
  'apply',
  'apply-refused',
  'policy',
  'scale',
  'update',
  'delete-pod',
  'drain',
  'power',
  'scheduler',
] as const;

export interface StoryPlan {
  readonly workers: number;
  readonly apps: readonly [AppPlan, ...AppPlan[]];
  readonly hasUsers: boolean;
  readonly does: (typeof ACTS)[number];
  /** What the first app becomes by `scale` and `update`. */
  readonly next: Omit<AppPlan, 'kind'>;
}

const anyReplicas = fc.constantFrom(3, 1, 2, 5);
const anyBehaviour = fc.constantFrom<AppPlan['behaves']>(
  'works',
  'works',
  'works',
  'slow',
  'large',
  'calls',
  'calls',
  'typo',
  'secret',
  'crashes',
);
const anyApp: fc.Arbitrary<AppPlan> = fc.record({
  kind: fc.constantFrom('Deployment', 'Deployment', 'Deployment', 'StatefulSet'),
  replicas: anyReplicas,
  behaves: anyBehaviour,
});

export const anyStory: fc.Arbitrary<StoryPlan> = fc.record({
  workers: fc.constantFrom(3, 2, 1),
  apps: fc
    .tuple(anyApp, fc.array(anyApp, { maxLength: 2 }))
    .map(([first, rest]): StoryPlan['apps'] => [first, ...rest]),
  hasUsers: fc.boolean(),
  does: fc.constantFrom(...ACTS),
  next: fc.record({ replicas: fc.constantFrom(0, 1, 4, 6), behaves: anyBehaviour }),
});

export function storyOf({ workers, apps, hasUsers, does, next }: StoryPlan): StoryToTell {
  const [first, ...rest] = apps;
  const apply = (text: string): Act => ({ act: 'apply', text });
  const act = (cluster: SimulatedCluster): void => {
    if (!does.startsWith('apply')) {
      perform(cluster, apply(manifestOf(apps)));
      cluster.advance(40_000);
    }
    if (hasUsers) {
      perform(cluster, USERS);
      cluster.advance(3_000);
    }
    if (does === 'drain') {
      drain(cluster, 'kind-worker');
      return;
    }
    const acts: Record<typeof does, Act> = {
      apply: apply(manifestOf(apps)),
      'apply-refused': apply(manifestOf(apps, UNKNOWN_KIND)),
      policy: apply(JSON.stringify(FORGETS_DNS)),
      scale: apply(manifestOf([{ ...first, replicas: next.replicas }, ...rest])),
      update: apply(manifestOf([{ ...first, behaves: next.behaves }, ...rest])),
      'delete-pod': {
        act: 'delete',
        ref: { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: firstPod(cluster) },
      },
      power: {
        act: 'inject',
        fault: { kind: 'node-power-off', target: workers > 1 ? 'kind-worker2' : 'kind-worker', forMs: 70_000 },
      },
      scheduler: { act: 'inject', fault: { kind: 'component-crash', target: 'kube-scheduler' } },
    };
    perform(cluster, acts[does]);
  };
  return { title: does, options: { workers }, act };
}

const firstPod = (cluster: SimulatedCluster): string => cluster.list('Pod', 'default')[0]?.metadata.name ?? '';
