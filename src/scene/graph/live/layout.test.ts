// @module-tag slow

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { svgOf } from '../../../client/export/svg.ts';
import { createCluster } from '../../../engine/index.ts';
import { perform } from '../../../engine/inputs/acts/acts.ts';
import { bySuite, SEED } from '../../../engine/testing/effort.ts';
import { groupBy } from '../../../model/lists.ts';
import { isSystemKey, keyIn, splitKey } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { callingApps, objectsAlone } from '../../../testing/scenes/calling-apps.ts';
import { anyCluster, anyFocus, anySize, clusterOf, watch } from '../../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../../testing/scenes/flaws.ts';
import type { Scene } from '../../kit/scene.ts';
import { tileOf } from '../../kit/sheet/pods.ts';
import { linksOf } from '../simplifying/distinct.ts';
import { appsContextOf } from './context.ts';
import { liveGraphOf } from './graph.ts';
import { appsView } from './index.ts';
import { namespacesOf } from './namespaces.ts';

/** `SCENE_CLUSTERS=100 SCENE_SEED=7` tries more, and others. */
const seed = Number(process.env.SCENE_SEED ?? SEED);
const numRuns = Number(process.env.SCENE_CLUSTERS ?? bySuite({ ci: 1, long: 4 }));
const STAGE = { width: 1440, height: 728 };

const workloadsOf = (state: Mirror): string[] =>
  ['Deployment', 'StatefulSet', 'DaemonSet']
    .flatMap((kind) => state.keysOfKind(kind))
    .filter((key) => !isSystemKey(key));

/** A workload that has ready pods and others draws a tile for at least one of each. */
function hiddenPods(state: Mirror, { boxes }: Scene): string[] {
  const context = appsContextOf(state, {});
  const drawn = new Set(boxes.map(({ id }) => id));
  return context.apps.all
    .filter(({ key }) => drawn.has(key))
    .flatMap(({ key, pods }) =>
      [...groupBy(pods, (pod) => (tileOf(context, pod).state === 'ready' ? 'ready' : 'other'))]
        .filter(([, alike]) => !alike.some((pod) => drawn.has(keyIn(pod))))
        .map(([which]) => `${key} hides all of its ${which} pods.`),
    );
}

/** The sentence below the picture counts the cards of workloads. A card that several share says how many they are. */
function miscounted({ boxes, situation }: Scene): string[] {
  const counts = boxes
    .filter(({ id, layer }) => layer === 'card' && !id.startsWith('ReplicaSet/'))
    .map(({ label = '', selects }) => {
      const [, sharing] = /^(\d+) workloads:/.exec(label) ?? [];
      const kind = selects?.type === 'object' ? splitKey(selects.key).kind : '';
      return Number(sharing ?? [...WORKLOAD_KINDS, 'Pod'].includes(kind));
    });
  const cards = counts.reduce((sum, count) => sum + count, 0);
  return situation && !situation.lead.startsWith(`${cards} workload`) ? [`${cards} cards: ${situation.lead}`] : [];
}

function flawsAtRandom(state: Mirror, at: number, runs: number): string[] {
  const opened = fc
    .subarray(workloadsOf(state))
    .map((keys) => Object.fromEntries(keys.map((key) => [`open/${key}`, 'yes'])));
  const choices = fc.oneof(fc.constant({}), fc.constant({ 'namespace/kube-system': 'open' }), opened);
  return fc
    .sample(fc.tuple(anyFocus(state), choices, anySize), { seed: at, numRuns: runs })
    .flatMap(([focus, chosen, size]) => {
      const scene = appsView(state, { ...focus, choices: chosen, isLive: at % 2 === 0 }, size);
      const drawn = new Set(scene.boxes.map(({ id }) => id));
      const isFolded = (key: string) =>
        scene.boxes.some(({ id, action }) => id === `Namespace//${splitKey(key).namespace}` && action);
      const lost = [...workloadsOf(state), ...state.keysOfKind('Service')].filter(
        (key) => !isSystemKey(key) && !drawn.has(key) && !isFolded(key),
      );
      return [
        ...flawsOf(scene),
        ...hiddenPods(state, scene),
        ...miscounted(scene),
        ...lost.map((key) => `${key} is not drawn.`),
      ]
        .slice(0, 3)
        .map((flaw) => `${size.width}x${size.height}: ${flaw}`);
    });
}

it.each(fc.sample(anyCluster, { seed, numRuns }).map((spec, i) => [i, spec.trouble, spec] as const))(
  'random cluster %i (%s) is drawn without flaws at any size',
  (i, _trouble, spec) => expect(flawsAtRandom(clusterOf(spec).state, i, 15)).toEqual([]),
);

