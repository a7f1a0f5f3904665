// @module-tag slow

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sampleInCi } from './effort.ts';
import { type FieldCase, patternOf, playCase } from './field-case.ts';

const folder = new URL('../testdata/field/', import.meta.url);
const cases = readdirSync(folder)
  .filter((file) => file.endsWith('.json'))
  .map((file): FieldCase => JSON.parse(readFileSync(new URL(file, folder), 'utf8')));

test.each(sampleInCi(cases, 24))('$name: $expect', (given) => {
  expect(playCase(given)).toEqual(given.shows.map((shown) => expect.stringMatching(patternOf(shown))));
});
