import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { callingApps, objectsAlone, serverWithWorkers } from '../../../testing/scenes/calling-apps.ts';
import { manifestsOf, watch } from '../../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../../testing/scenes/flaws.ts';
import { BAD } from '../../kit/colours.ts';
import type { Focus } from '../../kit/focus.ts';
import type { Scene } from '../../kit/scene.ts';
import { appsView } from './index.ts';

const STAGE = { width: 1440, height: 728 };
const said = ({ boxes }: Scene, id: string): string => textOf(boxes.filter((box) => box.id === id));

it('twenty workloads fit the stage with whole names, and their prefix is said once', () => {
  const calls = Array.from({ length: 20 }, (_, i) => (i < 9 ? [2 * i + 1, 2 * i + 2] : []));
  const objects = JSON.stringify(callingApps(calls)).replace(/app-(\d+)/g, 'my-release-order$1-service');
  const scene = appsView(objectsAlone(JSON.parse(objects)), {}, STAGE);
  expect(flawsOf(scene)).toEqual([]);
  expect(scene).toMatchObject(STAGE);
  expect(textOf(scene.boxes).match(/my-release-(?!order0)/g)).toHaveLength(1);
  for (const i of calls.keys())
    expect(said(scene, `Deployment/team-0/my-release-order${i}-service`)).toMatch(new RegExp(`^order${i}-service`));
});

it.each([STAGE, { width: 390, height: 700 }])(
  'workers that make the same calls share one line at $width px',
  (size) => {
    const scene = appsView(objectsAlone(serverWithWorkers(9)), {}, size);
    expect(flawsOf(scene)).toEqual([]);
    expect(scene.boxes.filter(({ id }) => id.startsWith('Deployment/team-0/'))).toHaveLength(10);
    expect(scene.wires.filter(({ id }) => id.startsWith('call/'))).toMatchObject([
      { from: 'group/Deployment/team-0/app-1' },
    ]);
  },
);

it('many workers are one stack, which opens when it is clicked or one of them is selected', () => {
  const state = objectsAlone(serverWithWorkers(30));
  const id = 'twins/Deployment/team-0/app-1';
  const cardsIn = (focus: Focus): number => {
    const scene = appsView(state, focus, STAGE);
    expect(flawsOf(scene)).toEqual([]);
    return scene.boxes.filter((box) => box.id.startsWith('Deployment/team-0/')).length;
  };
  expect(said(appsView(state, {}, STAGE), id)).toMatch(/^30 workloads app-1/);
  expect(cardsIn({})).toBe(1);
  expect(cardsIn({ choices: { [`open/${id}`]: 'yes' } })).toBe(31);
  expect(cardsIn({ selection: { type: 'object', key: 'Deployment/team-0/app-7' } })).toBe(31);
});

it('Ingresses of one host are one stack, with a line to each of their Services', () => {
  const routes = [0, 1, 1, 2].map((to, i) => {
    const paths = [{ path: `/${i}`, backend: { service: { name: `app-${to}`, port: { number: 80 } } } }];
    return {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { name: `in-${i}`, namespace: 'team-0' },
      spec: { rules: [{ host: 'shop.test', http: { paths } }] },
      status: { loadBalancer: { ingress: [{ ip: '10.0.0.1' }] } },
    };
  });
  const state = objectsAlone([...callingApps(Array(6).fill([])), ...routes]);
  const scenes = ['no', 'yes'].map((is) => appsView(state, { choices: { 'open/routes/team-0/shop.test': is } }, STAGE));
  expect(scenes.flatMap(flawsOf)).toEqual([]);
  expect(textOf(scenes[0]?.boxes ?? [])).toContain('Ingress ×4 shop.test');
  expect(scenes.map(({ wires }) => wires.filter(({ id }) => id.startsWith('entrance/Ingress')).length)).toEqual([3, 4]);
});

it('in a circle of calls, the workload with the most callers stands above its helper', () => {
  const { boxes } = appsView(objectsAlone(callingApps([[1, 2, 3], [2], [1, 4], [2], [], []])), {}, STAGE);
  const [helper, main] = [1, 2].map((i) => boxes.find(({ id }) => id === `Deployment/team-0/app-${i}`)?.y ?? 0);
  expect(main).toBeLessThan(helper ?? 0);
});

