// @module-tag slow

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { patternOf } from './field-case.ts';
import { playWorkloadCase, type WorkloadCase } from './workload-case.ts';

const folder = new URL('../testdata/field/workloads/', import.meta.url);
const cases = readdirSync(folder).map((file): WorkloadCase => JSON.parse(readFileSync(new URL(file, folder), 'utf8')));

test.each(cases)('$name', (given) => {
  expect(playWorkloadCase(given)).toEqual(given.shows.map((shown) => expect.stringMatching(patternOf(shown))));
});
