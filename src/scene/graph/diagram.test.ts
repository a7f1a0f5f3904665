// @module-tag slow

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { README_WIDTH } from '../../model/runs/sizes.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { callingApps, objectsAlone, serverWithWorkers } from '../../testing/scenes/calling-apps.ts';
import { watch } from '../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../testing/scenes/flaws.ts';
import { inset, type Rect } from '../kit/geometry.ts';
import type { Scene } from '../kit/scene.ts';
import { diagramView } from './diagram.ts';
import { appsView } from './live/index.ts';
import { portsOf } from './reading/ports.ts';
import { scheduleText } from './reading/schedule.ts';
import { joined } from './simplifying/fewer-arrows.ts';

const draw = (state: ClusterState): Scene => diagramView(state, {}, { width: README_WIDTH, height: 600 });

const overlap = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

it('any graph of calls has every workload in its own frame, whole names, and no line through a card', () => {
  const graph = fc.array(fc.array(fc.nat(13), { maxLength: 3 }), { minLength: 1, maxLength: 14 });
  const samples = fc.sample(fc.tuple(graph, fc.constantFrom(1, 3, 7), fc.boolean()), { seed: 1, numRuns: 20 });
  for (const [calls, namespaces, hasLongNames] of samples) {
    const objects = callingApps(calls, { namespaces, hasLongNames });
    const scene = draw(objectsAlone(objects));
    // Where lines leave a frame's title no room, it lies on top of them.
    expect(flawsOf(scene).filter((flaw) => !/through "(Namespace|team-\d)"/.test(flaw))).toEqual([]);
    const frames = scene.boxes.filter(({ id }) => id.startsWith('Namespace/'));
    const pieces = scene.wires.flatMap(({ points }) =>
      points.slice(1).map((b, i) => {
        const a = points[i] ?? b;
        return {
          x: Math.min(a.x, b.x),
          y: Math.min(a.y, b.y),
          width: Math.abs(a.x - b.x),
          height: Math.abs(a.y - b.y),
        };
      }),
    );
    for (const { name, namespace } of objects.flatMap(({ kind, metadata }) =>
      kind === 'Deployment' ? metadata : [],
    )) {
      const cards = scene.boxes.filter(({ id }) => id === `Deployment/${namespace}/${name}`);
      const card = cards[0] as Rect;
      expect(textOf(cards).replaceAll(' ', '')).toContain(name);
      expect(frames.filter((one) => overlap(one, card)).map(({ id }) => id)).toEqual([`Namespace//${namespace}`]);
      expect(pieces.filter((one) => overlap(one, inset(card, 1)))).toEqual([]);
    }
  }
});

const workload = (kind: string, name: string, pod: string, more = ''): string => `
{apiVersion: apps/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {${more} selector: {matchLabels: {app: ${name}}},
  template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, image: nginx, ${pod}}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: 80}]}}
---`;

it('an app is drawn alone, with its entrance, configuration, volumes and outside hosts, whatever its pods do', () => {
  const { cluster, state } = watch(createCluster({ seed: 1, workers: 1 }));
  const env = 'env: [{name: DB_HOST, value: db}, {name: PAY_URL, value: "https://api.stripe.com"}]';
  const claim = '{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}';
  const results = cluster.apply(`
${workload('Deployment', 'shop', `${env}, envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: keys}}]`, 'replicas: 3,')}
${workload('StatefulSet', 'db', '', `serviceName: db, volumeClaimTemplates: [${claim}],`)}
${workload('Deployment', 'search', '')}
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: main}, spec: {rules: [{host: shop.example.com,
  http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: check, annotations: {helm.sh/hook: test}}, spec: {containers: [{name: a, image: busybox}]}}`);
  expect(results.map(({ verb }) => verb)).not.toContain('failed');
  cluster.advance(1);
  const scene = draw(state);
  const said = (id: string): string => textOf(scene.boxes.filter((box) => box.id === id));
  expect(flawsOf(scene)).toEqual([]);
  expect(said('Deployment/default/shop')).toBe('Service :80 shop Deployment ×3 nginx settings keys');
  expect(said('StatefulSet/default/db')).toBe('Service :80 db StatefulSet nginx data 5Gi');
  expect(said('Ingress/default/main')).toBe('Ingress main shop.example.com');
  expect(scene.wires.map(({ from, to }) => `${from} ${to}`.replace(/\S*\//g, '')).sort()).toEqual([
    'main shop',
    'shop api.stripe.com',
    'shop db',
    'users main',
  ]);
  expect(textOf(scene.boxes)).not.toMatch(/etcd|kind-|coredns|check/);
  expect(scene.advice).toMatch(/No call to search was found\./);
  cluster.advance(20_000);
  expect(draw(state)).toEqual(scene);
});

