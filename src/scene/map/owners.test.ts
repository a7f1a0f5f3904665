import fc from 'fast-check';
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { bySuite, SEED, sampleInCi } from '../../engine/testing/effort.ts';
import { answered } from '../../headless/scene.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import '../../words/index.ts';
import { falseClaims } from '../../testing/map/claims.ts';
import { anySize, type Watched, watch } from '../../testing/scenes/clusters.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { appManifest, THREE_TIERS } from '../../testing/scenes/random-apps.ts';
import type { Focus } from '../kit/focus.ts';
import type { Size } from '../kit/geometry.ts';
import type { Scene } from '../kit/scene.ts';
import { illustration } from '../kit/staging.ts';
import { mapAt } from './index.ts';

/** What windows of 1440 × 900 and 1280 × 720 leave for the map. */
const LARGE = { width: 1440, height: 750 };
const SMALL = { width: 1280, height: 570 };

function running(tiers = THREE_TIERS): Watched {
  const watched = watch(createCluster({ seed: 1 }));
  watched.cluster.apply(appManifest(tiers));
  watched.cluster.advance(40_000);
  watched.cluster.ask({ to: 'Service/default/tickets', perSecond: 2 });
  watched.cluster.advance(2_000);
  return watched;
}

function look(watched: Watched, size: Size, focus: Focus = {}): Scene {
  const scene = answered(mapAt('machines'), watched, { hasControls: true, ...focus }, size);
  expect(falseClaims(scene, watched), `${size.width}x${size.height}`).toEqual([]);
  return scene;
}

const wordsOf = ({ boxes }: Scene, prefix: RegExp): string[] =>
  boxes.filter(({ id }) => prefix.test(id)).map((box) => textOf([box]));
