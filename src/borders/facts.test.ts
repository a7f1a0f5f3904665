import { expect, it } from 'vitest';
import { isForTests, readSource, sourceFiles } from './test-imports.ts';

const BY_NAME = /\bsay\b\??\.(startsWith|endsWith|includes|match)\(|\.test\([^()]*\bsay\b/;

it('no code tells facts apart by a pattern for their names', () => {
  const files = sourceFiles().filter((file) => !isForTests(file) && BY_NAME.test(readSource(file)));
  expect(files).toEqual([]);
});

it.each(["fact.say.startsWith('node')", '/^pods-/.test(one.fact.say)', "OF_PODS.test(fact?.say ?? '')"])(
  'would find %s',
  (code) => expect(code).toMatch(BY_NAME),
);