it('an Ingress names its Service if the workload has another one', () => {
  const { cluster, state } = watch(createCluster({ seed: 1, workers: 1 }));
  cluster.apply(`${workload('Deployment', 'shop', '')}
{apiVersion: v1, kind: Service, metadata: {name: inner}, spec: {selector: {app: shop}, ports: [{port: 81}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: main}, spec: {rules: [{host: shop.example.com,
  http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: inner, port: {number: 81}}}}]}}]}}`);
  cluster.advance(1);
  expect(textOf(draw(state).boxes.filter(({ id }) => id === 'Ingress/default/main'))).toContain('→ inner');
});

it('a call back to a caller has a line of its own, which no other callee shares', () => {
  const { wires } = draw(objectsAlone(callingApps([[1, 2], [], [0]])));
  const [back, onward] = ['app-2', 'app-0'].map((name) =>
    wires.filter(({ from }) => from.endsWith(`t/team-0/${name}`)),
  );
  expect([back?.length, onward?.length]).toEqual([1, 2]);
  expect(wires.filter(({ start }) => start)).toEqual([]);
  expect(onward?.flatMap(({ points }) => points)).not.toContainEqual(back?.[0]?.points.at(-1));
});

it('workloads that share a list of all their addresses are not drawn as calling each other', () => {
  const data = Object.fromEntries([0, 1, 2, 3].map((i) => [`APP${i}_ADDR`, `app-${i}:80`]));
  const apps = JSON.stringify(callingApps([[], [], [], []], { isPublished: false })).replaceAll(
    '"env":[]',
    '"envFrom":[{"configMapRef":{"name":"all"}}]',
  );
  const list = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'all', namespace: 'team-0' }, data };
  const scene = draw(objectsAlone([...JSON.parse(apps), list]));
  expect(scene.wires.filter(({ from }) => from.startsWith('Deployment/'))).toEqual([]);
  expect(textOf(scene.boxes)).toContain('ConfigMap all gives several workloads');
});

it('workloads that all call the same stores meet in one point, and keep their other calls', () => {
  const apps = JSON.stringify(
    callingApps([[3, 4, 5, 1], [3, 4, 5], [3, 4, 5], [], [], []], { imageOf: (i) => (i < 3 ? 'nginx' : 'postgres') }),
  );
  const scene = draw(objectsAlone(JSON.parse(apps.replace(/app-([3-5])/g, 'db-$1'))));
  const calls = scene.wires.filter(({ id }) => id.startsWith('call/'));
  const short = (id: string): string => (id.startsWith('junction') ? '*' : id.slice(-1));
  expect(calls.map(({ from, to }) => short(from) + short(to)).sort()).toEqual([
    '*3',
    '*4',
    '*5',
    '0*',
    '01',
    '1*',
    '2*',
  ]);
  expect(scene.boxes.find(({ id }) => id.endsWith('app-1'))?.label).toContain('db-3, db-4, db-5');
});

it('what three workloads share is listed once, and the names of Secrets are in the table and not on the cards', () => {
  const apps = callingApps([[1], [2], [3], []]).map((one) => {
    const { name } = one.metadata;
    const envFrom = [
      { secretRef: { name: `${name}-secret` } },
      ...(name === 'app-3' ? [] : [{ configMapRef: { name: 'common' } }]),
    ];
    return JSON.parse(JSON.stringify(one).replace('"env":', `"envFrom":${JSON.stringify(envFrom)},"env":`));
  });
  const scene = draw(objectsAlone(apps));
  expect(flawsOf(scene)).toEqual([]);
  expect(textOf(scene.boxes).match(/common/g)).toHaveLength(1);
  expect(textOf(scene.boxes.filter(({ id }) => id === 'shared'))).toBe(
    `common used by app-0, app-1, app-2 ${[0, 1, 2, 3].map((i) => `app-${i} app-${i}-secret`).join(' ')}`,
  );
  expect(textOf(scene.boxes.filter(({ id }) => id === 'Deployment/team-0/app-1'))).toBe(
    'Service :80 app-1 Deployment nginx',
  );
});

