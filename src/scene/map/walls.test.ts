/** A lesson about policies shows every call, and where each one ends. */
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { answered, loadAllViews } from '../../headless/scene.ts';
import { besideTask } from '../../lessons/format/stop-picture.ts';
import { isSystemKey } from '../../model/objects/keys.ts';
import '../../words/index.ts';
import { falseClaims } from '../../testing/map/claims.ts';
import { watch } from '../../testing/scenes/clusters.ts';
import { appManifest, denyAll } from '../../testing/scenes/random-apps.ts';
import { bottom } from '../kit/geometry.ts';
import type { Box } from '../kit/scene.ts';

const views = await loadAllViews();

it.each([
  { width: 388, height: 460 },
  { width: 388, height: 600 },
  { width: 828, height: 740 },
])('in a room of $width × $height, both callers have a line, and their requests end at the wall', (room) => {
  const watched = watch(createCluster({ seed: 1, workers: 2 }));
  const { cluster, state } = watched;
  cluster.apply(appManifest(['shop', 'blog', 'stock'].map((name) => ({ name, replicas: 1 }))));
  cluster.run('kubectl delete service blog');
  cluster.advance(30_000);
  const podOf = (app: string): string => state.keysOfKind('Pod').find((key) => key.includes(`/${app}-`)) as string;
  for (const name of ['shop', 'blog'])
    cluster.ask({ name, to: 'http://stock', from: podOf(name), perSecond: 1, patienceMs: 1_000 });
  const look = () => {
    cluster.advance(8_000);
    const focus = { staging: besideTask(), only: ['workers', 'objects', 'calls', 'status'], isLive: true };
    const scene = answered(views('idea/cluster'), watched, focus, room);
    expect(scene.boxes.filter(({ id }) => id.startsWith('call/'))).toHaveLength(2);
    // A lesson leaves out the system's pods.
    expect(falseClaims(scene, watched).filter((claim) => !isSystemKey(claim))).toEqual([]);
    const pod = scene.boxes.find(({ id }) => id === podOf('stock')) as Box;
    const ends = (scene.beads ?? scene.live?.beads ?? []).map(({ points }) => points.at(-1)?.y ?? 0);
    return new Set(ends.map((y) => (y < pod.y ? 'before' : y < bottom(pod) ? 'inside' : 'beyond')));
  };
  expect(look()).toEqual(new Set(['inside']));
  cluster.apply([denyAll('stock', { app: 'stock' })]);
  expect(look()).toEqual(new Set(['before']));
});
