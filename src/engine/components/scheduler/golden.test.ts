import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { SchedulerCache } from '../../scheduling/cache.ts';
import { makeProfiles } from '../../scheduling/config.ts';
import { agreement } from '../../testing/agreement.ts';
import { schedule } from './cycle.ts';
import { describeDecision } from './decision.ts';

interface Case {
  readonly id: string;
  readonly nodes: Node[];
  readonly placed: Pod[];
  readonly pod: Pod;
  readonly chosen?: string;
  readonly message?: string;
  /** Weighted score per node and plugin. */
  readonly scores?: Record<string, Record<string, number>>;
  readonly totals?: Record<string, number>;
}

describe.each(['1.35', '1.36'])('kube-scheduler v%s', (version) => {
  const path = `${import.meta.dirname}/../../testdata/golden/scheduler-decisions-v${version}.json.gz`;
  const { cases, count } = JSON.parse(gunzipSync(readFileSync(path)).toString()) as { cases: Case[]; count: number };

  const agrees = agreement(`scheduler decisions of v${version}`, count);

  test(`the file has ${count} decisions of a real scheduler`, () => {
    expect(cases).toHaveLength(count);
  });

  test.each(cases)('$id is decided as the real one decided', (golden) => {
    const cache = new SchedulerCache();
    cache.rebuild(golden.nodes, golden.placed);
    const [profile] = makeProfiles({}, version);
    const attempt = schedule(cache, profile!, golden.pod, 0, () => 0, true);
    expect(attempt.message).toBe(golden.message);
    const { nodes } = describeDecision({ pod: golden.id, attemptedAt: 0, table: attempt.table }, []);
    const passed = nodes.filter(({ filter }) => filter.ok);
    if (golden.scores === undefined) {
      expect(passed.map(({ node }) => node)).toEqual(golden.chosen === undefined ? [] : [golden.chosen]);
      agrees();
      return;
    }
    const scores = Object.fromEntries(
      passed.map(({ node, scores = {} }) => [
        node,
        Object.fromEntries(Object.entries(scores).map(([plugin, { weighted }]) => [plugin, weighted])),
      ]),
    );
    expect(scores).toEqual(golden.scores);
    expect(Object.fromEntries(passed.map(({ node, total }) => [node, total]))).toEqual(golden.totals);
    const best = Math.max(...Object.values(golden.totals!));
    expect(golden.totals![attempt.node!]).toBe(best);
    expect(golden.totals![golden.chosen!]).toBe(best);
    agrees();
  });
});