it('in a larger app, a database with one caller is on that caller’s card, and a shared one has its own', () => {
  const calls = Array.from({ length: 14 }, (_, i) => (i < 7 ? [i + 7, 13] : []));
  const scene = draw(
    objectsAlone(
      JSON.parse(
        JSON.stringify(callingApps(calls, { imageOf: (i) => (i < 7 ? 'nginx' : 'postgres') })).replace(
          /app-([7-9]|1\d)/g,
          'db$1',
        ),
      ),
    ),
  );
  expect(flawsOf(scene)).toEqual([]);
  expect(textOf(scene.boxes.filter(({ id }) => id === 'Deployment/team-0/app-1'))).toContain('db8');
  expect(scene.boxes.flatMap(({ id }) => /db\d+/.exec(id) ?? [])).toEqual(['db13']);
});

it('workers that make the same calls are one card, which names them all', () => {
  const scene = draw(objectsAlone(serverWithWorkers(9)));
  expect(flawsOf(scene)).toEqual([]);
  expect(textOf(scene.boxes)).toContain('app-1 and 8 more Deployment nginx app-2, app-3, app-4, app-5');
  expect(scene.wires.filter(({ id }) => id.startsWith('call/'))).toHaveLength(1);
});

it('three Ingresses are one card, which says where each path leads', () => {
  const routes = [1, 2, 3].map((i) => {
    const backend = { service: { name: `app-${i}`, port: { number: 80 } } };
    const spec = { rules: [{ host: 'shop.test', http: { paths: [{ path: `/v${i}(/|$)(.*)`, backend }] } }] };
    return {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { name: `r${i}`, namespace: 'team-0' },
      spec,
    };
  });
  const { boxes } = draw(objectsAlone([...callingApps([[], [], [], []]), ...routes]));
  expect(textOf(boxes.filter(({ id }) => id.startsWith('Ingress/')))).toBe(
    'Ingress ×3 shop.test /v1 → app-1 /v2 → app-2 /v3 → app-3',
  );
});

it('a call to a Service that an operator would make leads to its custom resource', () => {
  const calling = (host: string): string[] => {
    const apps = JSON.stringify(callingApps([[]])).replace('"env":[]', `"env":[{"name":"DB_HOST","value":"${host}"}]`);
    const database = {
      apiVersion: 'postgresql.cnpg.io/v1',
      kind: 'Cluster',
      metadata: { name: 'shop', namespace: 'team-0' },
    };
    const { wires } = draw(objectsAlone([...JSON.parse(apps), database]));
    return wires.flatMap(({ id, to }) => (id.startsWith('call/') ? to : []));
  };
  expect(calling('shop-rw')).toEqual(['Cluster/team-0/shop']);
  expect(calling('shop-cache')).toEqual(['Service/team-0/shop-cache']);
});

it('a busy app’s Job names its calls instead of drawing them, and what has no arrows says why', () => {
  const apps = callingApps([[1, 2, 3, 4], [2, 3, 4], [3, 4], [4], [], [3, 4], []]).map((one) =>
    one.kind === 'Deployment' && one.metadata.name === 'app-5' ? { ...one, apiVersion: 'batch/v1', kind: 'Job' } : one,
  );
  const scene = draw(objectsAlone(apps));
  expect(flawsOf(scene)).toEqual([]);
  expect(scene.wires.filter(({ from }) => from.startsWith('Job/'))).toEqual([]);
  for (const words of ['Jobs that run once', 'app-3, app-4', 'Other workloads'])
    expect(textOf(scene.boxes)).toContain(words);
});

it('admission requests enter at a webhook, and users do not', () => {
  const webhook = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'MutatingWebhookConfiguration',
    metadata: { name: 'x' },
    webhooks: [{ clientConfig: { service: { namespace: 'team-0', name: 'app-0' } } }],
  };
  expect(
    draw(objectsAlone([...callingApps([[1], []], { isPublished: false }), webhook])).mermaid?.match(
      /\w+ \S+>(\|.*\|)? \w+/g,
    ),
  ).toEqual([
    'workload_app_0 --> workload_app_1',

    'entrance_Admission_requests ==> workload_app_0',
  ]);
});

it('guesses meet in a point of their own, and stay guesses', () => {
  const parts = [...'abcxy'].map((id) => ({ id, name: id, type: 'workload' as const, rows: [] }));
  const arrows = parts
    .slice(0, 3)
    .flatMap((from) => parts.slice(3).map((to) => ({ from, to, type: 'guess' as const, links: [] })));
  expect(joined({ parts, arrows }).arrows.map(({ type }) => type)).toEqual(Array(5).fill('guess'));
});

