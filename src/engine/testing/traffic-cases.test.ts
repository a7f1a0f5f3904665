// @module-tag slow

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { playTraffic, type TrafficCase } from './traffic-case.ts';

const folder = new URL('../testdata/field/traffic/', import.meta.url);
const cases = readdirSync(folder)
  .filter((file) => file.endsWith('.json'))
  .map((file): TrafficCase => JSON.parse(readFileSync(new URL(file, folder), 'utf8')));

test.each(cases)('$question ($name)', (given) => {
  expect(playTraffic(given)).toEqual([]);
});
