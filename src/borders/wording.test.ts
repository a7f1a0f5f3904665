// @module-tag slow

/** Only the review reads the sentences of today's lessons. */
import { expect, it } from 'vitest';
import { isForTests, isIn, readSource, sourceFiles, targetsOf } from './test-imports.ts';

const arrows = sourceFiles()
  .filter((file) => !isForTests(file))
  .flatMap((file) => targetsOf(file, readSource(file)).map((target) => ({ file, target })));

it('only the review matches the phrases of a lesson, and neither reading nor marking imports the review', () => {
  const importersOf = (area: string): string[] =>
    arrows.flatMap(({ file, target }) => (isIn(target, area) && !isIn(file, 'lessons/review') ? file : []));
  const isDeciding = (file: string): boolean => /^(runs|lessons\/(format|read|play|mark|homework))\//.test(file);
  expect(importersOf('lessons/review/wording')).toEqual([]);
  expect(importersOf('lessons/review').filter(isDeciding)).toEqual([]);
});
