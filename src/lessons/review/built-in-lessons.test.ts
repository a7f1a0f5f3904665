// @module-tag slow
// @module-tag first

import { expect, it } from 'vitest';
import { lessonAt, lessonPaths } from '../../../scripts/texts/lesson-files.ts';
import { loadAllParts } from '../../engine/parts.ts';
import { sampleInCi } from '../../engine/testing/effort.ts';
import { textOfDoubt } from '../homework/homework-text.ts';
import { reviewOf } from './review.ts';

loadAllParts();

const marked = lessonPaths().filter((path) =>
  lessonAt(path).stops.some(({ tasks, goal, exam }) => tasks ?? goal ?? exam),
);

it.each(sampleInCi(marked, 1))('no wrong fix passes in %s', { timeout: 600_000 }, (path) => {
  const { doubts, end } = reviewOf({ lesson: lessonAt(path), triesFixes: true });
  expect([end, doubts.map(textOfDoubt)]).toEqual([undefined, []]);
});
