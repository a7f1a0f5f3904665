// @module-tag slow

import { describe, expect, it } from 'vitest';
import { svgOf } from '../../client/export/svg.ts';
import { type ClusterOptions, createCluster } from '../../engine/index.ts';
import { answered } from '../../headless/scene.ts';
import { zoneNames } from '../../model/runs/sizes.ts';
import { isPartNamed } from '../../model/shown-parts.ts';
import '../../words/index.ts';
import { falseClaims } from '../../testing/map/claims.ts';
import { hasRing } from '../../testing/map/waits.ts';
import { callingApps, objectsAlone } from '../../testing/scenes/calling-apps.ts';
import { manifestsOf, type Watched, watch } from '../../testing/scenes/clusters.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { appManifest, denyAll, THREE_TIERS, type Tier } from '../../testing/scenes/random-apps.ts';
import { BAD, BRAND, CANVAS, SOFT } from '../kit/colours.ts';
import type { Focus } from '../kit/focus.ts';
import { centre, distanceTo, right } from '../kit/geometry.ts';
import { DEAD_BAR } from '../kit/sheet/colours.ts';
import { illustration } from '../kit/staging.ts';
import { registeredNodes } from './contents/registered.ts';
import { upgradeTargetOf, versionNotes } from './contents/versions.ts';
import { FAILING_PIPE } from './drawing/shapes.ts';
import { mapAt } from './index.ts';

const WORKERS = ['kind-worker', 'kind-worker2', 'kind-worker3'];
const WEB: Tier = { name: 'web', replicas: 3, service: 'NodePort' };
/** What a window of 1440 × 900 leaves beside a panel. */
const SIZE = { width: 1176, height: 692 };

function look(watched: Watched, layers?: string, focus: Focus = {}) {
  const choices = layers === undefined ? undefined : { layers };
  const scene = answered(mapAt('machines'), watched, { hasControls: true, choices, ...focus }, SIZE);
  const all = (prefix: string) => scene.boxes.filter(({ id }) => id.startsWith(prefix));
  const box = (id: string) => scene.boxes.find((one) => one.id === id);
  // A pod's words stand beside it or on its record, and a node's above its plate.
  const text = (id: string) =>
    textOf(['', 'word/', 'notes/', 'record/'].flatMap((part) => box(part + id) ?? [])).replaceAll('\u00a0', ' ');
  expect(falseClaims(scene, watched)).toEqual([]);
  return { ...scene, all, box, text };
}

function running(tiers: readonly Tier[] = [WEB], options: ClusterOptions = {}): Watched {
  const watched = watch(createCluster({ seed: 1, ...options }));
  watched.cluster.apply(appManifest(tiers));
  watched.cluster.advance(40_000);
  return watched;
}

const podsOf = ({ state }: Watched) => state.keysOfKind('Pod').filter((key) => key.startsWith('Pod/default/'));
const addressesIn = (text = '') => text.match(/10\.244\.\d+\.\d+/g) ?? [];

