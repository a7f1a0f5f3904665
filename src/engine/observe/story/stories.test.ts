// @module-tag slow

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Beat, Telling } from '../../../model/protocol/story.ts';
import { perform } from '../../inputs/acts/acts.ts';
import { bySuite, sampleInCi } from '../../testing/effort.ts';
import { begin, lookAhead, STORIES, type StoryToTell, textOf, wordsOf } from '../../testing/stories.ts';
import { disagreements } from '../../testing/story-agreement.ts';
import { Lookahead } from './lookahead.ts';

const MOST: Readonly<Record<string, Partial<Record<Telling, number>>>> = {
  apply: { gist: 11, parts: 30 },
  'apply-for-users': { gist: 11 },
  'many-replicas': { gist: 11 },
  'image-typo': { gist: 9 },
  'missing-secret': { gist: 9 },
  'whole-app': { gist: 14 },
  'machine-gone': { gist: 14 },
  'node-death-with-whole-app': { gist: 14 },
  'public-address': { gist: 10 },
  'node-death': { gist: 14 },
  'node-death-with-users': { gist: 14 },
};

describe('what is told of', () => {
  it.each(sampleInCi(Object.entries(STORIES), 4))('%s', async (name, story: StoryToTell) => {
    const cluster = begin(story);
    const looks = { gist: lookAhead(cluster, 'gist'), parts: lookAhead(cluster, 'parts') };
    const text = Object.entries(looks).map(([telling, look]) => `--- ${telling} ---\n${textOf(look, cluster.now)}`);
    await expect(`# ${story.title}\n\n${text.join('\n\n')}\n`).toMatchFileSnapshot(
      `../../testdata/stories/${name}.txt`,
    );
    const { beats } = looks.gist;
    expect(beats.length).toBeLessThanOrEqual(MOST[name]?.gist ?? Number.POSITIVE_INFINITY);
    check(beats, cluster.now);
    expect(disagreements(cluster, beats)).toEqual([]);
  });
});

/** Everything that holds for any story. */
function check(beats: readonly Beat[], since: number): void {
  const told = new Set<number>();
  let until = since;
  for (const beat of beats) {
    expect(beat.from).toBe(until);
    expect(beat.to).toBeGreaterThanOrEqual(beat.from);
    until = beat.to;
    expect(wordsOf(beat).split(/\s+/).length, wordsOf(beat)).toBeLessThanOrEqual(25);
    // Two lines of the band hold about 130 characters; names of any length come on top of that.
    expect(wordsOf(beat).replaceAll(/\S{16,}/g, 'a-long-name').length, wordsOf(beat)).toBeLessThanOrEqual(140);
    expect(wordsOf(beat)).not.toMatch(/undefined|NaN|\[object/);
    for (const { id } of beat.messages) {
      expect(told.has(id)).toBe(false);
      told.add(id);
    }
  }
}

it('is short, in order and without gaps, whatever the seed', () => {
  const names = fc.constantFrom(...Object.keys(STORIES));
  const tellings = fc.constantFrom<Telling>('gist', 'parts');
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 1_000 }), names, tellings, (seed, name, telling) => {
      const cluster = begin(STORIES[name] as StoryToTell, seed);
      const { beats } = lookAhead(cluster, telling);
      check(beats, cluster.now);
      expect(beats.length).toBeGreaterThan(0);
      expect(beats.length).toBeLessThanOrEqual(MOST[name]?.[telling] ?? Number.POSITIVE_INFINITY);
      expect(disagreements(cluster, beats)).toEqual([]);
    }),
    { numRuns: bySuite({ ci: 2, long: 10 }) },
  );
});

it.each(sampleInCi([1, 96, 341, 392], 1))(
  "counts the pod of a Gateway's proxy as the Gateway's, with seed %i",
  (seed) => {
    const cluster = begin(STORIES.gateway as StoryToTell, seed);
    expect(disagreements(cluster, lookAhead(cluster, 'parts').beats)).toEqual([]);
    const again = begin(STORIES.gateway as StoryToTell, seed);
    expect(disagreements(again, lookAhead(again, 'gist').beats)).toEqual([]);
  },
);

const mainSteps = (name: string): readonly Beat[] => lookAhead(begin(STORIES[name] as StoryToTell), 'gist').beats;

it('tells the same steps of a rollout when the kubelet relists on demand', () => {
  const story = STORIES['rolling-update'] as StoryToTell;
  const { beats } = lookAhead(begin({ ...story, options: { ...story.options, version: '1.36' } }), 'gist');
  expect(beats.map(({ fact }) => fact.say)).toEqual(mainSteps('rolling-update').map(({ fact }) => fact.say));
});

it('notices a sentence that disagrees with the cluster', () => {
  const early = mainSteps('apply').map((beat) => ({ ...beat, to: beat.from }));
  expect(disagreements(begin(STORIES.apply as StoryToTell), early).join()).toMatch(/pods-ready.* says 3, but .* has 0/);
});

it('says which controller acts and which objects a step is about', () => {
  const { controllers, objects } = mainSteps('apply').find(({ fact }) => fact.say === 'pods-made') as Beat;
  expect(controllers).toEqual(['replicaset-controller']);
  expect(objects.map((key) => key.split('/')[0])).toEqual(['Pod', 'Pod', 'Pod', 'ReplicaSet', 'Deployment']);
});