const placesIn = ({ boxes }: Scene) =>
  boxes.filter(({ id }) => /^(ground|tray)\//.test(id)).map(({ id, x, y, width, height }) => [id, x, y, width, height]);
const podsOf = ({ state }: Watched): string[] => state.keysOfKind('Pod').filter((key) => key.includes('/default/'));

it.each(sampleInCi([SMALL, LARGE], 1))(
  'three tiers show their ReplicaSets at rest, in a rollout and with a dead node: %j',
  (size) => {
    const watched = running();
    const sets = (): string[] => wordsOf(look(watched, size), /^ReplicaSet\//);
    expect(sets()).toEqual(['ReplicaSet', 'ReplicaSet']);
    for (const { id, selects } of look(watched, size).boxes.filter(({ id }) => id.startsWith('ReplicaSet/')))
      expect(selects).toEqual({ type: 'object', key: id });
    watched.cluster.run('kubectl set image deployment/tickets main=nginx:1.28');
    watched.cluster.advance(1_000);
    // In a low row, two that share a line have room only for their versions.
    expect(sets().join()).toMatch(/^(1.27,1.28|ReplicaSet 1.27.*,ReplicaSet 1.28.*),ReplicaSet$/);
    watched.cluster.advance(60_000);
    watched.cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
    watched.cluster.advance(55_000);
    // The previous one needs a line to spare.
    expect(sets().join()).toMatch(/^(ReplicaSet 1.27.*,)?(ReplicaSet )?1.28.*,ReplicaSet$/);
    expect(textOf(look(watched, size).boxes)).toContain('eviction in');
  },
);

it('a deleted ReplicaSet leaves its pods in their row, and comes back beside them', () => {
  const watched = running(THREE_TIERS.slice(0, 1));
  const before = placesIn(look(watched, SMALL));
  const seen = new Set<string>();
  watched.cluster.run('kubectl delete replicaset --all --wait=false');
  for (const ms of [0, 5, 5, 10, 20, 50, 500, 60_000]) {
    watched.cluster.advance(ms);
    const scene = look(watched, SMALL);
    expect(placesIn(scene)).toEqual(before);
    expect(wordsOf(scene, /^Service\//)).toHaveLength(1);
    seen.add(wordsOf(scene, /^(ReplicaSet|deleted)\//).join(' + '));
  }
  expect([...seen].join('\n')).toMatch(/^ReplicaSet deleted \+ ReplicaSet( wants \d)?$/m);
  expect(wordsOf(look(watched, SMALL), /^(ReplicaSet|deleted)\//)).toEqual(['ReplicaSet']);
});

it('a CronJob shows the Job that runs, and counts those that are complete', () => {
  const watched = running(THREE_TIERS.slice(0, 1));
  watched.cluster.run('kubectl create cronjob report --image=busybox --schedule="* * * * *" -- sleep 30');
  watched.cluster.advance(200_000);
  const seen = [0, 20_000, 20_000].map((ms) => {
    watched.cluster.advance(ms);
    return wordsOf(look(watched, LARGE), /^Job\//).join();
  });
  expect(seen.join(' | ')).toMatch(/[23] Jobs,Job/);
});

it('a restart stays on its pod and in the table, but not on the wall without the API server', () => {
  const watched = running();
  const pod = 'Pod/default/ledger-0';
  watched.cluster.inject({ kind: 'container-crash', target: 'default/ledger-0' });
  watched.cluster.advance(900_000);
  const count = (focus: Focus): string[] => {
    const scene = answered(mapAt('machines'), watched, { choices: { layers: 'traffic' }, ...focus }, LARGE);
    return wordsOf(scene, new RegExp(`^${pod}$`));
  };
  expect(count({})).toEqual(['1']);
  expect(count({ staging: illustration([]) })).toEqual(['']);
  expect(look(watched, SMALL).table?.rows.flatMap(({ cells }) => cells)).toContain('ledger-0: Ready, 1 restart');
});

const ACTS = [
  'kubectl delete replicaset -l app=tickets --wait=false',
  'kubectl rollout restart deployment/tickets',
  'kubectl set image deployment/seats main=nginx:no-such-tag',
  'kubectl set resources deployment/tickets --requests=cpu=64',
  'kubectl scale deployment/seats --replicas=0',
  'kubectl scale deployment/tickets --replicas=7',
  'crash',
];

it('ReplicaSets and restarts are drawn truly at any size, and move no row', { tags: 'long' }, () => {
  const step = fc.tuple(fc.constantFrom(...ACTS), fc.constantFrom(10, 60, 700, 15_000), fc.nat(), anySize);
  const numRuns = bySuite({ ci: 2, long: 10 });
  for (const steps of fc.sample(fc.array(step, { minLength: 4, maxLength: 5 }), { seed: SEED, numRuns })) {
    const watched = running();
    const before = placesIn(look(watched, LARGE));
    for (const [act, ms, pick, size] of steps) {
      const pods = podsOf(watched).filter((key) => {
        const pod = watched.state.object<Pod>(key);
        return pod?.status?.phase === 'Running' && !pod.metadata.deletionTimestamp;
      });
      if (act !== 'crash') watched.cluster.run(act);
      else watched.cluster.inject({ kind: 'container-crash', target: pods[pick % pods.length]?.replace('Pod/', '') });
      watched.cluster.advance(ms);
      for (const one of [size, SMALL]) look(watched, one);
      expect(placesIn(look(watched, LARGE)), act).toEqual(before);
    }
  }
});

it('does not let the tag of an image read as the revision of a ReplicaSet', () => {
  const watched = watch(createCluster({ seed: 1 }));
  watched.cluster.run('kubectl create deployment cache --image=redis:7');
  watched.cluster.advance(20_000);
  watched.cluster.run('kubectl set image deployment/cache redis=redis:8');
  watched.cluster.advance(1_000);
  const sets = wordsOf(look(watched, LARGE, { staging: { room: { isSteady: true } } }), /^ReplicaSet\//);
  expect(sets).toEqual([expect.stringContaining('redis:7'), expect.stringContaining('redis:8')]);
});
