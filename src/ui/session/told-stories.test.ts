import { expect, it } from 'vitest';
import type { StoryEvent } from '../../model/channel/source.ts';
import type { Beat } from '../../model/protocol/story.ts';
import { beatText } from '../../words/index.ts';
import { ToldStories } from './told-stories.ts';

const beat = (node: string, from: number, to = from + 5): Beat => ({
  fact: { say: 'node-opened', node },
  from,
  to,
  actors: [],
  parts: [],
  objects: [],
  messages: [],
});
const news = (id: number, since: number, beats: readonly Beat[], more: Partial<StoryEvent> = {}): StoryEvent => ({
  type: 'story',
  run: 1,
  branch: 1,
  id,
  telling: 'gist',
  since,
  first: 0,
  beats,
  isWhole: false,
  ...more,
});
const branch = { id: 1, name: 'main', forkedAt: 0, end: 100, acts: 0 };
const said = (stories: ToldStories, id = 1): readonly string[][] =>
  stories.of(id).map(({ beats }) => beats.map(({ fact }) => beatText(fact).title.split(' ')[0] ?? ''));

it('puts together what is looked at in pieces', () => {
  const stories = new ToldStories();
  stories.hear(news(1, 0, [beat('a', 0), beat('b', 10)]));
  stories.hear(news(1, 0, [beat('c', 20)], { first: 2, isWhole: true }));
  expect(said(stories)).toEqual([['a', 'b', 'c']]);
  expect(stories.of(1)[0]?.isWhole).toBe(true);
});

it('ends a story where another act comes into it', () => {
  const stories = new ToldStories();
  stories.hear(news(1, 0, [beat('a', 0), beat('b', 10), beat('c', 20)]));
  stories.hear(news(2, 18, [beat('x', 18)]));
  expect(said(stories)).toEqual([['a', 'b'], ['x']]);
});

it('gives a new branch the past of the one that it left, and forgets one that is gone', () => {
  const stories = new ToldStories();
  stories.hear(news(1, 0, [beat('a', 0), beat('b', 10)]));
  stories.know([branch, { ...branch, id: 2, parent: 1, forkedAt: 7 }]);
  stories.hear(news(2, 7, [beat('x', 7)], { branch: 2 }));
  expect([said(stories, 1), said(stories, 2)]).toEqual([[['a', 'b']], [['a'], ['x']]]);
  stories.know([branch]);
  expect(said(stories, 2)).toEqual([]);
});

it('leaves nothing of one run to the next', () => {
  const stories = new ToldStories();
  stories.hear(news(1, 0, [beat('a', 0)]));
  stories.hear(news(1, 0, [beat('x', 0)], { run: 2 }));
  expect(said(stories)).toEqual([['x']]);
});

it('keeps the later stories when an earlier one is looked at, because the engine sends each only once', () => {
  const stories = new ToldStories();
  for (const [id, since] of [500, 100].entries())
    stories.hear({ type: 'story', run: 1, branch: 1, id, telling: 'gist', since, first: 0, beats: [], isWhole: true });
  expect(stories.of(1).map(({ since }) => since)).toEqual([100, 500]);
});
