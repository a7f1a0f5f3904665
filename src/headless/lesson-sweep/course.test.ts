// @module-tag slow
// @module-tag first

import { expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import { sampleInCi } from '../../engine/testing/effort.ts';
import { flawsInSweep, lessonsIn } from './test-sweep.ts';

it.each(sampleInCi(lessonsIn('course'), 4))('%s plays as it says, and its pictures show what it needs', (path) => {
  expect(flawsInSweep(path, lessonAt(path))).toEqual([]);
});
