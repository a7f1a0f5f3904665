// @module-tag slow

/** A command line that the page shows gets its names through `sh`, which quotes them. */
import { expect, it } from 'vitest';
import { isForTests, isIn, readSource, sourceFiles } from './test-imports.ts';

const SHOWING = [
  'ui',
  'scene',
  'model',
  'figures',
  'client',
  'own-app',
  'engine/observe',
  ...['format', 'review', 'grade', 'draft'].map((folder) => `lessons/${folder}`),
];

/** These write a lesson's variables, or join parts that are quoted already. */
const EXCEPTIONS = [
  'ui/lessons/editor/forms.ts',
  'ui/lessons/player/recorded-stop.ts',
  'own-app/import/chart.ts',
  'own-app/import/steps.ts',
];

const UNTAGGED = /(?<!sh)`(kubectl|helm|etcdctl|kube-orrery) [^`\n]*\$\{.*/g;

it('no command line is put together without quoting', () => {
  const files = sourceFiles().filter(
    (file) => SHOWING.some((folder) => isIn(file, folder)) && !isForTests(file) && !EXCEPTIONS.includes(file),
  );
  const found = files.flatMap((file) => (readSource(file).match(UNTAGGED) ?? []).map((line) => `${file}: ${line}`));
  expect(found).toEqual([]);
});
