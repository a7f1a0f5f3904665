// @module-tag slow

/** In free play the picture stays: only a node or a workload that comes or goes may move a column. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { bySuite, SEED, sampleInCi } from '../../engine/testing/effort.ts';
import { answered } from '../../headless/scene.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { ingressNginx } from '../../model/install-files/add-ons.ts';
import { isSystemKey, keyIn } from '../../model/objects/keys.ts';
import { podState } from '../../model/pods/pod-status.ts';
import '../../words/index.ts';
import { falseClaims } from '../../testing/map/claims.ts';
import { callsThatLookHealthy, HueWatch, namelessRows } from '../../testing/map/hues-and-names.ts';
import { isBelowNodes } from '../../testing/map/owners.ts';
import { wordCount } from '../../testing/pictures/flaws.ts';
import { anyFocus, type Watched, watch } from '../../testing/scenes/clusters.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { appManifest, THREE_TIERS, type Tier } from '../../testing/scenes/random-apps.ts';
import { anyIncident, anySituation, bringAbout } from '../../testing/scenes/situations.ts';
import { callsCutOff } from '../../ui/session/diagnosis/store.ts';
import { FREE_PLAY } from '../../ui/session/free-play.ts';
import { BAD } from '../kit/colours.ts';
import type { Focus } from '../kit/focus.ts';
import { bottom, type Size } from '../kit/geometry.ts';
import type { Scene } from '../kit/scene.ts';
import { combined } from '../kit/staging.ts';
import { mapAt } from './index.ts';

/** What the bars leave of 1440 × 900, of 1280 × 720 and of a phone. */
const STAGES: readonly [Size, Size, Size] = [
  { width: 1440, height: 748 },
  { width: 1280, height: 584 },
  { width: 388, height: 628 },
];

/** What the open dock leaves of the first two. */
const ABOVE_DOCK: readonly Size[] = [
  { width: 1440, height: 540 },
  { width: 1280, height: 384 },
];

function look(watched: Watched, stage: Size, focus: Focus = {}): Scene {
  return answered(
    mapAt('map'),
    watched,
    { ...focus, staging: combined(FREE_PLAY, focus.staging), isLive: true, hasControls: true },
    stage,
  );
}

function running(tiers: readonly Tier[], workers = 3): Watched {
  const watched = watch(createCluster({ seed: 1, workers }));
  watched.cluster.apply(appManifest(tiers));
  watched.cluster.advance(40_000);
  watched.cluster.ask({ to: `Service/default/${tiers[0]?.name}`, perSecond: 10, followsCalls: true });
  watched.cluster.advance(3_000);
  return watched;
}

const columnsIn = ({ boxes }: Scene): string[] =>
  boxes.filter(({ id }) => id.startsWith('tray/')).map(({ id, x, y, width }) => `${id} at ${x}, ${y}, ${width} wide`);

/** The first word or words of each plate, agent and component. What follows them is status. */
const namesIn = ({ boxes }: Scene): string[] =>
  boxes
    .filter(({ id }) =>
      /^(node\/[^/]+|(kubelet|kube-proxy|containerd)@.+|apiserver|etcd|scheduler|controller-manager)$/.test(id),
    )
    .map(({ id, marks }) => `${id}: ${marks.find((mark) => mark.type === 'text')?.text}`);

const anyClick = fc.oneof(
  { weight: 4, arbitrary: anyIncident.map((incident) => ({ does: 'act', incident }) as const) },
  fc.constant({ does: 'act', incident: { name: 'wrongSelector', pick: 0, thenMs: 2_000 } } as const),
  fc.record({ does: fc.constant('rewind' as const), pick: fc.nat(99) }),
  fc.record({ does: fc.constant('users' as const), pick: fc.nat(99) }),
);
const anyVisit = fc.record({ situation: anySituation, clicks: fc.array(anyClick, { minLength: 5, maxLength: 7 }) });
const visits = fc.sample(fc.noBias(anyVisit), {
  seed: Number(process.env.SCENE_SEED ?? SEED),
  numRuns: Number(process.env.SCENE_CLUSTERS ?? bySuite({ ci: 1, long: 10 })),
});

