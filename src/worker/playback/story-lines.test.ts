import { expect, it } from 'vitest';
import { MOST_STORIES, StoryLines } from './story-lines.ts';

it('keeps only the latest stories, also of the branches that were left', () => {
  const lines = new StoryLines(() => {});
  const begin = (branch: number, since: number) =>
    lines.begin(branch, { telling: 'gist', since, until: Number.POSITIVE_INFINITY, changes: [] });
  begin(1, 0);
  for (let since = 1; since <= MOST_STORIES; since++) begin(2, since);
  expect([lines.at(1, 0), lines.at(2, 1)?.since]).toEqual([undefined, 1]);
  // The reader has gone back to the first.
  expect(begin(1, 0)).toBe(lines.at(1, 0));
});