describe('scheduling', () => {
  it('a pod is only a record, is judged by each node, and then stands on the chosen one', () => {
    const watched = running([{ ...WEB, replicas: 0 }]);
    const { cluster, state } = watched;
    cluster.run('kubectl cordon kind-worker');
    cluster.inject({ kind: 'component-crash', target: 'scheduler', stay: true, forMs: 5_000 });
    cluster.run('kubectl scale deployment web --replicas=1');
    cluster.advance(1_000);
    const [pod = ''] = podsOf(watched);
    const waiting = look(watched);
    expect(waiting.text(pod)).toContain('no scheduler');
    expect(waiting.box(pod)).toBeUndefined();
    expect(right(waiting.box(`record/${pod}`)!)).toBeLessThan(waiting.box('node/kind-worker')!.x);
    cluster.advance(60_000);
    const step = { actors: ['scheduler@kind-control-plane'], parts: [], objects: [pod], messages: [] };
    const { text } = look(watched, 'capacity', { step });
    expect(text('node/kind-worker')).toContain('node is cordoned');
    for (const node of WORKERS.slice(1))
      expect(text(`node/${node}`)).toContain(
        state.podsOnNode(node).includes(pod) ? 'won a tie at random' : 'the same score',
      );
  });

  it('a step that places several pods has no verdicts, because each has its own', () => {
    const watched = running();
    watched.cluster.run('kubectl set resources deployment web --requests=cpu=64');
    watched.cluster.advance(2_000);
    const step = { actors: ['scheduler@kind-control-plane'], parts: [], objects: podsOf(watched), messages: [] };
    expect(look(watched, 'capacity', { step }).all('notes/node/')).toEqual([]);
  });

  it('a pod that fits nowhere says why', () => {
    const watched = running();
    watched.cluster.run('kubectl set resources deployment web --requests=cpu=64');
    watched.cluster.advance(2_000);
    const { text, boxes } = look(watched, 'capacity');
    expect(textOf(boxes.filter(({ pods }) => pods?.includes(watched.state.unboundPods()[0]!)))).toContain(
      'too little CPU',
    );
    expect(text('node/kind-worker')).toContain('too little CPU');
    expect(text('capacity/node/kind-worker')).toMatch(/0\.[34] of 4 CPUs/);
  });
});

