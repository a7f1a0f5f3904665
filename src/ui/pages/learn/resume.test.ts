import { afterEach, expect, it } from 'vitest';
import { releasedTextsOf } from '../../../../scripts/texts/released-lessons.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { type Learnt, progress } from './progress/progress.ts';
import { versionToStart } from './resume.ts';

const id = 'first-pod';
const released = releasedTextsOf(id).find(({ release }) => release === '17140cd0')?.lesson as Lesson;
const rewritten = { ...released, revision: 1_000 };
const begun = { at: 1, stop: 2, solved: [0, 1], earned: ['0/solved'] };
const before = progress.getState();
const having = (learnt: Learnt): void => progress.setState({ lessons: { [id]: learnt } });

afterEach(() => progress.setState(before));

it.each([
  [undefined, '17140cd0'],
  [1, 'dbdfc09f'],
  [2, '17140cd0'],
  [1_000, undefined],
])('progress in the revision %s goes on in the text of %s', async (revision, release) => {
  having({ ...begun, revision });
  expect((await versionToStart({ id, lesson: rewritten, index: 2 })).release).toBe(release);
  expect(progress.getState().lessons[id]).toMatchObject(begun);
});

it('progress without a revision goes on in a lesson that has not been rewritten since', async () => {
  having(begun);
  expect(await versionToStart({ id, lesson: released, index: 2 })).toEqual({ lesson: released });
});

it('a reader who starts the rewritten lesson has solved none of its stops, and keeps their stars', async () => {
  having(begun);
  expect(await versionToStart({ id, lesson: rewritten, index: 0 })).toEqual({ lesson: rewritten });
  expect(progress.getState().lessons[id]).toMatchObject({ revision: 1_000, stop: 0, solved: [], earned: begun.earned });
});
