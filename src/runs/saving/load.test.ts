// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { unansweredOf } from '../../model/traffic/tallies.ts';
import { readRun } from '../file/run-file.ts';
import { outcomeOf } from './test-outcome.ts';
import { open } from './test-runs.ts';

interface Saved {
  readonly name: string;
  readonly outcome: string[];
  readonly requests: { sent: number; unanswered: number }[];
  readonly run: object;
}

// The engine of dbdfc09f, in which load had few consequences, saved these runs with their results. Never update them.
const SAVED: Saved[] = readFileSync(new URL('../../testing/testdata/released/load-runs.jsonl', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line));

const named = (beginning: string): Saved[] => SAVED.filter(({ name }) => name.startsWith(beginning));

it.each(named('light'))('keeps its objects and its requests, without a notice: $name', ({ run, outcome, requests }) => {
  const { player, report } = open(readRun(JSON.stringify(run)));
  expect(outcomeOf(player.cluster)).toEqual(outcome);
  const totals = player.cluster.users().map(({ total }) => ({ sent: total.sent, unanswered: unansweredOf(total) }));
  expect(totals).toEqual(requests);
  expect([report.missed, report.differences, report.failing]).toEqual([undefined, undefined, undefined]);
});

const NOTICES: Readonly<Record<string, RegExp>> = {
  'overloaded probe': /^keep pod app-\S+ ready: Liveness probe failed/,
  'overloaded readiness': /^keep pod app-\S+ ready: Readiness probe failed/,
  'overloaded node without limits': /^keep pod app-\S+ ready: Liveness probe failed/,
  'overloaded node without probes': /^send requests to Service\/default\/app: the node has no CPU/,
  'overloaded queue in memory': /^keep pod app-\S+ ready: OOMKilled/,
  'overloaded node memory': /^run pods on kind-worker: System OOM/,
};

it.each(named('overloaded'))('opens whole, with a notice of what differs: $name', ({ name, run }) => {
  const saved = readRun(JSON.stringify(run));
  const { player, report } = open(saved);
  expect(player.cluster.now).toBe(saved.until.at);
  expect(report.missed?.map(({ act, why }) => `${act}: ${why}`)).toEqual([
    expect.stringMatching(NOTICES[name] as RegExp),
  ]);
});