describe('traffic', () => {
  it('a dead node loses requests until its endpoint and its rule go, and then a replacement comes', () => {
    const watched = running();
    const { cluster, state } = watched;
    const dead = podsOf(watched).find((key) => state.podsOnNode('kind-worker').includes(key))!;
    cluster.ask({ to: 'Service/default/web', perSecond: 10 });
    cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
    cluster.advance(20_000);
    const unnoticed = look(watched);
    expect(unnoticed.text('Node//kind-worker')).toMatch(/worker silent for \d\d of 50 s$/);
    expect(hasRing(unnoticed.box('record/Node//kind-worker')!)).toBe(true);
    expect(unnoticed.text('users')).toMatch(/^\d\d % were served/);
    expect(unnoticed.box(`drop/${dead}`)?.marks[0]).toMatchObject({ stroke: FAILING_PIPE });
    expect(look(watched, 'traffic').text('Deployment/default/web')).toMatch(/3 of 3.* worker is off/);
    cluster.advance(35_000);
    const noticed = look(watched);
    expect(noticed.box(`drop/${dead}`)).toBeUndefined();
    expect(noticed.text('rule-card').match(/\d+ %/g)?.sort()).toEqual(['50 %', '50 %']);
    expect(noticed.text(dead)).toMatch(/eviction in 4:\d\d/);
    cluster.advance(320_000);
    expect(look(watched).all('drop/')).toHaveLength(3);
    expect(look(watched).text('users')).toContain('100 % served');
  });

  it('the users are pale only until a request has tried the cluster as it is', () => {
    const watched = running(THREE_TIERS);
    const isPale = (): boolean => JSON.stringify(look(watched).box('users')?.marks).includes(CANVAS);
    expect(isPale()).toBe(true);
    watched.cluster.ask({ to: 'Service/default/tickets', perSecond: 10 });
    watched.cluster.advance(3_000);
    expect(isPale()).toBe(false);
  });

  it('rows, columns and pods stay where they are while the users’ node dies, and the users go to the next', () => {
    const watched = running(THREE_TIERS);
    watched.cluster.ask({ to: 'Service/default/tickets', via: '*', perSecond: 10 });
    const places = (layers?: string) =>
      look(watched, layers).boxes.flatMap(({ id, x, y, width, height }) =>
        /^(tray\/|ground\/|Pod\/)/.test(id) ? [[id, x, y, width, height]] : [],
      );
    watched.cluster.advance(2_000);
    const before = [places(), places('traffic')];
    watched.cluster.inject({ kind: 'node-power-off', target: watched.cluster.users()[0]?.entry });
    for (const ms of [100, 20_000, 35_000]) {
      watched.cluster.advance(ms);
      expect([places(), places('traffic')]).toEqual(before);
    }
    const { box, all } = look(watched);
    const tray = box(`tray/node/${watched.cluster.users()[0]?.entry}`)!;
    const [way] = all('way/');
    // It comes straight down.
    expect(way?.width).toBeLessThan(10);
    expect(way?.x).toBeGreaterThan(tray.x);
    expect(right(way!)).toBeLessThan(right(tray));
  });

  it('each node shows its own rules, also when they are out of date', () => {
    const watched = running();
    watched.cluster.inject({ kind: 'partition', target: ['kind-worker3'], to: ['kind-control-plane'] });
    watched.cluster.run('kubectl scale deployment web --replicas=2');
    watched.cluster.advance(5_000);
    const { box, text } = look(watched);
    expect(WORKERS.map((node) => addressesIn(box(`rules/${node}`)?.label).length)).toEqual([2, 2, 3]);
    expect(box('rule-card')?.action).toMatchObject({ node: 'kind-worker3' });
    expect(box('rules/kind-worker3')?.label).toContain('unchanged for');
    expect(`${text('rules/kind-worker3')} ${text('rule-card')}`).toMatch(/unchanged for|old rules/);
    expect(box('cut/node/kind-worker3')).toBeDefined();
  });

  it('of several ports, the rules name theirs, which is the one that the users call', () => {
    const watched = running();
    const { cluster } = watched;
    const ports = [
      { name: 'http', port: 80 },
      { name: 'admin', port: 81, targetPort: 'undeclared' },
    ];
    cluster.run(`kubectl patch service web --type=merge -p '${JSON.stringify({ spec: { ports } })}'`);
    cluster.advance(20_000);
    const rules = () => answered(mapAt('machines'), watched, {}, SIZE).boxes.find(({ id }) => id === 'rule-card');
    expect(rules()?.label).toContain('web:80: 33');
    cluster.ask({ to: 'Service/default/web:81' });
    cluster.advance(2_000);
    expect(rules()?.label).toContain('web:81: REJECT');
  });

  it('a request passes the rule of the node at which it enters', () => {
    const watched = running();
    watched.cluster.ask({ to: 'Service/default/web', via: 'kind-worker3', perSecond: 10 });
    watched.cluster.advance(2_000);
    const { beads = [], box } = look(watched, undefined, { isLive: true });
    const requests = beads.filter(({ isPulse }) => !isPulse);
    expect(new Set(requests.map(({ points }) => points.at(-1)?.x)).size).toBe(3);
    for (const { points } of requests) expect(distanceTo(points, centre(box('rules/kind-worker3')!))).toBeLessThan(1);
  });

  it('callers come first, and a denied call is marked at the pod that denies it', () => {
    const watched = running(THREE_TIERS);
    watched.cluster.apply([denyAll('ledger', { app: 'ledger' })]);
    watched.cluster.ask({ to: 'Service/default/tickets', perSecond: 5, followsCalls: true });
    watched.cluster.advance(10_000);
    const { order, text, all } = look(watched, 'traffic');
    expect(order?.filter((id) => /^\w+\/default/.test(id)).map((id) => id.split('/')[2])).toEqual([
      'tickets',
      'seats',
      'ledger',
    ]);
    expect(text('Pod/default/ledger-0')).toContain('denied by policy');
    expect(textOf(all('word/Pod/default/seats'))).not.toContain('denied');
    expect(all('NetworkPolicy/')).toHaveLength(1);
  });

  it('the rows between a cause and the users keep their colour, and the others step back', () => {
    const watched = running(THREE_TIERS);
    const cause = ['Deployment/default/seats', 'Service/default/seats', 'Service/default/tickets'];
    const [plain, lit] = [{}, { cause }].map((focus) => look(watched, 'traffic', focus));
    const changed = plain!
      .all('Pod/')
      .filter(({ id, marks }) => JSON.stringify(marks) !== JSON.stringify(lit!.box(id)?.marks));
    expect(changed.map(({ id }) => id)).toEqual(['Pod/default/ledger-0']);
  });

  it('rows that the reader has seen keep their order when the calls change', () => {
    const reversed = objectsAlone(callingApps([[1], []]));
    const first = (focus: Focus) => mapAt('map')(reversed, focus, SIZE).table?.rows[1]?.id;
    expect(first({})).toBe('Deployment/team-0/app-0');
    expect(first({ memory: { order: ['Deployment/team-0/app-1', 'Deployment/team-0/app-0'] } })).toBe(
      'Deployment/team-0/app-1',
    );
  });

  it('workloads that are added within one second stand in the order of their arrival', () => {
    const both = objectsAlone(callingApps([[], []]));
    const ids = ['Deployment/team-0/app-1', 'Deployment/team-0/app-0'];
    expect(mapAt('map')(both, { memory: { arrivals: ids.slice(0, 1) } }, SIZE).arrivals?.slice(0, 2)).toEqual(ids);
    expect(mapAt('map')(both, { memory: { arrivals: ids } }, SIZE).table?.rows[1]?.id).toBe(ids[0]);
  });

  it('marks the cause that is scaled to zero, and not a missing Service that the requests do without', () => {
    const watched = running();
    watched.cluster.run('kubectl set env deployment/web LEDGER_URL=http://ledger.default.svc:8080');
    watched.cluster.run('kubectl create deployment cache --image=redis --replicas=0');
    watched.cluster.advance(30_000);
    watched.cluster.ask({ to: 'Service/default/web', followsCalls: true });
    watched.cluster.advance(10_000);
    const cache = 'Deployment/default/cache';
    expect(look(watched, 'traffic').box('Deployment/default/web')?.label).not.toContain('missing');
    expect(look(watched, 'traffic').box(cache)?.label).not.toContain('scaled to zero');
    expect(look(watched, 'traffic', { cause: ['users', cache] }).box(cache)?.label).toContain('scaled to zero');
  });

  it('says that a workload calls a Service which does not exist', () => {
    const watched = running();
    watched.cluster.run('kubectl set env deployment/web LEDGER_URL=http://ledger.default.svc:8080');
    watched.cluster.advance(30_000);
    expect(look(watched, 'traffic').box('Deployment/default/web')?.label).toContain('calls ledger (missing)');
  });

  it('on a phone, three tiers fit without scrolling', () => {
    const watched = running(THREE_TIERS);
    const scene = answered(mapAt('map'), watched, {}, { width: 390, height: 600 });
    expect(scene.height).toBe(600);
    expect(falseClaims(scene, watched)).toEqual([]);
  });

  it('draws every kind of Service', () => {
    const { text, all } = look(
      running([
        { name: 'web', extra: 'canary' },
        { name: 'db', service: 'headless', extra: 'externalName' },
        { name: 'api', extra: 'wrongSelector' },
        { name: 'docs', extra: 'ingress' },
      ]),
      'traffic',
    );
    expect(all('Service/default/web')).toHaveLength(2);
    expect(text('Service/default/db')).toContain('headless');
    expect(text('Service/default/db-mail')).toContain('→ mail.example.com');
    expect(text('Service/default/api-old')).toContain('no endpoints');
    expect(textOf(all('entrance/'))).toBe('Ingress / no controller');
  });
});

