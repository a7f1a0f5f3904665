import type { Example } from '../../../kit/scene.ts';
import { apply, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

const volumeMounts = [{ name: 'shared', mountPath: '/shared' }];
const script = (name: string, lines: string, more: object = {}): object => ({
  name,
  image: 'busybox:1.37',
  command: ['sh', '-c', lines],
  volumeMounts,
  ...more,
});

const LOGS = script('logs', 'sleep 2; touch /tmp/started; sleep infinity', {
  restartPolicy: 'Always',
  startupProbe: { exec: { command: ['test', '-f', '/tmp/started'] }, periodSeconds: 1, failureThreshold: 30 },
});

const shopAfter = (setUp: string): object =>
  workload('shop', {
    container: { volumeMounts },
    pod: {
      initContainers: [script('setup', setUp), LOGS],
      volumes: [{ name: 'shared', emptyDir: {} }],
      terminationGracePeriodSeconds: 2,
    },
  });

const shopOf = (...containers: readonly object[]): object => workload('shop', { pod: { containers } });
const image = 'orrery/shop:1.0';

const WORKLOADS: Readonly<Record<keyof typeof TEXT.examples, object>> = {
  together: workload('shop', {
    pod: {
      containers: [
        { name: 'shop', image, ports: [{ containerPort: 8080 }], volumeMounts },
        script('helper', 'sleep infinity'),
      ],
      volumes: [{ name: 'shared', emptyDir: {} }],
      terminationGracePeriodSeconds: 2,
    },
  }),
  order: shopAfter('sleep 3; echo "mug,10" > /shared/prices.csv'),
  init: shopAfter('echo "cannot download the price list"; exit 1'),
  start: shopOf(
    { name: 'mail', image, envFrom: [{ secretRef: { name: 'mail-password' } }] },
    { name: 'shop', image: 'orrery/shop:9.9' },
    { name: 'report', image: 'busybox:1.37', command: ['/bin/reprot'] },
  ),
  crash: shopOf(
    { name: 'shop', image: 'orrery/shop:3.0' },
    { name: 'stock', image: 'orrery/stock:1.0', resources: { limits: { memory: '16Mi' } } },
  ),
  volume: workload('shop', {
    container: { volumeMounts },
    pod: { volumes: [{ name: 'shared', configMap: { name: 'prices' } }] },
  }),
};

export const EXAMPLES: readonly Example[] = Object.entries(WORKLOADS).map(([name, object]) => ({
  name,
  title: TEXT.examples[name as keyof typeof WORKLOADS],
  cluster: { workers: 1 },
  steps: [apply(object), UNTIL_READY],
}));
