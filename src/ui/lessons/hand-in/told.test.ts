import { expect, it } from 'vitest';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { missingLinesOf } from '../../../lessons/homework/missing-lines.ts';
import { NO_LESSON } from '../player/store.ts';
import { toldIn } from './told.ts';

it('"What is missing?" does not name a node that only an earlier step has named', () => {
  const stops = ['Drain `kind-worker2`.', 'Label the broken node.'].map((text) => ({
    name: text,
    tasks: [{ text, until: [], solution: [] }],
  }));
  const lesson: Lesson = { lesson: 1, title: 'Lab', stops };
  const check = { condition: { objects: 'Node/kind-worker2' }, wanted: 1, isMet: false, count: 0 };
  const helpAt = (index: number): string => missingLinesOf([check], toldIn({ ...NO_LESSON, lesson, index })).join();
  expect(helpAt(0)).toContain('kind-worker2');
  expect(helpAt(1)).not.toContain('kind-worker2');
});
