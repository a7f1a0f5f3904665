// @module-tag slow

/** What holds for the story of any one or two actions, and for the chain that it ends on. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Lookahead } from '../../engine/cluster.ts';
import { createCluster, type SimulatedCluster } from '../../engine/index.ts';
import { perform } from '../../engine/inputs/acts/acts.ts';
import { bySuite, SEED } from '../../engine/testing/effort.ts';
import { wordsOf } from '../../engine/testing/stories.ts';
import { disagreements } from '../../engine/testing/story-agreement.ts';
import { answered, watchCluster } from '../../headless/scene.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { componentOf } from '../../model/machines/address.ts';
import type { Act } from '../../model/protocol/act.ts';
import { type Beat, beatsUntil } from '../../model/protocol/story.ts';
import { chainOn } from '../../testing/map/claims.ts';
import type { Watched } from '../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../testing/scenes/flaws.ts';
import { manifestOf } from '../../testing/scenes/random-stories.ts';
import { actorTitle } from '../../words/first-words.ts';
import { linksOf } from '../kit/chain.ts';
import type { Focus } from '../kit/focus.ts';
import type { Size } from '../kit/geometry.ts';
import type { Scene } from '../kit/scene.ts';
import { remove, scale } from '../kit/sheet/acts.ts';
import { mapAt } from './index.ts';

const DESK = { width: 1440, height: 750 };
const ROOMS = [DESK, { width: 1280, height: 600 }, { width: 390, height: 620 }];

const BASE = createCluster({ seed: 1 });
perform(BASE, {
  act: 'apply',
  text: manifestOf([
    { kind: 'Deployment', replicas: 3, behaves: 'works' },
    { kind: 'StatefulSet', replicas: 2, behaves: 'works' },
  ]),
});
BASE.advance(40_000);

const podsOf = (app: string): Pod[] =>
  (BASE.list('Pod', 'default') as Pod[]).filter(({ metadata }) => metadata.labels?.app === app);
const [FIRST, SECOND, THIRD] = podsOf('web').map(({ metadata }) => metadata.name);
const SET = BASE.list('ReplicaSet', 'default')[0]?.metadata.name;
const NODE = podsOf('web')[0]?.spec.nodeName;

/** Each has a terminal of its own, so that it does not wait for the one before it. */
const typed = (command: string): Act => ({ act: 'type', terminal: command, text: `kubectl ${command}\n` });

/** Each writes one object, and none is refused or made pointless by another. */
const ACTIONS = {
  'scale up': scale('Deployment/default/web', 4),
  'scale further': scale('Deployment/default/web', 6),
  'scale the StatefulSet': scale('StatefulSet/default/api', 3),
  'delete a pod': remove(`Pod/default/${FIRST}`),
  'delete a member': remove('Pod/default/api-0'),
  'force a deletion': typed(`delete pod ${SECOND} --force`),
  'change a label': typed(`label pod ${THIRD} app=other --overwrite`),
  'scale the ReplicaSet': typed(`scale replicaset ${SET} --replicas=5`),
  'change a selector': typed('set selector service web app=none'),
  'create an app': typed('create deployment blog --image=nginx:1.27'),
  'taint a node': typed(`taint node ${NODE} repair=yes:NoExecute`),
  'pull a plug': { act: 'inject', fault: { kind: 'node-power-off', target: NODE } },
} satisfies Record<string, Act>;

type Name = keyof typeof ACTIONS;

function storyOf(cluster: SimulatedCluster, until?: number): readonly Beat[] {
  const look = new Lookahead(cluster.fork(), 'gist', until);
  look.goOn(() => false);
  return look.beats;
}

function watchedFork(): Watched {
  const cluster = BASE.fork();
  return { ...watchCluster(cluster), cluster };
}

function mapOf(watched: Watched, focus: Focus = {}, room: Size = DESK): Scene {
  watched.cluster.publish();
  return answered(mapAt('machines'), watched, focus, room);
}

const wordsOn = (scene: Scene): string => textOf(scene.boxes).replaceAll('\u00a0', ' ');

/** A step names no component or controller as its doer other than the one that it is credited to. */
function expectOneActor(beat: Beat): void {
  const { actor, actors, controllers = [] } = beat;
  if (actor === undefined || beat.isOfRequests) return;
  const words = wordsOf(beat);
  expect(new Set(actors.map(componentOf)).size, words).toBe(1);
  if (controllers.length > 1) expect(actor, words).toBe('controller-manager');
  const doer = /^You\b/.test(words) ? 'You' : /\b[Tt]he ([\w ]{1,20} controller|scheduler|kubelet)s? /.exec(words)?.[1];
  if (doer !== undefined) expect(actorTitle(actor).toLowerCase(), words).toBe(doer.toLowerCase());
}

function expectMapAgrees(beat: Beat, watched: Watched): void {
  const words = wordsOn(mapOf(watched, { step: beat }));
  const { fact } = beat;
  if (fact.say === 'broken' || fact.say === 'nodes-back') expect(words, wordsOf(beat)).not.toContain('silent');
  expect(chainOn(mapOf(watched, { step: beat }))).toEqual([]);
}

