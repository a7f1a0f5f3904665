import fc from 'fast-check';
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { bySuite, SEED } from '../../engine/testing/effort.ts';
import { isReady } from '../../model/api/conditions.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { watch } from '../../testing/scenes/clusters.ts';
import { appManifest } from '../../testing/scenes/random-apps.ts';
import { topBarStatusOf } from './top-bar.ts';

const anyScaling = fc.record({ from: fc.nat(3), to: fc.integer({ min: 4, max: 7 }) });

it.each(fc.sample(anyScaling, { seed: SEED, numRuns: bySuite({ ci: 1, long: 6 }) }))(
  'counts the ready pods of the shown frame, however old the diagnosis is: %j',
  ({ from, to }) => {
    const { cluster, state } = watch(createCluster({ seed: 1 }));
    cluster.apply(appManifest([{ name: 'web', replicas: from, service: 'NodePort' }]));
    cluster.advance(30_000);
    cluster.run(`kubectl scale deployment web --replicas=${to}`);
    const { findings } = cluster.diagnosis();
    const seen = new Set<number>();
    while (!seen.has(to) && cluster.now < 90_000) {
      cluster.advance(100);
      const ready = (cluster.list('Pod', 'default') as Pod[]).filter(isReady).length;
      const { text } = topBarStatusOf(state, { findings, health: [] });
      if (ready < to) expect(text).toContain(`${ready} of ${to}`);
      else expect(text).not.toContain(`of ${to}`);
      seen.add(ready);
    }
    expect([...seen]).toEqual(expect.arrayContaining([from, to]));
  },
);