it.each(visits.map((visit, i) => [i, visit] as const))(
  'in visit %i, no act, step, rewind, selection or terminal moves a column or takes a name or a hue',
  (i, { situation: { options, manifest }, clicks }) => {
    let watched = watch(createCluster({ seed: 1, ...options }));
    watched.cluster.apply(manifest);
    watched.cluster.advance(40_000);
    const past = [watched.cluster.fork()];
    const seen = new Map<Size, { readonly structure: string; readonly scene: Scene }>();
    const hueWatch = new HueWatch();
    let hues: Scene['hues'] = {};
    const expectSteady = (after: string): void => {
      const { state } = watched;
      const cutOff = callsCutOff(watched.cluster.diagnosis());
      for (const stage of [...STAGES, ...ABOVE_DOCK])
        for (const { step, selection } of fc.sample(anyFocus(state), {
          seed: i + Math.floor(state.now),
          numRuns: 2,
        })) {
          const before = seen.get(stage);
          const { order, homes, columns } = before?.scene ?? {};
          const key = selection?.type === 'object' ? selection.key : '';
          // To select what is folded away is to ask for it.
          const isDrawn = before?.scene.boxes.some(
            ({ id }) => id === key.replace('Node//', 'node/') || id === `ground/${key}`,
          );
          const focus = {
            step,
            cutOff,
            memory: { order, homes, columns, hues },
            selection: isDrawn && !isSystemKey(key) ? selection : null,
          };
          const scene = look(watched, stage, focus);
          hues = scene.hues;
          const structure = `${state.machineNames()} ${scene.columns?.workloads}`;
          const where = `${JSON.stringify(options)}, ${stage.width} × ${stage.height} px, after ${after}`;
          if (before?.structure === structure) {
            expect(columnsIn(scene), where).toEqual(columnsIn(before.scene));
            expect(namesIn(scene), where).toEqual(namesIn(before.scene));
          }
          for (const [uid, ids] of Object.entries(homes ?? {})) {
            const service = watched.cluster.list('Service').find(({ metadata }) => metadata.uid === uid);
            if (service && ids.some((id) => scene.rows?.includes(id)))
              expect(scene.rows, where).not.toContain(`row/${keyIn(service)}`);
          }
          expect(falseClaims(scene, watched), where).toEqual([]);
          expect(hueWatch.flawsOf(scene, watched), where).toEqual([]);
          expect(callsThatLookHealthy(scene, cutOff), where).toEqual([]);
          expect(namelessRows(scene, watched), where).toEqual([]);
          seen.set(stage, { structure, scene });
        }
    };
    expectSteady('the start');
    for (const click of clicks) {
      const { cluster, state } = watched;
      if (click.does === 'rewind') watched = watch(past[click.pick % past.length]!.fork());
      else if (click.does === 'act') bringAbout(click.incident, watched);
      else {
        const services = state.keysOfKind('Service').filter((key) => !isSystemKey(key));
        const to = services[click.pick % services.length];
        if (to !== undefined) cluster.ask({ to, perSecond: 5 });
      }
      watched.cluster.advance(click.does === 'act' ? click.incident.thenMs : 1_000);
      // A new workload may open its nodes.
      if (click.does === 'act' && click.incident.name === 'secondApp') watched.cluster.advance(6_000);
      past.push(watched.cluster.fork());
      expectSteady(click.does === 'act' ? click.incident.name : click.does);
    }
    const [first] = watched.cluster.list('Deployment', 'default');
    if (first) watched.cluster.run(`kubectl delete deployment ${first.metadata.name} --wait=false`);
    watched.cluster.advance(40_000);
    const last = look(watched, STAGES[0], { memory: { hues } });
    expect(hueWatch.flawsOf(last, watched), 'after a workload has gone').toEqual([]);
  },
);