it('apps whose rollouts are stuck, whose pods restart and whose node is dead show their running pods, and are counted', {
  tags: 'long',
}, () => {
  const app = fc.record({ replicas: fc.integer({ min: 2, max: 9 }), isStuck: fc.boolean(), crashes: fc.boolean() });
  for (const [i, apps] of fc.sample(fc.array(app, { minLength: 4, maxLength: 6 }), { seed, numRuns }).entries()) {
    const { cluster, state } = watch(createCluster({ seed: seed + i }));
    for (const [n, { replicas }] of apps.entries())
      cluster.run(`kubectl create deployment app-${n} --image=nginx:1.27 --replicas=${replicas}`);
    cluster.run("kubectl create cronjob report --image=busybox --schedule='0 2 * * *'");
    cluster.advance(20_000);
    for (const [n, { isStuck, crashes }] of apps.entries()) {
      const pod = state.keysOfKind('Pod').find((key) => key.includes(`/app-${n}-`)) ?? '';
      if (crashes) perform(cluster, { act: 'inject', fault: { kind: 'container-crash', target: pod.slice(4) } });
      if (isStuck) cluster.run(`kubectl set image deployment/app-${n} nginx=nginx:no-such-tag`);
    }
    perform(cluster, { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker3' } });
    cluster.advance(60_000);
    expect(flawsAtRandom(state, i, 6), JSON.stringify(apps)).toEqual([]);
    expect(appsView(state, { hasControls: true }, STAGE).situation?.lead).toMatch(`${apps.length + 1} workloads`);
  }
});

it('any graph of calls, with circles, long names and several namespaces, is drawn without flaws', () => {
  const graph = fc.array(fc.array(fc.nat(13), { maxLength: 4 }), { minLength: 1, maxLength: 14 });
  const graphs = fc.sample(fc.tuple(graph, fc.constantFrom(1, 1, 3), fc.boolean()), { seed, numRuns: 8 * numRuns });
  for (const [i, [calls, namespaces, hasLongNames]] of graphs.entries()) {
    const state = objectsAlone(callingApps(calls, { namespaces, hasLongNames }));
    expect(flawsAtRandom(state, i, 4), JSON.stringify(calls)).toEqual([]);
    const wanted = calls.flatMap((callees, from) =>
      [...new Set(callees)].filter((to) => to !== from && to < calls.length),
    );
    const context = appsContextOf(state, {});
    const { arrows } = liveGraphOf(context, namespacesOf(context).open).graph;
    expect(appsView(state, {}, STAGE).wires).toHaveLength(arrows.length);
    // Each call is in exactly one arrowhead, however the arrows are merged.
    const heads = arrows.filter(({ type, to }) => type !== 'entrance' && to.type !== 'junction');
    expect(linksOf(heads).filter(({ to }) => state.object(to))).toHaveLength(wanted.length);
  }
});

it('100 namespaces fold, and each one opens', { tags: 'long' }, () => {
  const state = objectsAlone(
    callingApps(
      Array.from({ length: 100 }, () => []),
      { namespaces: 100 },
    ),
  );
  const scene = appsView(state, {}, STAGE);
  expect(flawsOf(scene)).toEqual([]);
  expect(scene.boxes.filter(({ id }) => id.startsWith('Namespace//team'))).toHaveLength(100);
  const last = 'Deployment/team-99/app-99';
  expect(scene.boxes.map(({ id }) => id)).not.toContain(last);
  for (const focus of [
    { choices: { 'namespace/team-99': 'open' } },
    { selection: { type: 'object', key: last } as const },
  ])
    expect(appsView(state, focus, STAGE).boxes.map(({ id }) => id)).toContain(last);
});

it('markup in an object stays text', () => {
  const [deployment, service] = callingApps([[]]).filter(({ kind }) => kind !== 'Namespace');
  // The API server refuses such a label, but a damaged file could hold one.
  const hostile = JSON.parse(JSON.stringify([deployment, service]).replaceAll('"app":"app-0"', '"app":"<b>&"'));
  const scene = appsView(objectsAlone(hostile), {}, STAGE);
  expect(flawsOf(scene)).toEqual([]);
  expect(textOf(scene.boxes)).toContain('app=<b>&');
  expect(svgOf(scene, { title: 'Apps' })).not.toContain('<b>');
});

it('an empty cluster says so', () =>
  expect(textOf(appsView(watch(createCluster({ seed: 1 })).state, {}, STAGE).boxes)).toContain(
    'There are no apps yet.',
  ));
