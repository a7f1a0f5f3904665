import { expect, it } from 'vitest';
import { startsOfUse } from './use-bars.ts';

it.each([
  [0.25, 3],
  [2, 2],
  [5, 0.5],
])('a pod beside an idle neighbour that uses %d CPUs has its bar from %d on', (used, start) => {
  expect(
    startsOfUse(
      [
        { reserved: 3, used: 0.5 },
        { reserved: 0.25, used },
      ],
      4,
    ),
  ).toEqual([0, start]);
});