describe('workloads', () => {
  it('a rollout tags its pods with their versions, and has nothing red', () => {
    const watched = running();
    const old = podsOf(watched);
    watched.cluster.run('kubectl set image deployment/web main=nginx:1.28');
    watched.cluster.advance(1_000);
    const { text, boxes } = look(watched);
    expect(podsOf(watched)).toHaveLength(4);
    for (const pod of podsOf(watched)) expect(text(pod)).toContain(old.includes(pod) ? '1.27' : '1.28');
    expect(JSON.stringify(boxes)).not.toContain(BAD);
    watched.cluster.advance(60_000);
    expect(textOf(look(watched).all('Pod/'))).toBe('');
  });

  it('the same name in two namespaces is told apart', () => {
    const watched = running();
    watched.cluster.apply(manifestsOf({ name: 'web', namespace: 'shop', replicas: 1 }));
    watched.cluster.advance(10_000);
    const { box, text } = look(watched);
    expect(box('Deployment/shop/web')?.label).toBe('Deployment web in shop, 1 of 1 ready');
    expect(text('band/shop/0')).toBe('Namespace shop');
  });

  it('a local volume is inside its node, and an object that nothing uses is on the shelf', () => {
    const watched = running([{ name: 'db', kind: 'StatefulSet', replicas: 1 }]);
    watched.cluster.run('kubectl create clusterrole reader --verb=get --resource=pods');
    watched.cluster.advance(1_000);
    const { all } = look(watched, 'storage');
    const node = WORKERS.find((one) => watched.state.podsOnNode(one).includes('Pod/default/db-0'));
    expect(all('volumes/').map(({ id }) => id)).toEqual([`volumes/StatefulSet/default/db/node/${node}`]);
    expect(textOf(all('ClusterRole'))).toBe('ClusterRole reader');
  });

  it('calls a Secret missing only once its file has had time to arrive', () => {
    const watched = running([]);
    const spec = { containers: [{ name: 'main', image: 'nginx', envFrom: [{ secretRef: { name: 'keys' } }] }] };
    watched.cluster.apply([{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'needy' }, spec }]);
    watched.cluster.advance(100);
    expect(look(watched).box('Secret/default/keys')).toBeUndefined();
    watched.cluster.advance(3_000);
    expect(look(watched).text('Secret/default/keys')).toBe('Secret keys missing');
  });

  it('a detour names the faults of the stops as theirs, and leaves out their unused objects', () => {
    const watched = running();
    const { cluster, state } = watched;
    const meddle = (target: string): void => {
      cluster.run(`kubectl create configmap ${target}`);
      cluster.inject({ kind: 'kube-proxy-stop', target });
      cluster.advance(100);
    };
    meddle('kind-worker');
    const baseline = { faults: state.faults.map(({ id }) => id), etcdRevision: state.etcdRevision };
    meddle('kind-worker2');
    const focus = { staging: illustration(['*']), memory: { baseline } };
    const { boxes } = answered(mapAt('map'), watched, focus, SIZE);
    const faults = boxes.flatMap(({ id, tooltip }) => (id.startsWith('fault/') && tooltip?.split('\n')) || []);
    expect(faults.map((words) => words.startsWith('From the slides'))).toEqual([true, false]);
    expect(boxes.flatMap(({ id, label }) => (id.startsWith('ConfigMap/') ? label : []))).toEqual([
      'ConfigMap kind-worker2',
    ]);
  });

  it('a container looks crashed before its kubelet reports it, and until it runs again', () => {
    const watched = running();
    const [pod = ''] = podsOf(watched);
    watched.cluster.startFault({ kind: 'container-crash', target: pod.slice('Pod/'.length) });
    watched.cluster.advance(0);
    expect(look(watched).text(pod)).toContain('crashed');
    expect(JSON.stringify(look(watched).box(`record/${pod}`))).not.toContain(BAD);
    watched.cluster.advance(20_000);
    expect(look(watched).text(pod)).not.toContain('crashed');
  });

  it('a back-off, a probe and the next run of a CronJob each have a ring and a noun', () => {
    const watched = running([]);
    const { cluster } = watched;
    const readinessProbe = { httpGet: { port: 80 }, initialDelaySeconds: 90 };
    const spec = { containers: [{ name: 'main', image: 'nginx', readinessProbe }] };
    cluster.apply([{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'slow' }, spec }]);
    cluster.run('kubectl create deployment broken --image=busybox -- false');
    cluster.run('kubectl create cronjob report --image=busybox --schedule="0 * * * *"');
    cluster.advance(30_000);
    const { box, text } = look(watched, 'traffic');
    const broken = podsOf(watched).find((key) => key.includes('broken'))!;
    for (const id of [broken, 'Pod/default/slow', 'CronJob/default/report']) expect(hasRing(box(id)!), id).toBe(true);
    expect(text(broken)).toMatch(/CrashLoopBackOff|Error/);
    expect(text('Pod/default/slow')).toMatch(/first probe in \d:\d\d/);
    expect(text('CronJob/default/report')).toMatch(/next run in \d+:\d\d/);
  });

  it('twelve workloads fit without scrolling, and hundreds fold', () => {
    const sceneOf = (count: number) =>
      mapAt('map')(objectsAlone(callingApps(Array(count).fill([])).filter(({ kind }) => kind !== 'Pod')), {}, SIZE);
    expect(sceneOf(12).height).toBe(SIZE.height);
    const fullest = mapAt('machines')(
      objectsAlone(callingApps(Array(12).fill([])).filter(({ kind }) => kind !== 'Pod')),
      {},
      SIZE,
    );
    expect(fullest.height).toBe(SIZE.height);
    expect(sceneOf(200).boxes.filter(({ id }) => id.startsWith('Deployment/'))).toHaveLength(40);
  });
});