it('the many callers of a queue keep their cards and share one arrow, in both views', () => {
  const apps = JSON.stringify(callingApps([[1], [], ...Array(8).fill([1])])).replaceAll('app-1', 'nats');
  const state = objectsAlone(JSON.parse(apps));
  for (const scene of [draw(state), appsView(state, {}, { width: 1440, height: 728 })]) {
    expect(flawsOf(scene)).toEqual([]);
    expect(scene.boxes.filter(({ id }) => id.startsWith('Deployment/team-0/'))).toHaveLength(10);
    // The one that users call stands apart.
    expect(scene.wires.filter(({ id }) => id.startsWith('call/'))).toHaveLength(2);
  }
  expect(draw(state).boxes.find(({ id }) => id.endsWith('app-5'))?.label).toContain('arrows to nats');
});

it('a controller leads to the Kubernetes API, and an app that only elects a leader does not', () => {
  const granted = (group: string, resource: string, verb = 'update'): string => {
    const rbac = { apiVersion: 'rbac.authorization.k8s.io/v1', metadata: { name: 'own', namespace: 'team-0' } };
    const objects = [
      { ...rbac, kind: 'Role', rules: [{ apiGroups: [group], resources: [resource], verbs: [verb] }] },
      {
        ...rbac,
        kind: 'RoleBinding',
        roleRef: { kind: 'Role', name: 'own' },
        subjects: [{ kind: 'ServiceAccount', name: 'default' }],
      },
    ];
    return textOf(draw(objectsAlone([...callingApps([[]]), ...objects])).boxes);
  };
  expect(granted('example.com', 'backups')).toContain('Kubernetes API RBAC grants access to backups');
  expect(granted('*', '*', 'watch')).toContain('Kubernetes API');
  expect(granted('coordination.k8s.io', 'leases')).not.toContain('Kubernetes API');
});

it('a prefix is dropped however often it occurs, unless two names would become the same', () => {
  const names = ['shop-shop-web', 'shop-api', 'shop-shop-api'];
  const apps = JSON.stringify(callingApps([[1], [2], []])).replace(/app-(\d)/g, (_, i) => names[i] ?? '');
  const { boxes } = draw(objectsAlone(JSON.parse(apps)));
  const heads = names.map((name) => textOf(boxes.filter(({ id }) => id === `Deployment/team-0/${name}`)).split(' ')[2]);
  expect(heads).toEqual(['web', 'shop-api', 'shop-shop-api']);
});

it('one missing Service among many that exist is drawn as missing', () => {
  const apps = callingApps([[1, 2, 3, 4], [], [], [], []]).filter(({ metadata }) => metadata.name !== 'app-4');
  const { boxes } = draw(objectsAlone(apps));
  expect(textOf(boxes)).toContain('app-4 not in these manifests');
});

it('a port for metrics is named only if something calls it', () => {
  const ports = [
    { name: 'metrics', port: 9090 },
    { name: 'grpc', port: 7233 },
  ];
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'api' }, spec: { ports } } as const;
  expect([portsOf(service), portsOf(service, [9090])]).toEqual([':7233 +1', ':9090 :7233']);
});

it.each([
  ['* * * * *', 'every minute'],
  ['*/15 * * * *', 'every 15 minutes'],
  ['*/45 * * * *', '*/45 * * * *'],
  ['5 */6 * * *', 'every 6 hours'],
  ['0 1 * * *', 'daily at 01:00'],
  ['0 1 * * 0', '0 1 * * 0'],
])('the schedule %s reads "%s"', (schedule, words) => {
  expect(scheduleText({ schedule })).toBe(words);
  expect(scheduleText({ schedule, suspend: true })).toBe('suspended');
});

it('what a shared list names besides its readers gets a dashed arrow from their group, and no card of its own', () => {
  const data = Object.fromEntries([0, 1, 2, 3, 4].map((i) => [`APP${i}_ADDR`, `app-${i}:80`]));
  const objects = callingApps([[], [], [], [], []], { isPublished: false }).map((one) =>
    one.metadata.name === 'app-4'
      ? one
      : JSON.parse(JSON.stringify(one).replace('"env":[]', '"envFrom":[{"configMapRef":{"name":"all"}}]')),
  );
  const list = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'all', namespace: 'team-0' }, data };
  const scene = draw(objectsAlone([...objects, list]));
  expect(scene.wires.filter(({ to }) => to.endsWith('app-4'))).toMatchObject([
    { from: 'group/Deployment/team-0/app-0', isDashed: true },
  ]);
  expect(flawsOf(scene)).toEqual([]);
});

