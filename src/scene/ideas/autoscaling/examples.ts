import type { Act } from '../../../model/act.ts';
import metricsServer from '../../../model/metrics-server.yaml?raw';
import type { Example } from '../../scene.ts';
import { apply, describedImages, service, UNTIL_READY, workload } from '../kit/examples.ts';
import { TEXT } from './text.ts';

const IMAGES = describedImages({ image: 'shop:1', ports: [8080], answerCpuMs: 44 });

const METRICS_SERVER: Act = { act: 'apply', text: metricsServer };

const scaler = (spec: object): object => ({
  ...{ apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name: 'shop' } },
  spec: {
    ...{ scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'shop' }, minReplicas: 1, maxReplicas: 10 },
    metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } }],
    ...spec,
  },
});

const asking = (perSecond: number): Act => ({
  act: 'ask',
  users: { to: 'Service/default/shop', from: 'kind-worker', perSecond },
});

function example(name: keyof typeof TEXT.examples, spec: object, requests: object, ...then: Example['steps']): Example {
  const shop = workload('shop', { replicas: 2, image: 'shop:1', container: { resources: { requests } } });
  const start = [METRICS_SERVER, apply(IMAGES, shop, service('shop')), UNTIL_READY, asking(4), { waitMs: 50_000 }];
  return {
    ...{ name, title: TEXT.examples[name], choices: { ratePerUser: '2' } },
    steps: [...start, apply(scaler(spec)), { waitMs: 65_000 }, ...then],
  };
}

const REQUESTS = { cpu: '200m' };

export const EXAMPLES: readonly Example[] = [
  example('rush', { behavior: { scaleDown: { stabilizationWindowSeconds: 60 } } }, REQUESTS),
  example('calm', {}, REQUESTS, asking(12), { waitMs: 75_000 }, asking(2), { waitMs: 150_000 }),
  example('most', { maxReplicas: 3 }, REQUESTS, asking(12), { waitMs: 75_000 }),
  example('unknown', {}, {}),
];
