import { expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import { flawsInSweep, lessonsIn } from './test-sweep.ts';

it.each(lessonsIn('others'))('%s plays as it says, and its pictures show what it needs', (path) => {
  expect(flawsInSweep(path, lessonAt(path))).toEqual([]);
});