it('names the old and the new ReplicaSet of a rolling update', () => {
  const cluster = begin(STORIES['rolling-update'] as StoryToTell);
  const old = cluster.list('ReplicaSet', 'default').map(({ metadata }) => metadata.name);
  const { beats } = lookAhead(cluster, 'gist');
  cluster.settle();
  const sets = cluster.list('ReplicaSet', 'default').map(({ metadata }) => metadata.name);
  const names = { oldSet: old[0], set: sets.find((name) => name !== old[0]) };
  for (const beat of [beats[2], beats.at(-1)] as Beat[]) {
    expect(beat.fact).toMatchObject(names);
    for (const name of sets) expect(wordsOf(beat)).toContain(name);
    for (const name of sets) expect(beat.objects).toContain(`ReplicaSet/default/${name}`);
  }
});

it.each(
  sampleInCi(
    [
      ['missing-secret', /Secret password/, 'Secret/default/password'],
      ['image-typo', /nginx:1\.72/, 'Deployment/default/web'],
      ['drain-blocked', /PodDisruptionBudget keep-web/, 'PodDisruptionBudget/default/keep-web'],
    ],
    1,
  ),
)('ends %s with the reason', (name, reason, key) => {
  const last = mainSteps(name).at(-1) as Beat;
  expect(wordsOf(last)).toMatch(reason);
  expect(last.objects).toContain(key);
});

it('is what then happens, and looking ahead changes nothing', { tags: 'long' }, () => {
  const cluster = begin(STORIES.apply as StoryToTell);
  const before = cluster.digest();
  const { beats } = lookAhead(cluster, 'gist');
  expect(cluster.digest()).toBe(before);
  const arrived = new Map<number, string>();
  cluster.advanceTo(beats.at(-1)?.to ?? 0, ({ id, from, to, dueAt }) => {
    arrived.set(id, `${from} ${to} ${dueAt}`);
    return false;
  });
  for (const { id, from, to, dueAt } of beats.flatMap(({ messages }) => messages))
    expect(arrived.get(id)).toBe(`${from} ${to} ${dueAt}`);
});

it('is the same however it is looked at: at once, or a little at a time', { tags: 'long' }, () => {
  const cluster = begin(STORIES['rolling-update'] as StoryToTell);
  const whole = lookAhead(cluster, 'gist').beats;
  expect(lookAhead(cluster, 'gist').beats).toEqual(whole);
  const look = new Lookahead(cluster.fork(), 'gist');
  let count = 0;
  while (!look.goOn(() => ++count % 50 === 0));
  expect(look.beats).toEqual(whole);
});

it('tells each of two faults, and ends although kubelets dial a dead machine for ever', { tags: 'long' }, () => {
  const targets = ['kind-control-plane', 'kind-worker'];
  const cluster = begin({
    title: '',
    act: (it) => void targets.map((target) => it.startFault({ kind: 'node-power-off', target })),
  });
  const look = new Lookahead(cluster, 'gist');
  expect(look.goOn(() => cluster.now > 400_000)).toBe(true);
  expect(look.beats.slice(0, 2)).toMatchObject(targets.map((target) => ({ fact: { fault: { target } } })));
});

it('does not say that writes continue when etcd has a quorum but no API server runs', () => {
  const cluster = begin({ title: '', options: { etcdMembers: 3 }, act: () => {} });
  cluster.startFault({ kind: 'node-power-off', target: 'kind-control-plane' });
  expect(firstSentence(cluster)).toMatch(/loses power\. No API server is running/);
});

it.each(sampleInCi(['set image deployment/web nginx=nginx:1.28', 'set env deployment/web A=b'], 1))(
  'calls the undoing of "%s" a rollback',
  (change) => {
    const cluster = begin({ title: '', act: (it) => void it.run('kubectl create deployment web --image=nginx') });
    const toldOf = (command: string): string => {
      cluster.settle();
      perform(cluster, { act: 'type', terminal: '1', text: `kubectl ${command}\n` });
      return firstSentence(cluster);
    };
    expect(toldOf(change)).toMatch(/^You change/);
    expect(toldOf('rollout undo deployment/web')).toMatch(/^You roll web back/);
  },
);

it.each(sampleInCi([1, 2, 3], 1))(
  'does not end before a wrong liveness probe has had its effect, with seed %i',
  (seed) => {
    const container =
      '{ name: main, image: nginx, livenessProbe: { httpGet: { port: 9999 }, initialDelaySeconds: 5 } }';
    const text = `{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { containers: [${container}] } }`;
    const cluster = begin({ title: '', act: (it) => void perform(it, { act: 'apply', text }) }, seed);
    expect(lookAhead(cluster, 'gist').beats.map(({ fact }) => fact.say)).toContain('container-crashed');
  },
);

function firstSentence(cluster: ReturnType<typeof begin>): string {
  const look = new Lookahead(cluster.fork(), 'gist');
  look.goOn(() => look.beats.length > 0);
  return wordsOf(look.beats[0] as Beat);
}

it('tells every message when it is asked to', () => {
  const cluster = begin(STORIES.apply as StoryToTell);
  const { beats } = lookAhead(cluster, 'messages');
  expect(beats.length).toBeGreaterThan(300);
  expect(beats.every(({ messages }) => messages.length === 1)).toBe(true);
});