function expectWholeChain(beats: readonly Beat[], watched: Watched): void {
  const links = linksOf(beats);
  // A number is the one that its step had while it was told.
  expect(links.map(({ number }) => number - 1)).toEqual(links.map(({ place }) => place));
  for (const room of links.length > 0 ? ROOMS : []) {
    const scene = mapOf(watched, { chain: { links, isOpened: true, leadsBack: true } }, room);
    const listed = scene.boxes.filter(({ id }) => id.startsWith('chain/'));
    expect(listed.map(({ action }) => action)).toEqual(links.map(({ place }) => ({ do: 'go-to-step', place })));
    expect(scene.boxes.filter(({ id }) => id.startsWith('number/'))).toEqual([]);
    expect(flawsOf(scene)).toEqual([]);
  }
}

const NAMES = Object.keys(ACTIONS) as Name[];
const pairs = fc.sample(
  fc.tuple(fc.shuffledSubarray(NAMES, { minLength: 2, maxLength: 2 }), fc.constantFrom(1, 3, 12, 30, 70, 400)),
  { seed: SEED, numRuns: bySuite({ ci: 6, long: 40 }) },
);

it.each([[['scale up', 'scale further'], 3] as const, ...pairs])(
  'tells %j, %i ms apart, as two actions with one actor for each step',
  { timeout: 60_000 },
  (names, gapMs) => {
    const [first, second] = names.map((name) => ACTIONS[name]) as [Act, Act];
    const watched = watchedFork();
    const { cluster } = watched;
    perform(cluster, first);
    const until = cluster.now + gapMs;
    const earlier = beatsUntil(storyOf(cluster, until + 3_000), until);
    cluster.advanceTo(until);
    perform(cluster, second);
    const beats = storyOf(cluster);
    const all = [...earlier, ...beats];
    const own = all.filter(({ actor }) => actor === 'user').map(wordsOf);
    expect(own, all.map(wordsOf).join('\n')).toHaveLength(2);
    for (const beat of all) expectOneActor(beat);
    for (const beat of beats) {
      expect(disagreements(cluster, [beat]), beats.map(wordsOf).join('\n')).toEqual([]);
      expectMapAgrees(beat, watched);
    }
    expectWholeChain(beats, watched);
  },
);

function toldOf(act: Act, cluster = BASE.fork()): string {
  perform(cluster, act);
  return storyOf(cluster).map(wordsOf).join('\n');
}

it.each<[string, Act, RegExp]>([
  ['a changed label', ACTIONS['change a label'], /set the label.*labels no longer match.*releases.*creates 1 more/s],
  ['a deleted ReplicaSet', typed(`delete replicaset ${SET}`), /Deployment controller recreates ReplicaSet/],
  ['a scaled ReplicaSet', ACTIONS['scale the ReplicaSet'], /Deployment controller scales ReplicaSet \S+ back to 3/],
  ['an orphan', typed('delete deployment web --cascade=orphan'), /to be kept.*removes the owner reference/s],
  ['a changed selector', ACTIONS['change a selector'], /None is ready.*kube-proxy.*are refused/s],
  ['a taint', ACTIONS['taint a node'], /not tolerate the node’s NoExecute taint/],
  ['a deleted Node', typed(`delete node ${NODE}`), /pod garbage collector deletes.*creates 1 more/s],
  ['a forced deletion', typed('delete pod api-0 --force'), /^You force-delete.*recreates api-0\. The name stays/s],
])('tells the decisive step of %s', (_, act, expected) => {
  expect(toldOf(act)).toMatch(expected);
});

it('credits pods that several controllers have created to none of them alone', () => {
  const cluster = BASE.fork();
  const pod = (name: string): object => ({
    selector: { matchLabels: { name } },
    template: { metadata: { labels: { name } }, spec: { containers: [{ name, image: 'nginx' }] } },
  });
  const items = ['Deployment', 'DaemonSet'].map((kind, i) => ({
    apiVersion: 'apps/v1',
    kind,
    metadata: { name: `app-${i}` },
    spec: pod(`app-${i}`),
  }));
  perform(cluster, { act: 'apply', text: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) });
  expect(linksOf(storyOf(cluster))[2]).toMatchObject({ who: 'Controller manager', what: '4 pods are created' });
});

it.each([100_000, 352_000])('agrees with the map when a node returns after %i ms', (ms) => {
  const watched = watchedFork();
  const { cluster } = watched;
  perform(cluster, ACTIONS['pull a plug']);
  cluster.advance(ms);
  perform(cluster, { act: 'heal', id: cluster.faults[0]?.id ?? '' });
  const beats = storyOf(cluster);
  expect(beats.map(({ fact }) => fact.say)).toContain('nodes-back');
  for (const beat of beats) {
    // Its containers ended with its power, so there is nothing left to kill.
    while (cluster.now + 2_000 < beat.to) {
      cluster.advance(2_000);
      expect(wordsOn(mapOf(watched))).not.toContain('killed in');
    }
    cluster.advanceTo(beat.to);
    expectMapAgrees(beat, watched);
    expect(wordsOn(mapOf(watched))).not.toContain('killed in');
  }
});
