import fc from 'fast-check';
import { expect, it } from 'vitest';
import { svgOf } from '../../../client/export/svg.ts';
import type { Mirror } from '../../../client/mirror/mirror.ts';
import { createCluster } from '../../../engine/index.ts';
import { bySuite, SEED } from '../../../engine/testing/effort.ts';
import { isSystemKey, splitKey } from '../../../model/objects/keys.ts';
import { callingApps, objectsAlone } from '../../testing/calling-apps.ts';
import { anyCluster, anyFocus, anySize, clusterOf, watch } from '../../testing/clusters.ts';
import { flawsOf, textOf } from '../../testing/flaws.ts';
import { linksOf } from '../simplifying/distinct.ts';
import { appsContextOf } from './context.ts';
import { liveGraphOf } from './graph.ts';
import { appsView } from './index.ts';
import { namespacesOf } from './namespaces.ts';

/** `SCENE_CLUSTERS=100 SCENE_SEED=7` tries more, and others. */
const seed = Number(process.env.SCENE_SEED ?? SEED);
const numRuns = Number(process.env.SCENE_CLUSTERS ?? bySuite({ ci: 2, long: 4 }));
const STAGE = { width: 1440, height: 728 };

const workloadsOf = (state: Mirror): string[] =>
  ['Deployment', 'StatefulSet', 'DaemonSet']
    .flatMap((kind) => state.keysOfKind(kind))
    .filter((key) => !isSystemKey(key));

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
      return [...flawsOf(scene), ...lost.map((key) => `${key} is not drawn.`)]
        .slice(0, 3)
        .map((flaw) => `${size.width}x${size.height}: ${flaw}`);
    });
}

it.each(fc.sample(anyCluster, { seed, numRuns }).map((spec, i) => [i, spec.trouble, spec] as const))(
  'random cluster %i (%s) is drawn without flaws at any size',
  (i, _trouble, spec) => expect(flawsAtRandom(clusterOf(spec).state, i, 15)).toEqual([]),
);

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

it('100 namespaces fold, and each one opens', () => {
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
