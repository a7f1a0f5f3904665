import { expect, it } from 'vitest';
import { gaugesOf } from './shares.ts';

it.each([
  [[0.75, 0.25], false, '75% 25%'],
  [[1 / 3, 1 / 3, 1 / 3, 0], false, '1/3 1/3 1/3 0%'],
  [[0.625, 0.375], false, '5/8 3/8'],
  [[0.334, 0.333, 0.333], false, '34% 33% 33%'],
  [[0.29, 0.71], true, '~30% ~70%'],
])('the shares %j add up as they are written', (shares, isSampled, written) => {
  expect(
    gaugesOf(shares.map((share) => ({ share, isSampled })))
      .map(({ notes }) => notes[1])
      .join(' '),
  ).toBe(written);
});
