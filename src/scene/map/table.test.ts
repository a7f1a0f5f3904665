/** The API server's table, and the cards around it. */
import { expect, it } from 'vitest';
import { type ClusterOptions, createCluster } from '../../engine/index.ts';
import { answered } from '../../headless/scene.ts';
import { falseClaims } from '../../testing/map/claims.ts';
import { manifestsOf, type Watched, watch } from '../../testing/scenes/clusters.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { onWall } from '../../ui/lessons/guide/on-wall.ts';
import { FREE_PLAY } from '../../ui/session/free-play.ts';
import '../../words/index.ts';
import { BAD } from '../kit/colours.ts';
import type { Focus } from '../kit/focus.ts';
import { bottom, centre, right, type Size } from '../kit/geometry.ts';
import { TYPE } from '../kit/scales.ts';
import type { Box, Scene } from '../kit/scene.ts';
import { mapAt } from './index.ts';

const DESK = { width: 1440, height: 540 };
const LOW = { width: 1280, height: 384 };
const PHONE = { width: 390, height: 660 };
/** What Present mode leaves of 1280 × 720, before it enlarges the scene. */
const SLIDE = { width: 764, height: 304 };

function running(options: ClusterOptions = {}): Watched {
  const watched = watch(createCluster({ seed: 1, ...options }));
  watched.cluster.apply(manifestsOf({ name: 'web', replicas: 3 }));
  watched.cluster.advance(20_000);
  watched.cluster.ask({ to: 'Service/default/web', perSecond: 2 });
  watched.cluster.advance(2_000);
  return watched;
}

function look(watched: Watched, room: Size): Scene {
  const scene = answered(mapAt('map'), watched, { staging: FREE_PLAY, hasControls: true, isLive: true }, room);
  expect(falseClaims(scene, watched)).toEqual([]);
  return scene;
}

function presented(watched: Watched, step?: Focus['step']): Scene {
  const staging = onWall(['*']);
  const focus = { staging, step, hasControls: true, isLive: true, choices: { layers: 'traffic,components' } };
  const scene = answered(mapAt('map'), watched, focus, SLIDE);
  expect(scene.height).toBeLessThanOrEqual(SLIDE.height + 1);
  return scene;
}

const named = ({ boxes }: Scene, prefix: string): Box[] => boxes.filter(({ id }) => id.startsWith(prefix));
const wordsOf = (scene: Scene, prefix: string): string[] => named(scene, prefix).map((box) => textOf([box]));

it('lists each pod with its node, and counts the nodes as kubectl does', () => {
  const watched = running();
  const scene = look(watched, DESK);
  const pods = watched.cluster.list('Pod', 'default') as { metadata: { name: string }; spec?: { nodeName?: string } }[];
  const lines = pods.map(({ metadata, spec }) => `${metadata.name.slice(-5)} on ${spec?.nodeName}`);
  expect(wordsOf(scene, 'record/Pod/').sort()).toEqual(lines.sort());
  expect(wordsOf(scene, 'records/nodes/')).toEqual([`${watched.cluster.list('Node').length} Ready`]);
});

it('a rollout shows both ReplicaSets in every room, while it is stuck and after it has ended', () => {
  const watched = running();
  const scenes = (): Scene[] => [...[DESK, LOW, PHONE].map((room) => look(watched, room)), presented(watched)];
  watched.cluster.run('kubectl set image deployment/web main=nginx:1.28');
  watched.cluster.advance(60_000);
  for (const scene of scenes()) expect(wordsOf(scene, 'ReplicaSet/').join()).toMatch(/1\.27.*,.*1\.28/);
  watched.cluster.run('kubectl set image deployment/web main=nginx:1.72');
  watched.cluster.advance(30_000);
  for (const scene of scenes()) {
    expect(wordsOf(scene, 'ReplicaSet/').join()).toMatch(/1\.28.*,.*1\.72/);
    expect(wordsOf(scene, 'record').join()).toMatch(/ImagePullBackOff|ErrImagePull/);
  }
});