describe('the cluster', () => {
  it('answers to the names that released lessons and figures point at', () => {
    const watched = running([{ ...WEB, service: 'LoadBalancer' }], { profile: 'cloud' });
    watched.cluster.run('kubectl create configmap spare');
    watched.cluster.advance(30_000);
    const { boxes } = look(watched);
    const names = [
      'cloud/balancer',
      'lists/workloads',
      'lists/services',
      'lists/others',
      'lists/system',
      'lists/Pod/*',
    ];
    expect(names.filter((name) => !boxes.some((box) => isPartNamed([name], box)))).toEqual([]);
  });

  it('has the disk of a cloud outside the nodes', () => {
    const { all } = look(running([{ name: 'db', kind: 'StatefulSet', replicas: 1 }], { profile: 'cloud' }), 'storage');
    expect(all('volumes/')).toEqual([]);
    expect(right(all('PersistentVolume/')[0]!)).toBeLessThan(all('tray/')[0]!.x);
  });

  it('has the street until another layer needs its room', () => {
    const watched = running();
    watched.cluster.ask({ to: 'Service/default/web', perSecond: 5 });
    watched.cluster.advance(5_000);
    expect(look(watched, 'traffic').text('browser')).toContain('nginx');
    expect(look(watched, 'traffic,rules').box('browser')).toBeUndefined();
  });

  it('every wire ends at the API server, except those from a kubelet to its runtime', () => {
    const wires = look(running()).wires.filter(({ carries }) => carries === 'control');
    const ofRuntimes = wires.filter(({ to }) => to.startsWith('containerd@'));
    expect(ofRuntimes.map(({ from }) => from)).toEqual(WORKERS.map((node) => `kubelet@${node}`));
    expect(wires.filter((wire) => !ofRuntimes.includes(wire)).map(({ to }) => to)).toEqual(Array(10).fill('apiserver'));
  });

  it('many nodes fold by zone, and a dead one stays open', () => {
    const watched = running([{ ...WEB, replicas: 30 }], { workers: 12, zones: zoneNames(3) });
    watched.cluster.inject({ kind: 'node-power-off', target: 'kind-worker9' });
    watched.cluster.advance(1_000);
    const { all, box } = look(watched, 'traffic');
    expect(all('nodes/').map(({ action }) => action)).toEqual(Array(3).fill({ do: 'open', view: 'fleet' }));
    expect(box('node/kind-worker9')?.label).toMatch(/no power/i);
  });

  it('a folded node is a tile, which is red without power and makes way for a column when it is selected', () => {
    const watched = running([{ ...WEB, replicas: 12 }], { workers: 12 });
    const off = [6, 7, 8, 9].map((number) => `kind-worker${number}`);
    for (const target of off) watched.cluster.inject({ kind: 'node-power-off', target });
    watched.cluster.advance(1_000);
    const { nodes = [], looks = [] } = look(watched, 'traffic').box('tiles/nodes/')?.tiles ?? {};
    expect(nodes).toHaveLength(9);
    // Two of the failed nodes have a column, beside one that works.
    expect(nodes.filter((_, i) => JSON.stringify(looks[i]).includes(DEAD_BAR))).toEqual(off.slice(2));
    expect(nodes).not.toContain('kind-worker');
    const { box } = look(watched, 'traffic', { selection: { type: 'object', key: 'Node//kind-worker12' } });
    expect(box('node/kind-worker12')).toBeDefined();
    expect(box('tiles/nodes/')?.tiles?.nodes).not.toContain('kind-worker12');
  });

  it('a folded column counts its pods', () => {
    const { all, box } = look(running([{ ...WEB, replicas: 12 }], { workers: 12 }), 'traffic');
    const [count, ...others] = all('pods/').filter(({ x }) => x > box('nodes/')!.x);
    expect(others).toEqual([]);
    expect(Number(textOf([count!])) + all('Pod/').length).toBe(12);
  });

  it('a count that no controller keeps up says so', () => {
    const watched = running([{ name: 'web', kind: 'DaemonSet' }]);
    watched.cluster.inject({ kind: 'component-crash', target: 'controller-manager', stay: true });
    watched.cluster.advance(1_000);
    expect(look(watched).box('DaemonSet/default/web')?.label).not.toContain('out of date');
    watched.cluster.run('kubectl delete pods --all');
    watched.cluster.advance(5_000);
    expect(look(watched).box('DaemonSet/default/web')?.label).toContain('status is out of date');
    expect(look(watched).text('DaemonSet/default/web')).toMatch(/out of date|old/);
  });

  it('a control-plane node that is not a column says when it is not ready', () => {
    const watched = running();
    watched.cluster.inject({ kind: 'kubelet-stop', target: 'kind-control-plane' });
    watched.cluster.advance(60_000);
    expect(look(watched).text('node/kind-control-plane')).toContain('NotReady');
  });

  it('the system’s row counts a stopped API server, which cannot report on its own pod', () => {
    const watched = running();
    expect(look(watched).box('band//0')?.label).not.toContain('unhealthy');
    watched.cluster.inject({ kind: 'component-crash', target: 'apiserver', stay: true });
    watched.cluster.advance(1_000);
    const ofSystem = watched.state.keysOfKind('Pod').filter((key) => !key.startsWith('Pod/default/'));
    expect(look(watched).box('band//0')?.label).toContain(`1 of ${ofSystem.length} unhealthy`);
  });

  it('a lost quorum is seen with and without the components', () => {
    const watched = running([WEB], { profile: 'ha' });
    for (const target of ['kind-control-plane2', 'kind-control-plane3'])
      watched.cluster.inject({ kind: 'node-power-off', target });
    watched.cluster.advance(100);
    expect(look(watched).text('etcd')).toContain('no quorum: 1 of 3');
    expect(look(watched, '').text('outage/etcd')).toContain('no quorum: 1 of 3');
  });

  it.each([
    ['scheduler', 'scheduler', 'etcd'],
    ['cni', 'cni@kind-worker', 'apiserver'],
    ['kube-proxy', 'rules/kind-worker', 'kubelet@kind-worker'],
    ['dns', 'Service/kube-system/kube-dns', 'users'],
    ['control-planes', 'tray/node/kind-control-plane', 'scheduler'],
    ['cloud', 'cloud-controller-manager', 'kubectl'],
  ])('a lesson that shows %s gets %s and no %s', (part, present, absent) => {
    const { box } = look(running(), undefined, { only: [part] });
    expect(box(present)).toBeDefined();
    expect(box(absent)).toBeUndefined();
  });
});

