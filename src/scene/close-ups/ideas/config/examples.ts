import type { Example } from '../../../kit/scene.ts';
import { apply, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

const prices = (data: object): object => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'prices' }, data });

const PRICE = { name: 'PRICE', valueFrom: { configMapKeyRef: { name: 'prices', key: 'price' } } };
const FOLDER = { name: 'settings', mountPath: '/etc/shop' };

const shop = (container: object, volume: object = { configMap: { name: 'prices' } }): object =>
  workload('shop', { container, pod: { volumes: [{ name: 'settings', ...volume }] } });

const OBJECTS: Readonly<Record<keyof typeof TEXT.examples, readonly object[]>> = {
  price: [prices({ price: '10' }), shop({ env: [PRICE], volumeMounts: [FOLDER] })],
  subPath: [
    prices({ price: '10' }),
    shop({ volumeMounts: [FOLDER, { name: 'settings', mountPath: '/etc/price', subPath: 'price' }] }),
  ],
  missing: [prices({ currency: 'EUR' }), workload('shop', { container: { env: [PRICE] } })],
  secret: [
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'database' }, stringData: { password: 'teapot42' } },
    shop(
      {
        env: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'database', key: 'password' } } }],
        volumeMounts: [FOLDER],
      },
      { secret: { secretName: 'database' } },
    ),
  ],
};

export const EXAMPLES: readonly Example[] = Object.entries(OBJECTS).map(([name, objects]) => ({
  name,
  title: TEXT.examples[name as keyof typeof OBJECTS],
  cluster: { workers: 1 },
  steps: [apply(...objects), UNTIL_READY],
}));