it('a slide spells the rules out while its sentence is about them, and moves no column for that', () => {
  const watched = running();
  const before = presented(watched);
  const during = presented(watched, { actors: ['kube-proxy@kind-worker'], parts: [], objects: [], messages: [] });
  expect(wordsOf(before, 'rule-card')).toEqual([]);
  expect(wordsOf(during, 'rule-card').join()).toContain('10.244.');
  const columnsOf = (scene: Scene): number[][] => named(scene, 'tray/').map(({ x, y, width }) => [x, y, width]);
  expect(columnsOf(during)).toEqual(columnsOf(before));
});

it('on a slide, other workloads make way for the rules, and remain as records', () => {
  const watched = running();
  for (const name of ['api', 'cache']) watched.cluster.apply(manifestsOf({ name, replicas: 2 }));
  watched.cluster.advance(20_000);
  const before = presented(watched);
  const step = { actors: ['kube-proxy@kind-worker'], parts: [], objects: ['Service/default/api'], messages: [] };
  const during = presented(watched, step);
  expect(named(during, 'rule-card')[0]?.action).toMatchObject({ service: 'default/api' });
  expect(named(during, 'Deployment/')).toHaveLength(3);
  expect(named(during, 'tray/').map(({ x }) => x)).toEqual(named(before, 'tray/').map(({ x }) => x));
});

it('a failing pod has a red outline around its version’s hue, and keeps the telling part of a long reason', () => {
  const watched = running();
  watched.cluster.run(
    `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"main","image":"nginx:1.28","envFrom":[{"configMapRef":{"name":"absent"}}]}]}}}}'`,
  );
  watched.cluster.advance(30_000);
  for (const scene of [...[DESK, LOW, PHONE].map((room) => look(watched, room)), presented(watched)]) {
    const tiles = named(scene, 'Pod/').map(({ marks }) => marks.filter((mark) => mark.type === 'rect'));
    const failing = tiles.filter((rects) => rects.some(({ stroke }) => stroke === BAD));
    expect(failing).toHaveLength(1);
    const hue = failing[0]?.[0]?.fill;
    expect(hue).toContain('--app-');
    expect(tiles.filter(([ground]) => ground?.fill === hue)).toHaveLength(1);
    expect(wordsOf(scene, 'word/').join()).toContain('ConfigError');
  }
});

it('on a phone, the API server lists the pods of a lone workload, and every node names its kubelet', () => {
  const scene = look(running(), { width: 388, height: 612 });
  expect(scene.height).toBeLessThanOrEqual(612);
  expect(named(scene, 'record/Pod/')).toHaveLength(3);
  expect(wordsOf(scene, 'name/')).toEqual(['kubelet', 'kubelet', 'kubelet']);
});

it('twelve workloads fit above the dock, and the users’ Service has its sign', () => {
  const watched = running();
  for (let i = 0; i < 11; i++) watched.cluster.apply(manifestsOf({ name: `part-${i}`, replicas: 1 }));
  watched.cluster.run('kubectl scale deployment web --replicas=1');
  watched.cluster.advance(40_000);
  const scene = look(watched, DESK);
  expect(scene.height).toBeLessThanOrEqual(DESK.height);
  expect(wordsOf(scene, 'Service/default/web')).toEqual(['Service web']);
});

it.each([3, 5])('each of %i etcd members stands on the plate of its machine', (etcdMembers) => {
  const watched = running({ profile: 'ha', etcdMembers });
  for (const scene of [look(watched, DESK), look(watched, LOW)]) {
    const members = named(scene, 'etcd@');
    expect(members).toHaveLength(etcdMembers);
    for (const member of members) {
      const plate = scene.boxes.find(({ id }) => id === member.id.replace('etcd@', 'node/')) as Box;
      expect(centre(member).x).toBeGreaterThan(plate.x);
      expect(centre(member).x).toBeLessThan(right(plate));
      expect(bottom(member)).toBeLessThan(plate.y);
    }
  }
});

it('a larger room does not enlarge the type of free play', () => {
  const { boxes } = look(running(), { width: 2000, height: 1000 });
  const record = boxes.find(({ id }) => id.startsWith('record/Pod/'));
  expect(record?.marks.find((mark) => mark.type === 'text')?.size).toBe(TYPE.s);
});
