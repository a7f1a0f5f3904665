import metricsServer from '../../../../model/install-files/metrics-server.yaml?raw';
import type { Act } from '../../../../model/protocol/act.ts';
import type { Example } from '../../../kit/scene.ts';
import { apply, describedImages, service, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

/** A pod is at its target with five requests a second, and at its limit with ten. */
const IMAGES = describedImages({ image: 'shop:1', ports: [8080], answerCpuMs: 19, queueLimit: 20 });

export const METRICS_SERVER: Act = { act: 'apply', text: metricsServer };

export const scaler = (spec: object): object => ({
  apiVersion: 'autoscaling/v2',
  kind: 'HorizontalPodAutoscaler',
  metadata: { name: 'shop' },
  spec: {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'shop' },
    minReplicas: 1,
    maxReplicas: 8,
    metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } }],
    ...spec,
  },
});

const asking = (perSecond: number): Act => ({
  act: 'ask',
  users: { to: 'Service/default/shop', from: 'kind-worker', perSecond },
});

function example(
  name: keyof typeof TEXT.examples,
  spec: object,
  resources: object,
  ...then: Example['steps']
): Example {
  const shop = workload('shop', { replicas: 2, image: 'shop:1', container: { resources } });
  const start = [METRICS_SERVER, apply(IMAGES, shop, service('shop')), UNTIL_READY, asking(10), { waitMs: 50_000 }];
  return {
    name,
    title: TEXT.examples[name],
    choices: { ratePerUser: '5' },
    steps: [...start, apply(scaler(spec)), { waitMs: then.length > 0 ? 60_000 : 182_000 }, ...then],
  };
}

const LIMITS = { limits: { cpu: '200m' } };

export const EXAMPLES: readonly Example[] = [
  example('rush', { behavior: { scaleDown: { stabilizationWindowSeconds: 60 } } }, LIMITS),
  example('calm', {}, LIMITS, asking(20), { waitMs: 90_000 }, asking(5), { waitMs: 150_000 }),
  example('most', { maxReplicas: 3 }, LIMITS, asking(35), { waitMs: 75_000 }),
  example('unknown', {}, {}),
];