it('leaves a Service in its row while its selector matches nothing, and cuts off only its drops', () => {
  const watched = running(THREE_TIERS);
  const { name } = THREE_TIERS[0] as Tier;
  const places = ({ boxes }: Scene): string[] =>
    boxes.filter(({ id }) => /^(ground|pipe|Pod|Service)\//.test(id)).map(({ id, y }) => `${id} at ${y}`);
  const hasDrops = ({ boxes }: Scene): boolean =>
    boxes.some(
      ({ id, aliases }) => /^(drop|stray)\//.test(id) && aliases?.includes(`endpoints/Service/default/${name}`),
    );
  const before = STAGES.map((stage) => look(watched, stage));
  watched.cluster.run(`kubectl patch service ${name} -p '{"spec":{"selector":{"app":"typo"}}}'`);
  watched.cluster.advance(10_000);
  for (const [i, stage] of STAGES.entries()) {
    const first = before[i] as Scene;
    const scene = look(watched, stage, { memory: { order: first.order, homes: first.homes, columns: first.columns } });
    expect(places(scene)).toEqual(places(first));
    expect([hasDrops(first), hasDrops(scene)]).toEqual([true, false]);
    expect(scene.homes).toEqual(first.homes);
    if (i === 0) {
      const words = (prefix: string): string => textOf(scene.boxes.filter(({ id }) => id.startsWith(prefix)));
      expect(words(`Service/default/${name}`)).toContain('app=typo');
      expect(words(`word/Pod/default/${name}`)).toContain(`app=${name}`);
    }
    expect(falseClaims(scene, watched)).toEqual([]);
  }
});

it('puts a Service whose selector has never matched into the row of the pods that it just misses', () => {
  const watched = running(THREE_TIERS);
  watched.cluster.apply(
    '{apiVersion: v1, kind: Service, metadata: {name: typo}, spec: {selector: {app: seets}, ports: [{port: 80}]}}',
  );
  watched.cluster.advance(5_000);
  const scene = look(watched, STAGES[0]);
  expect(scene.rows).not.toContain('row/Service/default/typo');
  expect(textOf(scene.boxes.filter(({ id }) => id === 'Service/default/typo'))).toContain('app=seets');
  expect(falseClaims(scene, watched)).toEqual([]);
});

it('puts a new workload last, unless it calls one that is there', () => {
  const watched = running([{ name: 'shop', service: 'NodePort' }]);
  let scene = look(watched, STAGES[0]);
  const after = (tier: Tier, calls?: string): string[] => {
    watched.cluster.apply(appManifest([tier]));
    if (calls) watched.cluster.run(`kubectl set env deployment/${tier.name} API_URL=http://${calls}`);
    watched.cluster.advance(10_000);
    scene = look(watched, STAGES[0], { memory: { order: scene.order, arrivals: scene.arrivals } });
    return (scene.rows ?? []).flatMap((id) => /^Deployment\/default\/(.+)/.exec(id)?.[1] ?? []);
  };
  after({ name: 'dispatch', service: 'NodePort' });
  watched.cluster.ask({ to: 'Service/default/dispatch', perSecond: 5 });
  expect(after({ name: 'tracker', service: 'NodePort' })).toEqual(['shop', 'dispatch', 'tracker']);
  expect(after({ name: 'front' }, 'tracker')).toEqual(['shop', 'dispatch', 'front', 'tracker']);
});

it('paints no rule red while a pod leaves or an app starts, and all requests are served', () => {
  const watched = running([{ name: 'shop', replicas: 5, service: 'NodePort' }]);
  const { cluster } = watched;
  const expectNoRed = (key: string): void => {
    for (let ms = 0; ms < 4_000; ms += Math.max(4, ms / 3)) {
      cluster.advance(Math.max(4, ms / 3));
      cluster.publish();
      for (const stage of [STAGES[0], STAGES[2]]) {
        const { boxes } = look(watched, stage, { selection: { type: 'object', key } });
        const rules = boxes.filter(({ id }) => /^rule(s\/|-card$)/.test(id));
        expect(rules.length).toBeGreaterThan(0);
        expect(rules.filter(({ marks }) => marks.some((mark) => Object.values(mark).includes(BAD)))).toEqual([]);
      }
    }
  };
  cluster.run(`kubectl delete pod ${cluster.list('Pod', 'default')[0]?.metadata.name} --wait=false`);
  expectNoRed('Service/default/shop');
  cluster.apply(appManifest([{ name: 'tracker', service: 'NodePort' }]));
  expectNoRed('Service/default/tracker');
});

it('on a phone, the count of restarts leaves the icon of a small pod free', () => {
  const watched = running(THREE_TIERS);
  watched.cluster.inject({ kind: 'node-reboot', target: 'kind-worker' });
  watched.cluster.advance(120_000);
  const counted = look(watched, STAGES[2]).boxes.filter(
    ({ id, width, marks }) =>
      id.startsWith('Pod/') && width < 48 && marks.some((mark) => mark.type === 'text' && mark.text === '1'),
  );
  expect(counted.length).toBeGreaterThan(0);
  for (const { marks, height } of counted) {
    const pill = marks.findLast((mark) => mark.type === 'rect');
    expect(pill && pill.y + pill.height).toBeLessThan(0.25 * height);
  }
});

it('has the control plane and no street, whatever the story is about', () => {
  const watched = running([{ name: 'shop', service: 'NodePort' }]);
  const step = { actors: ['scheduler@kind-control-plane'], parts: [], objects: [], messages: [] };
  const usual = look(watched, STAGES[0]);
  expect(namesIn(usual)).toContain('apiserver: API server');
  expect(look(watched, STAGES[0], { story: [step] }).boxes).toEqual(usual.boxes);
  const traffic = look(watched, STAGES[0], { choices: { layers: 'traffic' } });
  expect(textOf(traffic.boxes)).toContain('100');
  expect(textOf(traffic.boxes)).not.toMatch(/API server|customers/);
});

it('on a phone, each of three tiers has its record in the API server, and a selected Deployment its ReplicaSet', () => {
  const watched = running(THREE_TIERS);
  const rows = look(watched, STAGES[2]).rows?.filter((id) => /^\w+\/default\//.test(id)) ?? [];
  expect(rows).toHaveLength(3);
  for (const key of rows) {
    // The selection comes before the row that the sentence is about.
    const step = { actors: [], parts: [], objects: rows.slice(0, 1), messages: [] };
    const { boxes } = look(watched, STAGES[2], { step, selection: { type: 'object', key } });
    const records = boxes.filter(({ id }) => rows.includes(id) || id.startsWith('ReplicaSet/'));
    expect(records.every((record) => isBelowNodes(boxes, record))).toBe(true);
    expect(records.map(({ id }) => id)).toEqual(expect.arrayContaining(rows));
    const set = key.replace('Deployment/', 'ReplicaSet/');
    expect(records.some(({ id }) => id.startsWith(set))).toBe(true);
  }
});

it('on a phone, a note about a dead node begins with "but" only after the status that it qualifies', () => {
  const watched = running([
    { name: 'shop', replicas: 3, service: 'NodePort' },
    { name: 'cache', service: 'none' },
  ]);
  watched.cluster.inject({ kind: 'node-power-off', target: 'kind-worker2' });
  watched.cluster.advance(2_000);
  const headingAt = (width: number): string =>
    textOf(look(watched, { ...STAGES[2], width }).boxes.filter(({ id }) => id === 'Deployment/default/shop'));
  expect(headingAt(310)).toBe('Deployment shop worker2 is off');
  expect(headingAt(520)).toMatch(/3 of 3.* but worker2 is off/);
});

it('keeps the open nodes of a larger cluster until the reader opens another', () => {
  const watched = running([{ name: 'web', replicas: 2 }], 12);
  const first = look(watched, STAGES[0]);
  const folded = watched.state.machineNames().findLast((node) => !first.columns?.open.includes(node));
  watched.cluster.inject({ kind: 'node-power-off', target: folded });
  watched.cluster.advance(60_000);
  expect(columnsIn(look(watched, STAGES[0], { memory: { columns: first.columns } }))).toEqual(columnsIn(first));
  const opened = look(watched, STAGES[0], {
    memory: { columns: first.columns },
    selection: { type: 'object', key: `Node//${folded}` },
  });
  expect(columnsIn(opened).join()).toContain(`tray/node/${folded} `);
  expect(columnsIn(look(watched, STAGES[0], { memory: { columns: opened.columns } }))).toEqual(columnsIn(opened));
});

it.each(sampleInCi([4, 5, 6, 9], 2))('with %i workloads, every failing pod keeps its words', (count) => {
  const tiers = Array.from({ length: count }, (_, i) => ({ name: `app${i}`, replicas: [3, 3, 6, 1][i] ?? 1 }));
  const watched = running(tiers);
  for (const name of ['app1', 'app2', 'app3'])
    watched.cluster.run(`kubectl set image deployment/${name} main=nginx:1.72`);
  watched.cluster.advance(30_000);
  const failing = watched.cluster.list('Pod', 'default').filter((pod) => podState(pod as Pod).text.includes('Image'));
  expect(failing.length).toBeGreaterThan(3);
  for (const stage of [...STAGES.slice(0, 2), ...ABOVE_DOCK]) {
    const scene = look(watched, stage);
    for (const pod of failing as Pod[]) {
      const { name, labels } = pod.metadata;
      const ids = [`word/Pod/default/${name}`, `word/Deployment/default/${labels?.app}/node/${pod.spec.nodeName}`];
      const words = textOf(scene.boxes.filter(({ id }) => ids.includes(id)));
      expect(words, `${name}, ${stage.width} × ${stage.height} px`).toMatch(/ImagePullBackOff|ErrImagePull/);
    }
    expect(falseClaims(scene, watched)).toEqual([]);
  }
});

it('with an ingress controller on the control plane, a failing pod keeps its words and no plate hides an agent', () => {
  const watched = running(THREE_TIERS);
  const { cluster } = watched;
  cluster.apply(ingressNginx('minikube', { 'node-role.kubernetes.io/control-plane': '' }));
  cluster.advance(60_000);
  cluster.run('kubectl create ingress web --class=nginx --rule=/*=tickets:80');
  cluster.run('kubectl set image deployment/seats main=nginx:1.72');
  cluster.ask({ to: 'Service/default/tickets', perSecond: 3 });
  const isBackingOff = () =>
    cluster.list('Pod', 'default').some((pod) => podState(pod as Pod).text === 'ImagePullBackOff');
  for (let i = 0; i < 60 && !isBackingOff(); i++) cluster.advance(1_000);
  for (const lower of [0, 70]) {
    const height = STAGES[0].height - lower;
    const scene = look(watched, { ...STAGES[0], height });
    const box = (id: string) => scene.boxes.find((one) => one.id === id)!;
    expect(columnsIn(scene)).toHaveLength(4);
    expect(textOf(scene.boxes.filter(({ id }) => id.startsWith('word/')))).toMatch(/ImagePull ?BackOff/);
    expect(scene.height, 'the map does not scroll').toBeLessThanOrEqual(height + 1);
    const pinnedAt = height - box('node/kind-worker').height;
    expect(bottom(box('kube-proxy@kind-worker'))).toBeLessThanOrEqual(pinnedAt);
    expect(falseClaims(scene, watched)).toEqual([]);
  }
});

it('on a phone, an agent that acts has its name, and the row stays a row', () => {
  const watched = running(THREE_TIERS);
  for (const [agent, name] of [
    ['kube-proxy', 'kube-proxy'],
    ['kubelet', 'kubelet'],
    ['containerd', 'runtime'],
  ]) {
    const address = `${agent}@kind-worker`;
    const scene = look(watched, STAGES[2], { step: { actors: [address], parts: [], objects: [], messages: [] } });
    expect(textOf(scene.boxes.filter(({ id }) => id.endsWith(address)))).toBe(name);
    expect(falseClaims(scene, watched)).toEqual([]);
  }
});

it('three tiers with a dead node have at most 160 words, in free play and on the map of the machines', () => {
  const inFreePlay = running(THREE_TIERS);
  const plain = watch(createCluster({ seed: 1 }));
  plain.cluster.apply(appManifest(THREE_TIERS));
  plain.cluster.advance(40_000);
  plain.cluster.ask({ to: 'Service/default/tickets', perSecond: 10 });
  const clusters = [inFreePlay.cluster, plain.cluster];
  for (const cluster of clusters) cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
  for (const ms of [20_000, 35_000, 305_000]) {
    for (const cluster of clusters) cluster.advance(ms);
    const machines = answered(mapAt('machines'), plain, { hasControls: true }, { width: 1440, height: 750 });
    for (const scene of [machines, ...STAGES.map((stage) => look(inFreePlay, stage))])
      expect(wordCount(scene), textOf(scene.boxes)).toBeLessThanOrEqual(160);
  }
});
