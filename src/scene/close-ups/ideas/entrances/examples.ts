import type { UsersSpec } from '../../../../model/views/users.ts';
import type { Example } from '../../../kit/scene.ts';
import { apply, clientPod, service, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

const to = 'Service/default/shop';
const WORKERS = ['kind-worker', 'kind-worker2', 'kind-worker3'];
const INSIDE = { name: 'inside', from: 'Pod/default/client', to };
const byNode = (via: string): UsersSpec => ({ name: via, to, via, patienceMs: 1_000 });

const steps = (spec: object, ...users: readonly UsersSpec[]): Example['steps'] => [
  apply(workload('shop', { replicas: 2 }), service('shop', spec), clientPod()),
  UNTIL_READY,
  ...users.flatMap((one) => [{ act: 'ask', users: { ...one, perSecond: 0.4 } } as const, { waitMs: 800 }]),
];

export const EXAMPLES: readonly Example[] = [
  {
    name: 'types',
    title: TEXT.examples.types,
    cluster: { profile: 'cloud' },
    steps: steps({}, INSIDE, byNode('kind-worker'), { name: 'internet', to, via: 'cloud' }),
  },
  {
    name: 'pending',
    title: TEXT.examples.pending,
    steps: steps({ type: 'LoadBalancer' }, INSIDE, byNode('kind-worker')),
  },
  {
    name: 'local',
    title: TEXT.examples.local,
    cluster: { workers: 3 },
    steps: steps({ type: 'NodePort', externalTrafficPolicy: 'Local' }, ...WORKERS.map(byNode)),
  },
  {
    name: 'headless',
    title: TEXT.examples.headless,
    steps: steps({ clusterIP: 'None' }, { ...INSIDE, to: 'http://shop.default:8080' }, byNode('kind-worker')),
  },
];