it('an app without known calls says how to add them', () =>
  expect(textOf(appsView(objectsAlone(callingApps(Array(6).fill([]))), {}, STAGE).boxes)).toMatch(
    /found no calls.*kube-orrery\/calls/,
  ));

it('a dead callee turns its arrow red, and the Users card shows those who fare worst', () => {
  const { cluster, state } = watch(createCluster({ seed: 1, workers: 1 }));
  for (const name of ['web', 'db', 'a', 'b', 'c', 'd'])
    cluster.run(`kubectl create deployment ${name} --image=nginx --replicas=${name.length > 1 ? 1 : 0}`);
  for (const name of ['web', 'db']) cluster.run(`kubectl expose deployment ${name} --port=80 --type=NodePort`);
  cluster.run('kubectl annotate deployment web kube-orrery/calls=db');
  cluster.run('kubectl create service clusterip leader --tcp=80');
  cluster.run('kubectl set selector service leader app=db,role=master');
  cluster.advance(15_000);
  // The users of web do without db, so that the two groups fare differently.
  for (const name of ['web', 'db']) cluster.ask({ name, to: `Service/default/${name}`, followsCalls: false });
  cluster.advance(3_000);
  const draw = (): Scene => appsView(state, {}, STAGE);
  const colour = () => draw().wires.find(({ id }) => id.startsWith('call/'))?.colour;
  expect(colour()).not.toBe(BAD);
  expect(said(draw(), 'problem/Service/default/leader')).toContain('the pods have no label role');
  cluster.run('kubectl scale deployment db --replicas=0');
  cluster.advance(15_000);
  expect(colour()).toBe(BAD);
  expect(said(draw(), 'users')).toMatch(/ 0% answered/);
  expect(said(draw(), 'users/flow/db')).toBe('db 0%');
  expect(said(draw(), 'users/flow/web')).toBe('web 100%');
  expect(flawsOf(draw())).toEqual([]);
});

it('an outside database has one card, with a line from each caller', () => {
  const objects = JSON.stringify(callingApps([[1, 2], [], [], [0], [0], [0]])).replaceAll(
    '"env":[]',
    '"env":[{"name":"DB_HOST","value":"pg.acme.com"}]',
  );
  const scene = appsView(objectsAlone(JSON.parse(objects)), {}, STAGE);
  expect(flawsOf(scene)).toEqual([]);
  expect(textOf(scene.boxes).match(/pg\.acme/g)).toHaveLength(1);
  expect(scene.wires.filter(({ to }) => to === 'outside//pg.acme.com')).toHaveLength(2);
});

it.each([
  [15, STAGE],
  [14, { width: 390, height: 700 }],
])('type keeps %i px, however high the app is', (least, size) => {
  const state = objectsAlone(callingApps(Array.from({ length: 14 }, (_, i) => [i + 1])));
  const { boxes, zoom = 1 } = appsView(state, { isLive: true, hasControls: true }, size);
  const sizes = boxes.flatMap(({ marks }) => marks.flatMap((mark) => (mark.type === 'text' ? mark.size : [])));
  expect(zoom * Math.min(...sizes)).toBeCloseTo(least);
});

it('a redraw gives the same scene', () => {
  const state = objectsAlone(callingApps([[1], [2], [3], [4], [5], [6], []]));
  const draw = (): Scene => appsView(state, { isLive: true }, { width: 1280, height: 564 });
  expect(draw()).toEqual(draw());
});

it.each([
  ['a deep app', callingApps([[1], [2], [3], [4, 5], [], []])],
  ['seven namespaces', callingApps(Array(7).fill([]), { namespaces: 7 })],
])('%s fits the stage of a small laptop without zooming out', (_, objects) => {
  const size = { width: 1016, height: 560 };
  const scene = appsView(objectsAlone(objects), { isLive: true }, size);
  expect(flawsOf(scene)).toEqual([]);
  expect({ zoom: 1, ...scene }).toMatchObject({ ...size, zoom: 1 });
  expect(scene.boxes.map(({ id }) => id)).toContain('users');
});

it.each([2, 8])('beside %i workloads, monitors and dashboards are one line', (count) => {
  const metadata = { name: 'watch', namespace: 'team-0', labels: { grafana_dashboard: '1' } };
  const monitors = [
    { apiVersion: 'monitoring.coreos.com/v1', kind: 'ServiceMonitor', metadata },
    { apiVersion: 'v1', kind: 'ConfigMap', metadata },
  ];
  const scene = appsView(objectsAlone([...callingApps(Array(count).fill([])), ...monitors]), {}, STAGE);
  expect(flawsOf(scene)).toEqual([]);
  expect(scene.boxes.filter(({ id }) => id.endsWith('/watch'))).toEqual([]);
  expect(said(scene, 'legend')).toContain('Nothing acts on the 2 monitoring objects here');
});

