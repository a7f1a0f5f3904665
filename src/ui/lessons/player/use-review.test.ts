import { expect, it } from 'vitest';
import { COMPLETE_EXAMPLE, lessonOf } from '../../../lessons/homework/test-example.ts';
import { warningsOf } from './use-review.ts';

it.each([
  ['tasks[1].until', ['1.2']],
  ['prepare[0]', ['1.1', '1.2']],
])('an objection to %s casts doubt on the marks %j', (path, labels) => {
  const warnings = warningsOf(lessonOf(COMPLETE_EXAMPLE), [{ stop: 0, path, text: 'Too easy.' }]);
  expect(warnings.map(({ label }) => label)).toEqual(labels);
});
