import { expect, it } from 'vitest';
import type { Hop } from '../../../model/protocol/story.ts';
import { LingeringWords } from './words.ts';

const [first, second, third] = [0, 1, 2].map((from): Hop => ({ messages: [], from, to: from + 1 })) as [Hop, Hop, Hop];

it('a label stays long enough to be read, is shown once, and ends with its story', () => {
  const words = new LingeringWords();
  words.add(first, 1, 0);
  words.add(second, 1, 100);
  words.add(third, 1, 400);
  expect(words.hopsAt(1, 800)).toEqual([first, third]);
  words.add(third, 1, 1_000);
  expect(words.hopsAt(1, 1_000)).toEqual([third]);
  expect(words.hopsAt(2, 1_000)).toEqual([]);
});
