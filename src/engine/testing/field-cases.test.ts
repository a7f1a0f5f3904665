import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type FieldCase, patternOf, playCase } from './field-case.ts';

const folder = new URL('../testdata/field/', import.meta.url);
const cases = readdirSync(folder)
  .filter((file) => file.endsWith('.json'))
  .map((file): FieldCase => JSON.parse(readFileSync(new URL(file, folder), 'utf8')));

test.each(cases)('$name: $expect', (given) => {
  expect(playCase(given)).toEqual(given.shows.map((shown) => expect.stringMatching(patternOf(shown))));
});
