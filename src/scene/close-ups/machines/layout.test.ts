import fc from 'fast-check';
import { expect, it } from 'vitest';
import { bySuite, SEED } from '../../../engine/testing/effort.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import { isSystemKey } from '../../../model/keys.ts';
import { anyCluster, anyFocus, anySize, clusterOf } from '../../testing/clusters.ts';
import { flawsOf } from '../../testing/flaws.ts';
import { machinesView } from './index.ts';

/** `SCENE_CLUSTERS=100 SCENE_SEED=7` tries more, and others. */
const clusters = fc.sample(anyCluster, {
  seed: Number(process.env.SCENE_SEED ?? SEED),
  numRuns: Number(process.env.SCENE_CLUSTERS ?? bySuite({ ci: 2, long: 8 })),
});

it.each(clusters.map((spec, i) => [i, JSON.stringify(spec.options), spec.trouble, spec] as const))(
  'random cluster %i (%s, %s) is drawn without flaws at any size',
  (i, _options, _trouble, spec) => {
    const { state } = clusterOf(spec);
    const flawed = fc.sample(fc.tuple(anyFocus(state), anySize), { seed: i, numRuns: 40 }).flatMap(([focus, size]) =>
      flawsOf(machinesView(state, focus, size))
        .slice(0, 3)
        .map((flaw) => `${size.width}x${size.height} ${focus.only ?? ''}: ${flaw}`),
    );
    expect(flawed).toEqual([]);

    for (const size of fc.sample(anySize, { seed: i, numRuns: 6 })) {
      const pages = Array.from({ length: 30 }, (_, page) =>
        machinesView(state, { hasControls: true, choices: { page: `${page}` } }, size),
      );
      const drawn = new Set(pages.flatMap(({ boxes }) => boxes.map(({ id }) => id)));
      const isCounted = (key: string) => {
        const node = state.object<Pod>(key)?.spec.nodeName;
        return (
          drawn.has(`pods/${node ?? 'scheduler'}`) ||
          (state.machine(node ?? '')?.role === 'control-plane' && drawn.has('pods/control-plane'))
        );
      };
      const missing = [
        ...state.keysOfKind('Node').map((key) => key.replace('Node//', 'node/')),
        ...['Deployment', 'StatefulSet', 'DaemonSet', 'Service'].flatMap((kind) => state.keysOfKind(kind)),
        ...state.keysOfKind('Pod').filter((key) => !isCounted(key)),
      ].filter((key) => !isSystemKey(key) && !drawn.has(key));
      expect(missing.slice(0, 3), JSON.stringify(size)).toEqual([]);
    }
  },
);