it('an open card says the same in a small app and in a larger one', () => {
  const id = 'Deployment/team-0/app-1';
  const [small, large] = [2, 6].map((count) =>
    said(appsView(objectsAlone(callingApps(Array(count).fill([]))), { choices: { [`open/${id}`]: 'yes' } }, STAGE), id),
  );
  expect(small).toContain('no resource requests');
  expect(large).toBe(small);
});

it('a database without a host and a shared claim are drawn as such', () => {
  const objects = JSON.stringify(callingApps([[1, 2], [], [], [0], [0], [0]]))
    .replaceAll('"env":[]', '"env":[{"name":"DB_URL","value":"postgresql://:5432/shop"}]')
    .replaceAll(
      '"containers":',
      '"volumes":[{"name":"a","persistentVolumeClaim":{"claimName":"media"}}],"containers":',
    );
  const scene = appsView(objectsAlone(JSON.parse(objects)), {}, STAGE);
  expect(said(scene, 'unset/postgresql')).toContain('provided separately');
  expect(said(scene, 'Deployment/team-0/app-0')).toContain('PVC shared');
});

it('the Users card says whom they would call', () => {
  const objects = JSON.stringify(callingApps([[1], [2], [3], [4], [5], [6], []]));
  const state = objectsAlone(JSON.parse(objects.replaceAll('app-0', 'my-release-of-the-shop-public-gateway')));
  expect(appsView(state, {}, STAGE).boxes.find(({ id }) => id === 'users')?.tooltip).toContain(
    'my-release-of-the-shop-public-gateway',
  );
});

it('namespaces that call each other share the width, and one legend explains their lines', () => {
  // Each namespace has its longest row at another level.
  const calls = [[1], [2, 4, 7, 10], [5, 8, 11], [], [], [12], [], [], [], [], [], [13], [], []];
  const size = { width: 1200, height: 828 };
  const scene = appsView(objectsAlone(callingApps(calls, { namespaces: 3 })), {}, size);
  expect(flawsOf(scene)).toEqual([]);
  expect(scene).toMatchObject(size);
  expect(said(scene, 'legend')).toMatch(/call.*failing or blocked/);
});

it('four namespaces in a chain fit a small laptop', () => {
  const state = objectsAlone(callingApps([[1], [2], [3], [], [1], [1]], { namespaces: 4 }));
  const scene = appsView(state, { isLive: true }, { width: 1016, height: 560 });
  expect(flawsOf(scene)).toEqual([]);
  expect({ zoom: 1, ...scene }).toMatchObject({ height: 560, zoom: 1 });
});

it('an assumed ingress controller without routes is not the entrance', () => {
  const image = 'registry.k8s.io/ingress-nginx/controller:v1.12.1';
  const proxy = manifestsOf({ name: 'proxy', namespace: 'ingress-nginx', image, replicas: 1, service: 'LoadBalancer' });
  const assumed = (proxy as KubernetesObject[]).map((one) => ({
    ...one,
    metadata: { ...one.metadata, annotations: { 'kube-orrery/assumed': 'true' } },
  }));
  const scene = appsView(objectsAlone([...callingApps([[1], [2], [], [], [], []]), ...assumed]), {}, STAGE);
  expect(scene.wires.filter(({ from }) => from === 'users').map(({ to }) => to)).toEqual([
    expect.stringContaining('team-0/app-0'),
  ]);
});

it('the namespace of an add-on is folded for its images, and not for its name', () => {
  const isDrawn = (namespace: string, image: string): boolean => {
    const other = manifestsOf({ name: 'other', namespace, image, replicas: 1, service: 'none' }) as KubernetesObject[];
    const { boxes } = appsView(objectsAlone([...callingApps([[1], []]), ...other]), {}, STAGE);
    return boxes.some(({ id }) => id === `Deployment/${namespace}/other`);
  };
  expect(isDrawn('metallb-system', 'nginx:1.27')).toBe(true);
  expect(isDrawn('edge', 'quay.io/metallb/controller:v0.15.2')).toBe(false);
});