it('as SVG, text from the cluster stays text', () => {
  const watched = running();
  const backend = { service: { name: 'web', port: { number: 80 } } };
  const spec = { rules: [{ http: { paths: [{ path: '/<b>&', pathType: 'ImplementationSpecific', backend }] } }] };
  watched.cluster.apply([{ apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata: { name: 'web' }, spec }]);
  watched.cluster.advance(100);
  const svg = svgOf(look(watched), { title: 'Map' });
  expect(svg).toMatch(/<text [^>]*>API server<\/text>/);
  expect(svg).toContain('&#60;b&#62;&#38;');
  expect(svg).not.toContain('<b>');
});

it('the checks notice a missing pod, drop, rule or fault, and a pod on the wrong node', () => {
  const watched = running();
  watched.cluster.inject({ kind: 'image-pull-error' });
  watched.cluster.advance(10);
  const scene = look(watched);
  const claimsOf = (boxes: typeof scene.boxes) => falseClaims({ ...scene, boxes }, watched).join(' ');
  const without = (prefix: string) => claimsOf(scene.boxes.filter((box) => box !== scene.all(prefix)[0]));
  expect(without('Pod/')).toContain('exactly once');
  expect(without('drop/')).toContain('not its ready endpoints');
  expect(without('fault/')).toContain('cannot be seen');
  expect(claimsOf(scene.boxes.map((box) => ({ ...box, label: box.label?.replace('.244.', '.245.') })))).toContain(
    "node's rules",
  );
  const { x } = centre(scene.box('node/kind-worker')!);
  expect(claimsOf(scene.boxes.map((box) => (box.pods ? { ...box, x } : box)))).toContain('is not on kind-worker2');
  const [pod] = scene.all('Pod/');
  expect(claimsOf(scene.boxes.map((box) => (box === pod ? { ...box, width: 20 } : box)))).toContain('differ in size');
  const bead = { id: '1', sentAt: 0, points: [centre(pod!), { x: 0, y: 0 }], colour: BAD, radius: 6 };
  expect(falseClaims({ ...scene, beads: [bead] }, watched).join()).toContain('leaves its track');
});

