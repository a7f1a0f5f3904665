import type { Act } from '../../../../model/protocol/act.ts';
import type { UsersSpec } from '../../../../model/views/users.ts';
import type { Example } from '../../../kit/scene.ts';
import { scale } from '../../../kit/sheet/acts.ts';
import { apply, describedImages, service, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

const asking = (perSecond: number, more: Partial<UsersSpec> = {}): Act => ({
  act: 'ask',
  users: { to: 'Service/default/shop', from: 'kind-worker', perSecond, ...more },
});

interface Setup {
  readonly image?: object;
  readonly container?: object;
  readonly users?: Partial<UsersSpec>;
  readonly replicas?: number;
  readonly later?: Example['steps'];
}

const LIMITS = { cpu: '1', memory: '128Mi' };

/** Each pod can answer ten requests a second. The chart is full when the example opens. */
function example(
  name: keyof typeof TEXT.examples,
  { image, container, users, replicas = 3, later = [] }: Setup,
): Example {
  const images = describedImages({ image: 'shop:1', ports: [8080], answerCpuMs: 100, startMs: 6_000, ...image });
  const readinessProbe = { tcpSocket: { port: 8080 }, periodSeconds: 1, failureThreshold: 1 };
  const own = { resources: { limits: LIMITS }, readinessProbe, ...container };
  const shop = workload('shop', {
    replicas,
    image: 'shop:1',
    container: own,
    pod: { terminationGracePeriodSeconds: 2 },
  });
  return {
    name,
    title: TEXT.examples[name],
    choices: { ratePerUser: '6' },
    steps: [apply(images, shop, service('shop')), { waitMs: 20_000 }, asking(12, users), { waitMs: 62_000 }, ...later],
  };
}

const livenessProbe = { httpGet: { port: 8080 }, initialDelaySeconds: 8, periodSeconds: 3, timeoutSeconds: 2 };
const POOL = { keepAlive: true, connections: 16, patienceMs: 30_000 };

export const EXAMPLES: readonly Example[] = [
  example('probe', { container: { livenessProbe } }),
  example('queue', { image: { queueLimit: 30 } }),
  example('retries', { users: { patienceMs: 2_000, retries: 2 } }),
  example('memory', { image: { requestMemoryKiB: 2048 } }),
  example('kept', { users: POOL, replicas: 2, later: [scale('Deployment/default/shop', 4), { waitMs: 12_000 }] }),
];
