/** The app of the first course, and the program that runs people's own controllers. These images exist only in Orrery; docs/engineers/images.md describes them. */
import { OPERATOR_IMAGE } from '../../../model/operators.ts';
import type { Image, Row } from './image.ts';

const SERVER: Row = {
  sizeMB: 15,
  system: 'alpine',
  tools: ['curl'],
  ports: [8080],
  portVariable: 'PORT',
  memoryMiB: 40,
};
const HEALTHY = { path: '/healthz', body: 'ok\n' };

const SHOP_ROUTES = [
  HEALTHY,
  { path: '/stock', calls: 'http://{env.STOCK_HOST|stock}', body: '{response}' },
  { body: '{env.GREETING|Welcome to the shop} (version {tag}, pod {hostname})\n', log: '{time} {method} {path}' },
];

export const COURSE_IMAGES: Readonly<Record<string, Row>> = {
  'orrery/shop': {
    ...SERVER,
    versions: '1.1 2.1 3.0',
    cmd: ['shop'],
    routes: SHOP_ROUTES,
    logs: ['{time} shop {tag} is listening on port {env.PORT|8080}'],
  },
  'orrery/stock': {
    ...SERVER,
    versions: '1.0',
    cmd: ['stock'],
    routes: [HEALTHY, { body: '12 teapots in stock (namespace {namespace})\n' }],
    logs: ['{time} stock {tag} is listening on port {env.PORT|8080}'],
  },
  [OPERATOR_IMAGE]: {
    sizeMB: 9,
    system: 'busybox',
    memoryMiB: 24,
    user: '65532',
    versions: '1.0',
    entrypoint: ['controller'],
    component: 'operator',
  },
};

/** These images have no other tags. */
export const COURSE_TAGS: ReadonlyMap<string, readonly string[]> = new Map([
  ['orrery/shop', ['1.0', '1.1', '2.0', '2.1', '3.0']],
  ['orrery/stock', ['1.0']],
  [OPERATOR_IMAGE, ['1.0']],
]);

/** The shop's later versions each have a flaw that a lesson is about. */
export const SHOP_VERSIONS: ReadonlyMap<string, Partial<Image>> = new Map([
  ['2.0', { startMs: 15_000, logs: ['{time} shop 2.0 is loading its catalogue, which takes 15 seconds'] }],
  ['2.1', { routes: [{ afterMs: 60_000, status: 500, body: 'out of database connections\n' }, ...SHOP_ROUTES] }],
  [
    '3.0',
    {
      ports: [],
      exitAfterMs: 300,
      exitCode: 1,
      logs: ['{time} shop 3.0 cannot start: table "baskets" does not exist'],
    },
  ],
]);
