import { expect, it } from 'vitest';
import type { Beat } from '../../../model/protocol/story.ts';
import { momentsOf } from './moments.ts';

const beat = (from: number, more: Partial<Beat> = {}): Beat => ({
  fact: { say: 'pods-gone', pods: 1 },
  from,
  to: from + 1,
  actors: [],
  parts: [],
  objects: [],
  messages: [],
  ...more,
});

it('begins a moment after each wait, and keeps the places of the steps in their story', () => {
  const meanwhile = { requests: 9, unanswered: 3 };
  const afterword = beat(7, { fact: { say: 'nothing-changed' } as Beat['fact'] });
  const moments = momentsOf([beat(5), afterword, beat(1_000, { laterMs: 44_000, meanwhile }), beat(45_010)]);
  expect(moments.map(({ at, wait, steps }) => [at, wait, steps.map(({ place }) => place)])).toEqual([
    [5, undefined, [0]],
    [45_000, { ms: 44_000, requests: meanwhile }, [2, 3]],
  ]);
});

it('has no moment without a step', () => {
  expect(momentsOf([])).toEqual([]);
});