it('the nodes show the versions of their kubelets only while those differ, and the newest stands out', () => {
  const watched = running([WEB], { workers: 2 });
  const versions = () =>
    ['kind-control-plane', 'kind-worker', 'kind-worker2'].map(
      (node) => /v1[\d.]+/.exec(look(watched).text(`node/${node}`))?.[0],
    );
  expect(versions()).toEqual([undefined, undefined, undefined]);
  expect(upgradeTargetOf(registeredNodes(watched.state), watched.state.machineNames())).toBeUndefined();
  watched.cluster.run(
    "ssh kind-worker 'apt-mark unhold kubelet; apt-get install -y kubelet=1.35.7-1.1; systemctl restart kubelet'",
  );
  watched.cluster.advance(15_000);
  expect(versions()).toEqual(['v1.35.6', 'v1.35.7', 'v1.35.6']);
  expect(look(watched).boxes.find(({ id }) => id === 'node/kind-worker')?.label).toContain('v1.35.7');
  const registered = registeredNodes(watched.state);
  const names = watched.state.machineNames();
  expect(versionNotes(registered, names, upgradeTargetOf(registered, names))).toMatchObject([
    { words: 'v1.35.7: 1', colour: BRAND },
    { words: 'v1.35.6: 2', colour: SOFT },
  ]);
});
