// @module-tag slow
// @module-tag first

/** The search tries each control in a copy of the cluster, so it cannot share the one play of lesson-sweep/. */
import { expect, it } from 'vitest';
import { lessonAt, lessonPaths } from '../../scripts/texts/lesson-files.ts';
import { sampleInCi } from '../engine/testing/effort.ts';
import type { Stop } from '../lessons/format/lesson.ts';
import { movesOf } from './picture-moves.ts';

const withControls = lessonPaths().filter((path) => lessonAt(path).stops.some(({ touch }) => touch));

it.each(sampleInCi(withControls, 2))('the controls of %s do the tasks that are meant for them', async (path) => {
  const found = await movesOf(lessonAt(path));
  expect(found.filter(({ tasks }) => tasks.includes('unsolved'))).toEqual([]);
});

it('finds the presses that a task takes, and none if the stop allows the wrong control', async () => {
  const lesson = lessonAt('src/lessons/course/basics/deployments.yaml');
  const [first, second] = lesson.stops as [Stop, Stop];
  const movesWith = async (touch: string[]) =>
    (await movesOf({ ...lesson, stops: [first, { ...second, touch }] }))[0]?.tasks;
  const more = { id: 'scale-up/Deployment/default/shop', nth: 0 };
  expect(await movesWith(['scale-up/*'])).toEqual([[more, more, more, more], 'unsolved']);
});
