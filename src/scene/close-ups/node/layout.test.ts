// @module-tag slow

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { bySuite, SEED } from '../../../engine/testing/effort.ts';
import { answered } from '../../../headless/scene.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { anyCluster, anyFocus, anySize, clusterOf, type Watched } from '../../../testing/scenes/clusters.ts';
import { flawsOf } from '../../../testing/scenes/flaws.ts';
import type { Focus } from '../../kit/focus.ts';
import type { Size } from '../../kit/geometry.ts';
import type { Scene, View } from '../../kit/scene.ts';
import { nodeView, podView } from './index.ts';
import { TROUBLED, WEB } from './test-pods.ts';

/** `SCENE_CLUSTERS=100 SCENE_SEED=7` tries more, and others. */
const clusters = fc.sample(anyCluster, {
  seed: Number(process.env.SCENE_SEED ?? SEED),
  numRuns: Number(process.env.SCENE_CLUSTERS ?? bySuite({ ci: 1, long: 6 })),
});

/** The scene at first, and after each press of some control that folds or unfolds. */
function pressed(view: View, watched: Watched, focus: Focus, size: Size, presses: readonly number[]): Scene[] {
  const choices: Record<string, string> = {};
  const scenes = [answered(view, watched, focus, size)];
  for (const press of presses) {
    const actions = scenes.at(-1)?.boxes.flatMap(({ action }) => (action?.do === 'choose' ? action : [])) ?? [];
    const action = actions[press % actions.length];
    if (action !== undefined) choices[action.name] = action.value;
    scenes.push(answered(view, watched, { ...focus, choices }, size));
  }
  return scenes;
}

it.each(clusters.map((spec, i) => [i, JSON.stringify(spec.options), spec.trouble, spec] as const))(
  'the nodes and pods of random cluster %i (%s, %s) are drawn without flaws at any size',
  (i, _options, _trouble, spec) => {
    const mode = i % 2 === 0 ? 'iptables' : 'nftables';
    const watched = clusterOf({ ...spec, options: { ...spec.options, proxyConfig: { mode } } });
    const { cluster, state } = watched;
    cluster.apply([...WEB, ...TROUBLED]);
    cluster.advance(25_000);
    cluster.run('kubectl delete pod twelve --wait=false');
    cluster.advance(2_000);
    const pods = [...state.keysOfKind('Pod'), 'Pod/default/nobody'].map(splitKey);
    const nodes = [...state.machineNames(), 'nowhere'];
    const anyView = fc.oneof(
      fc.constantFrom(...nodes).map(nodeView),
      fc.constantFrom(...pods).map(({ namespace, name }) => podView(namespace, name)),
      fc.constantFrom('exits', 'deaf', 'no-image', 'twelve').map((name) => podView('default', name)),
    );
    const cases = fc.tuple(anyView, anyFocus(state), anySize, fc.array(fc.nat(), { maxLength: 3 }));
    const flaws = fc.sample(cases, { seed: i, numRuns: 50 }).flatMap(([view, focus, size, presses]) =>
      // The first is what the page shows before the engine has answered.
      [view(state, focus, size), ...pressed(view, watched, focus, size, presses)]
        .flatMap(flawsOf)
        .map((flaw) => `${size.width}x${size.height}: ${flaw}`),
    );
    expect([...new Set(flaws)].slice(0, 8)).toEqual([]);

    for (const [node, size] of fc.sample(fc.tuple(fc.constantFrom(...nodes), anySize), { seed: i, numRuns: 6 })) {
      const drawn = new Set(answered(nodeView(node), watched, {}, size).boxes.map(({ id }) => id));
      expect(state.podsOnNode(node).filter((key) => !drawn.has(key))).toEqual([]);
    }
  },
);
