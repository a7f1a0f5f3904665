import type { Act } from '../../../model/act.ts';
import type { Example } from '../../scene.ts';
import { apply, describedImages, service, UNTIL_READY, workload } from '../kit/examples.ts';
import { METRICS_SERVER } from './metrics-server.ts';
import { TEXT } from './text.ts';

const IMAGES = describedImages({ image: 'shop:1', ports: [8080], answerCpuMs: 20 });

const scaler = (maxReplicas: number): object => ({
  ...{ apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name: 'shop' } },
  spec: {
    ...{ scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'shop' }, minReplicas: 1, maxReplicas },
    metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } }],
  },
});

const asking = (perSecond: number): Act => ({
  act: 'ask',
  users: { to: 'Service/default/shop', from: 'kind-worker', perSecond },
});

function example(name: keyof typeof TEXT.examples, most: number, requests: object, ...then: Example['steps']): Example {
  const shop = workload('shop', { replicas: 2, image: 'shop:1', container: { resources: { requests } } });
  const start = [apply(...METRICS_SERVER, IMAGES, shop, service('shop')), UNTIL_READY, asking(10), { waitMs: 30_000 }];
  return { name, title: TEXT.examples[name], steps: [...start, apply(scaler(most)), { waitMs: 60_000 }, ...then] };
}

const REQUESTS = { cpu: '280m' };

export const EXAMPLES: readonly Example[] = [
  example('rush', 6, REQUESTS, { waitMs: 60_000 }),
  example('calm', 6, REQUESTS, asking(40), { waitMs: 75_000 }, asking(5), { waitMs: 240_000 }),
  example('most', 3, REQUESTS, asking(35), { waitMs: 75_000 }),
  example('unknown', 6, {}),
];
