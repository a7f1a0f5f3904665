import type { Example } from '../../../kit/scene.ts';
import { typed } from '../../../kit/sheet/acts.ts';
import { apply, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

export const budgetFor = (name: string, minAvailable: number, matchLabels: object, namespace = 'default'): object => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name, namespace },
  spec: { minAvailable, selector: { matchLabels } },
});

const readinessProbe = { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 1 };
const SHOP = workload('shop', { replicas: 3, image: 'orrery/shop:2.0', container: { readinessProbe } });
const keeping = (count: number): object => budgetFor('shop', count, { app: 'shop' });
const second = (unschedulable: boolean) => ({ act: 'cordon', node: 'kind-worker2', unschedulable }) as const;

/** All of the shop's pods begin on the first worker. */
const example = (name: keyof typeof TEXT.examples, more: readonly object[], then: Example['steps'] = []): Example => ({
  name,
  title: TEXT.examples[name],
  cluster: { workers: 2 },
  steps: [second(true), apply(SHOP, ...more), { waitMs: 40_000 }, second(false), { waitMs: 1_000 }, ...then],
});

export const EXAMPLES: readonly Example[] = [
  example('budget', [keeping(2)]),
  example('noBudget', []),
  example('blocked', [keeping(3)], [typed('kubectl drain kind-worker --ignore-daemonsets'), { waitMs: 20_000 }]),
  example('daemon', [keeping(2), workload('log-agent', { kind: 'DaemonSet', image: 'orrery/stock:1.0' })]),
];