it('a shared address whose readers stand apart is said on its card', () => {
  const objects = callingApps([[1], [2], [3], [4], [], [], []], { isPublished: false }).map((one) =>
    /app-[56]/.test(one.metadata.name)
      ? one
      : JSON.parse(JSON.stringify(one).replace('"env":', '"envFrom":[{"configMapRef":{"name":"all"}}],"env":')),
  );
  const data = { A_ADDR: 'app-0:80', B_ADDR: 'app-1:80', C_ADDR: 'app-6:80' };
  const list = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'all', namespace: 'team-0' }, data };
  const scene = draw(objectsAlone([...objects, list]));
  expect(scene.wires.filter(({ to }) => to.endsWith('app-6'))).toEqual([]);
  expect(textOf(scene.boxes.filter(({ id }) => id.endsWith('app-6')))).toMatch(/may be called by\s+any/);
});

it('users reach a route through the proxy that the app brings for it', () => {
  const objects = callingApps([[], []]).map((one) =>
    one.kind === 'Deployment' && one.metadata.name === 'app-0'
      ? JSON.parse(
          JSON.stringify(one)
            .replace(/"image":"[^"]*"/, '"image":"traefik:v3"')
            .replace('"containers"', '"serviceAccountName":"edge",$&'),
        )
      : one,
  );
  const callersOfRoute = (ingressClassName: string): unknown => {
    const spec = { ingressClassName, defaultBackend: { service: { name: 'app-1', port: { number: 80 } } } };
    const metadata = { name: 'main', namespace: 'team-0' };
    const { wires } = draw(
      objectsAlone([...objects, { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata, spec }]),
    );
    return wires.flatMap(({ from, to }) => (to.startsWith('Ingress/') ? from : []));
  };
  expect(callersOfRoute('traefik')).toEqual(['Deployment/team-0/app-0']);
  expect(callersOfRoute('nginx')).toEqual(['users']);
});

it('a server stands before the junction that it calls through, although its callees call it back', () => {
  const { boxes, wires } = draw(objectsAlone(callingApps([[2, 3, 4, 5], [2, 3, 4, 5], [1], [1], [], []])));
  const [server, junction, callee] = [/app-1$/, /^junction/, /app-2$/].map(
    (id) => boxes.find((one) => id.test(one.id)) as Rect,
  ) as [Rect, Rect, Rect];
  const side = wires.every(({ points: [a, b] }) => a?.x === b?.x) ? 'y' : 'x';
  expect(server[side]).toBeLessThan(junction[side]);
  expect(junction[side]).toBeLessThan(callee[side]);
});

it('a word in a variable’s name hides no arrow', () => {
  const objects = callingApps([[1, 2, 3, 4], [], [], [], []]).map((one) =>
    JSON.parse(JSON.stringify(one).replace(/"name":"([A-Z])/g, '"name":"HEALTH_$1')),
  );
  const scene = draw(objectsAlone(objects));
  expect(scene.wires.filter(({ id }) => id.startsWith('call'))).not.toEqual([]);
});

it('numbered StatefulSets with the same connections are one card', () => {
  const objects = callingApps([[1, 2, 3], [], [], []]).map((one, i) =>
    one.kind === 'Deployment' && i > 3 ? { ...one, kind: 'StatefulSet' } : one,
  );
  expect(textOf(draw(objectsAlone(objects)).boxes)).toContain('{1,2,3}');
});

it('an image that most workloads run is named once', () => {
  const words = textOf(draw(objectsAlone(callingApps([[1], [2], [3], [4], []]))).boxes);
  expect(words.match(/nginx/g)).toHaveLength(1);
  expect(words).toContain('5 workloads run the image nginx.');
});

it('leaves out an add-on because of its image, and nothing because of its namespace', () => {
  const text = JSON.stringify(callingApps([[], []], { namespaces: 2 }));
  const drawn = (objects: string): string => textOf(draw(objectsAlone(JSON.parse(objects))).boxes);
  expect(drawn(text.replaceAll('team-0', 'ingress-nginx'))).toContain('app-0');
  expect(drawn(text.replace(/(?<="image":")[^"]+/, 'quay.io/metallb/speaker:v0.15.2'))).not.toContain('app-0');
});
