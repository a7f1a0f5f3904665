// @module-tag slow

/** The rules inside the nodes, the versions of pods, and low rooms, as free play has them. */
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { answered } from '../../headless/scene.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import '../../words/index.ts';
import { falseClaims } from '../../testing/map/claims.ts';
import { type Watched, watch } from '../../testing/scenes/clusters.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { appManifest } from '../../testing/scenes/random-apps.ts';
import { FREE_PLAY } from '../../ui/session/free-play.ts';
import { ACTING_SURFACE, BAD } from '../kit/colours.ts';
import type { Focus } from '../kit/focus.ts';
import { bottom, overlaps, right, type Size } from '../kit/geometry.ts';
import type { Box } from '../kit/scene.ts';
import { mapAt } from './index.ts';

const DESK = { width: 1440, height: 560 };
const LOW = { width: 1280, height: 400 };

const BASE = createCluster({ seed: 1 });
BASE.apply(appManifest([{ name: 'shop', replicas: 3, service: 'NodePort' }]));
BASE.advance(40_000);
BASE.ask({ to: 'Service/default/shop', via: 'kind-worker2', perSecond: 5 });
BASE.advance(3_000);

function look(watched: Watched, room: Size = DESK, focus: Focus = {}) {
  const scene = answered(
    mapAt('map'),
    watched,
    { ...focus, staging: FREE_PLAY, isLive: true, hasControls: true },
    room,
  );
  expect(falseClaims(scene, watched)).toEqual([]);
  const all = (prefix: string): Box[] => scene.boxes.filter(({ id }) => id.startsWith(prefix));
  const spelled = all('rule-card').flatMap(({ action }) => (action?.do === 'show-rules' ? action.node : []));
  return { ...scene, all, spelled };
}

it.each([DESK, LOW, { width: 1040, height: 760 }])('each node has its rules inside it: %j', (room) => {
  const { all, spelled, height } = look(watch(BASE.fork()), room);
  expect(spelled).toEqual(['kind-worker2']);
  expect(height).toBeLessThanOrEqual(room.height);
  for (const tray of all('tray/node/')) {
    const [rules] = all(tray.id.replace('tray/node/', 'rules/'));
    expect(rules?.y).toBeGreaterThan(tray.y);
    expect(rules?.x).toBeGreaterThan(tray.x);
    expect(right(rules!)).toBeLessThan(right(tray));
  }
});

it('rules are spelled out while they change, and a node without power has none', () => {
  const watched = watch(BASE.fork());
  watched.cluster.inject({ kind: 'node-power-off', target: 'kind-worker3' });
  watched.cluster.advance(55_000);
  const changing = look(watched);
  expect(changing.spelled).toEqual(['kind-worker', 'kind-worker2']);
  expect(changing.all('rules/kind-worker3')).toEqual([]);
  watched.cluster.advance(20_000);
  expect(look(watched).spelled).toEqual(['kind-worker2']);
});

/** What the open dock leaves of 1280 × 720. */
const ABOVE_DOCK = { width: 1280, height: 384 };

function withSecondApp(): Watched {
  const watched = watch(BASE.fork());
  watched.cluster.apply(appManifest([{ name: 'web', replicas: 3, service: 'ClusterIP' }]));
  watched.cluster.advance(30_000);
  return watched;
}

it('two apps in a low room have dots, and the step of kube-proxy lights the record and spells the rules out', () => {
  const watched = withSecondApp();
  watched.cluster.inject({ kind: 'node-power-off', target: 'kind-worker3' });
  watched.cluster.advance(55_000);
  const actors = ['kube-proxy@kind-worker', 'kube-proxy@kind-worker2'];
  const step = { actors, followers: [], parts: [], controllers: [], objects: ['Service/default/shop'], messages: [] };
  const before = look(watched, ABOVE_DOCK);
  const during = look(watched, ABOVE_DOCK, { step });
  expect(before.all('rules/')).toHaveLength(4);
  expect(before.spelled).toEqual([]);
  expect(during.spelled).toEqual(['kind-worker', 'kind-worker2']);
  expect(during.all('tray/')).toEqual(before.all('tray/'));
  const isLit = ({ marks }: Box): boolean => JSON.stringify(marks).includes(ACTING_SURFACE);
  expect(before.all('record/Service/').map(isLit)).toEqual([false, false]);
  expect(during.all('record/Service/').map(isLit)).toEqual([true, false]);
});

