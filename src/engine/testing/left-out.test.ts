// @module-tag slow

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { KINDS } from '../api/kinds/index.ts';
import { continueFrom } from '../index.ts';
import { bySuite } from './effort.ts';
import { fullCluster, perform, writesTo } from './left-out.ts';

const cluster = fullCluster();

test('there is something of every kind', () => {
  expect(KINDS.filter(({ kind }) => cluster.list(kind).length === 0).map(({ kind }) => kind)).toEqual([]);
});

test('a cluster lives on and can be looked at, whatever clients leave out', { timeout: 120_000 }, () => {
  const start = cluster.moment();
  fc.assert(
    fc.property(writesTo(cluster), (writes) => {
      const copy = continueFrom(start);
      copy.observe(() => {});
      for (const write of writes) expect(perform(copy, write)).toBeLessThan(500);
      for (let minute = 0; minute < 10; minute++) copy.advance(60_000);
    }),
    { numRuns: bySuite({ ci: 2, long: 10 }), seed: 1 },
  );
});
