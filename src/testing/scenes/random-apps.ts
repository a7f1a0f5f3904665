/** Apps of several tiers, with the kinds of workloads, Services and other objects that people use. */
import fc from 'fast-check';

export interface Tier {
  readonly name: string;
  readonly kind?: 'Deployment' | 'StatefulSet' | 'DaemonSet' | 'Job' | 'CronJob' | 'Pod';
  readonly replicas?: number;
  readonly service?: 'ClusterIP' | 'NodePort' | 'LoadBalancer' | 'headless' | 'none';
  readonly extra?: keyof typeof EXTRAS;
}

const object = (apiVersion: string, kind: string, name: string, spec: object) => ({
  apiVersion,
  kind,
  metadata: { name },
  spec,
});

const service = (name: string, app: string, spec: object = {}) =>
  object('v1', 'Service', name, { selector: { app }, ports: [{ port: 80 }], ...spec });

export const denyAll = (name: string, matchLabels: object) =>
  object('networking.k8s.io/v1', 'NetworkPolicy', `isolate-${name}`, { podSelector: { matchLabels } });

const EXTRAS = {
  secondService: (app: string) => service(`${app}-admin`, app),
  wrongSelector: (app: string) => service(`${app}-old`, 'nothing'),
  externalName: (app: string) =>
    object('v1', 'Service', `${app}-mail`, { type: 'ExternalName', externalName: 'mail.example.com' }),
  canary: (app: string) => workloadOf({ name: `${app}-canary`, replicas: 1 }, undefined, app),
  budget: (app: string) =>
    object('policy/v1', 'PodDisruptionBudget', app, { minAvailable: 1, selector: { matchLabels: { app } } }),
  autoscaler: (name: string) =>
    object('autoscaling/v2', 'HorizontalPodAutoscaler', name, {
      maxReplicas: 30,
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name },
    }),
  quota: (name: string) => object('v1', 'ResourceQuota', name, { hard: { secrets: '5' } }),
  ingress: (name: string) =>
    object('networking.k8s.io/v1', 'Ingress', name, { defaultBackend: { service: { name, port: { number: 80 } } } }),
};

function workloadOf({ name, kind = 'Deployment', replicas = 2 }: Tier, calls?: string, app = name) {
  const labels = { app, workload: name };
  const container = {
    name: 'main',
    image: 'nginx:1.27',
    env: calls === undefined ? [] : [{ name: 'NEXT_URL', value: `http://${calls}:80` }],
    resources: { requests: { cpu: '250m', memory: '256Mi' } },
    volumeMounts: kind === 'StatefulSet' ? [{ name: 'data', mountPath: '/data' }] : [],
  };
  const template = { metadata: { labels }, spec: { containers: [container] } };
  if (kind === 'Pod') return { ...object('v1', kind, name, template.spec), metadata: { name, labels } };
  const task = { name: 'main', image: 'busybox:1.36', command: ['sleep', '8'] };
  const job = { completions: 3, template: { spec: { restartPolicy: 'Never', containers: [task] } } };
  if (kind === 'Job') return object('batch/v1', kind, name, job);
  if (kind === 'CronJob') return object('batch/v1', kind, name, { schedule: '* * * * *', jobTemplate: { spec: job } });
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return object('apps/v1', kind, name, {
    selector: { matchLabels: labels },
    template,
    ...(kind !== 'DaemonSet' && { replicas }),
    ...(kind === 'StatefulSet' && { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }] }),
  });
}

const isServed = ({ kind = 'Deployment', service: type }: Tier): boolean => type !== 'none' && !kind.endsWith('Job');

/** Each tier calls the next one that has a Service. */
export function appManifest(tiers: readonly Tier[]): string {
  const items = tiers.flatMap((tier, i) => {
    const { name, service: type = 'ClusterIP', extra } = tier;
    return [
      workloadOf(tier, tiers.slice(i + 1).find(isServed)?.name),
      ...(isServed(tier) ? [service(name, name, type === 'headless' ? { clusterIP: 'None' } : { type })] : []),
      ...(extra === undefined ? [] : [EXTRAS[extra](name)]),
    ];
  });
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
}

export const THREE_TIERS: readonly Tier[] = [
  { name: 'tickets', replicas: 3, service: 'NodePort' },
  { name: 'seats', replicas: 2 },
  { name: 'ledger', kind: 'StatefulSet', replicas: 1 },
];

const NAMES = 'portal orders ledger search x gateway thumbnails a-rather-long-name-from-a-helm-chart'.split(' ');

const anyTier: fc.Arbitrary<Tier> = fc.record({
  name: fc.constantFrom(...NAMES),
  kind: fc.oneof(
    fc.constant('Deployment' as const),
    fc.constantFrom('Deployment', 'StatefulSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob', 'Pod'),
  ),
  replicas: fc.constantFrom(1, 2, 2, 3, 3, 5, 14),
  service: fc.constantFrom('ClusterIP', 'ClusterIP', 'ClusterIP', 'NodePort', 'LoadBalancer', 'headless', 'none'),
  extra: fc.option(fc.constantFrom(...(Object.keys(EXTRAS) as (keyof typeof EXTRAS)[])), { nil: undefined, freq: 2 }),
});

export const anyTiers: fc.Arbitrary<Tier[]> = fc.uniqueArray(anyTier, {
  minLength: 1,
  maxLength: 5,
  selector: ({ name }) => name,
});
