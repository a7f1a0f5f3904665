import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Beat, Telling } from '../../../model/story.ts';
import { begin, lookAhead, STORIES, type StoryToTell, textOf, wordsOf } from '../../testing/stories.ts';
import { Look } from './look.ts';

describe('what is told of', () => {
  it.each(Object.entries(STORIES))('%s', async (name, story: StoryToTell) => {
    const cluster = begin(story);
    const text = (['gist', 'parts'] as const).map(
      (telling) => `--- ${telling} ---\n${textOf(lookAhead(cluster, telling), cluster.now)}`,
    );
    await expect(`# ${story.title}\n\n${text.join('\n\n')}\n`).toMatchFileSnapshot(
      `../../testdata/stories/${name}.txt`,
    );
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
    expect(wordsOf(beat)).not.toMatch(/undefined|NaN|\[object/);
    for (const { id } of beat.messages) {
      expect(told.has(id)).toBe(false);
      told.add(id);
    }
  }
}

const MOST: Readonly<Record<string, Partial<Record<Telling, number>>>> = {
  apply: { gist: 9, parts: 30 },
  'public-address': { gist: 9 },
  'node-death': { gist: 12 },
  'node-death-with-users': { gist: 12 },
};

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
    }),
    { numRuns: 25 },
  );
});

it('is what then happens, and looking ahead changes nothing', () => {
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

it('is the same however it is looked at: at once, or a little at a time', () => {
  const cluster = begin(STORIES['rolling-update'] as StoryToTell);
  const whole = lookAhead(cluster, 'gist').beats;
  expect(lookAhead(cluster, 'gist').beats).toEqual(whole);
  const look = new Look(cluster.fork(), 'gist');
  let count = 0;
  while (!look.goOn(() => ++count % 50 === 0));
  expect(look.beats).toEqual(whole);
});

it('tells each of two faults, and ends although kubelets dial a dead machine for ever', () => {
  const targets = ['kind-control-plane', 'kind-worker'];
  const cluster = begin({
    title: '',
    act: (it) => void targets.map((target) => it.startFault({ kind: 'node-power-off', target })),
  });
  const look = new Look(cluster, 'gist');
  expect(look.goOn(() => cluster.now > 400_000)).toBe(true);
  expect(look.beats.slice(0, 2)).toMatchObject(targets.map((target) => ({ fact: { fault: { target } } })));
});

it('tells every message when it is asked to', () => {
  const cluster = begin(STORIES.apply as StoryToTell);
  const { beats } = lookAhead(cluster, 'messages');
  expect(beats.length).toBeGreaterThan(300);
  expect(beats.every(({ messages }) => messages.length === 1)).toBe(true);
});