it('a change opens no other rule while the one at which the users enter has no room', () => {
  const watched = watch(BASE.fork());
  watched.cluster.run('kubectl scale deployment shop --replicas=5');
  watched.cluster.advance(9_000);
  const { spelled } = look(watched, ABOVE_DOCK);
  expect(spelled.length === 0 || spelled.includes('kind-worker2')).toBe(true);
});

it('the words of a failing pod stand beside that pod, also if it is older than its neighbour', () => {
  const watched = withSecondApp();
  watched.cluster.run('kubectl set image deployment/shop main=orrery/shop:absent');
  watched.cluster.advance(30_000);
  watched.cluster.run('kubectl scale deployment shop --replicas=6');
  watched.cluster.advance(30_000);
  const { all } = look(watched, ABOVE_DOCK);
  const reasons = all('word/').filter((box) => /Pull/.test(textOf([box])));
  expect(reasons).not.toEqual([]);
  for (const words of reasons) {
    const before = all('Pod/default/shop').filter((pod) => pod.x < words.x);
    const nearest = before.reduce((one, other) => (other.x > one.x ? other : one));
    expect(JSON.stringify(nearest.marks)).toContain(BAD);
  }
});

it('versions whose images have the same tag are called old and new', () => {
  const watched = watch(BASE.fork());
  watched.cluster.run('kubectl set env deployment/shop COLOUR=blue');
  watched.cluster.advance(500);
  const names = look(watched)
    .all('ReplicaSet/')
    .map((box) => textOf([box]));
  expect(names.join()).toMatch(/^ReplicaSet old.*,ReplicaSet new/);
});

it('stale rules are spelled out beside those at which the users enter', () => {
  const watched = watch(BASE.fork());
  watched.cluster.inject({ kind: 'kube-proxy-stop', target: 'kind-worker' });
  watched.cluster.run('kubectl scale deployment shop --replicas=2');
  watched.cluster.advance(25_000);
  const { spelled, all } = look(watched);
  expect(spelled).toEqual(['kind-worker', 'kind-worker2']);
  expect(textOf([...all('rules/kind-worker'), ...all('rule-card')])).toMatch(/unchanged for|old rules/);
});

it('a larger screen shows more of a long rule', () => {
  const watched = watch(BASE.fork());
  watched.cluster.run('kubectl scale deployment shop --replicas=15');
  watched.cluster.advance(40_000);
  const words = (room: Size): string => textOf(look(watched, room).all('rule-card'));
  expect(words(DESK)).toMatch(/and \d+ more/);
  expect(words({ width: 1920, height: 700 }).match(/10\.244\./g)).toHaveLength(15);
});

it('a version has its own hue and its tag during a rollout and after it, and gets them back with an undo', () => {
  const watched = watch(BASE.fork());
  const looks = (): string[] => {
    const ready = look(watched)
      .all('Pod/')
      .filter(({ id }) => !watched.state.object<Pod>(id)?.metadata.deletionTimestamp);
    const hueOf = ({ marks }: Box): string | undefined => /--app-[a-z]+/.exec(JSON.stringify(marks))?.[0];
    return [...new Set(ready.map((pod) => `${textOf([pod])} ${hueOf(pod)}`))].sort();
  };
  expect(looks()).toEqual([' --app-aqua']);
  watched.cluster.run('kubectl set image deployment/shop main=nginx:1.28');
  watched.cluster.advance(1_000);
  expect(looks()).toEqual(['1.27 --app-aqua', '1.28 --app-lilac']);
  watched.cluster.advance(60_000);
  expect(looks()).toEqual(['1.28 --app-lilac']);
  watched.cluster.run('kubectl rollout undo deployment/shop');
  watched.cluster.advance(60_000);
  expect(looks()).toEqual(['1.27 --app-aqua']);
});

it.each([160, 200, 260, 330])('in a room that is %i px high, no name plate covers a pod', (height) => {
  const { all, boxes, height: whole } = look(watch(BASE.fork()), { width: 900, height });
  const pinned = boxes
    .filter(({ isPinned }) => isPinned)
    .map((box) => ({ ...box, y: box.y - Math.max(0, whole - height) }));
  expect(all('Pod/')).toHaveLength(3);
  for (const pod of all('Pod/')) expect(pinned.filter((plate) => overlaps(plate, pod))).toEqual([]);
  if (height >= 260) expect(Math.max(...all('node/').map(bottom))).toBeLessThanOrEqual(height);
});
