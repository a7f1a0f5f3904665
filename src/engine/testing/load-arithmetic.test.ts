// @module-tag slow

/** The model of work beside queueing theory, and beside a real process under CPU limits. docs/engineers/fidelity.md has the errors. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createContainerd } from '../components/runtime/saved-state.ts';
import type { Container } from '../components/runtime/state.ts';
import { cpuStatOf } from '../components/runtime/work/load.ts';
import { ANSWER_MS, takeWork } from '../components/runtime/work/take.ts';
import { draw } from '../kernel/random.ts';
import type { MachineConfig } from '../os/node/config.ts';

/** One container on a node that has four cores for it. `take` gives a request's response time. */
function server(description: string, cpuLimitMillis = 0) {
  const state = createContainerd({ cpu: '4025m', kubeletVersion: 'v1.35.0' } as MachineConfig, undefined);
  const linux = { cpuLimitMillis, cpuRequestMillis: 0, memoryLimitBytes: 0 };
  const config = { image: 'app', description: `{image: app, ${description}}`, linux };
  const program = { cpuMillis: 0, memoryBytes: 0 };
  const row = { id: 'app', state: 'RUNNING', upSince: 0, config, program } as Container;
  state.containers.set(row.id, row);
  return {
    take: (cpuMs: number, now: number) => takeWork(state, row, { cpuMs, isStated: true }, now).waitMs + ANSWER_MS,
    stat: (now: number) => cpuStatOf(state, row, now),
  };
}

const COST_MS = 50;
const REQUESTS = 100_000;

/** The mean response time under Poisson arrivals that keep so many cores busy, in units of the mean cost. */
function meanResponse(description: string, cores: number, costs: 'fixed' | 'exponential'): number {
  const { take } = server(description);
  const stream = { position: 1 };
  const exponential = (mean: number): number => -mean * Math.log(1 - draw(stream));
  let now = 0;
  let sum = 0;
  for (let n = 0; n < REQUESTS; n++) {
    now += exponential(COST_MS / cores);
    sum += take(costs === 'fixed' ? COST_MS : exponential(COST_MS), now);
  }
  return sum / REQUESTS / COST_MS;
}

/** The mean wait in M/M/c, by Erlang's C formula. */
function erlangWait(seats: number, busy: number): number {
  let blocked = 1;
  for (let n = 1; n <= seats; n++) blocked = (busy * blocked) / (n + busy * blocked);
  return blocked / (1 - (busy / seats) * (1 - blocked)) / (seats - busy);
}

/** Cosmetatos' approximation of the mean wait in M/D/c. For one seat it is the exact Pollaczek-Khinchine formula. */
const fixedWait = (seats: number, busy: number): number =>
  (erlangWait(seats, busy) / 2) *
  (1 + ((1 - busy / seats) * (seats - 1) * (Math.sqrt(4 + 5 * seats) - 2)) / (16 * busy));

const errorOf = (model: number, truth: number): number => Math.abs(model / truth - 1);

test.each([
  [1, 0.5],
  [1, 0.8],
  [3, 2.4],
])('%d workers that are busy %d at a time respond as M/D/c and M/M/c do', (seats, busy) => {
  const [fixed, varying] = (['fixed', 'exponential'] as const).map((costs) =>
    meanResponse(`concurrency: ${seats}`, busy, costs),
  );
  expect(errorOf(fixed as number, 1 + fixedWait(seats, busy))).toBeLessThan(0.05);
  expect(errorOf(varying as number, 1 + erlangWait(seats, busy))).toBeLessThan(0.05);
});

test.each([2, 3.2])('a server without a limit on its workers, at %d of four cores, responds as M/D/4 does', (busy) => {
  expect(errorOf(meanResponse('', busy, 'fixed'), 1 + fixedWait(4, busy))).toBeLessThan(0.05);
});

type Recorded = Record<
  'limitMillis' | 'cpuMs' | 'everyMs' | 'requests' | 'meanMs' | 'throttledPeriods' | 'throttledMs',
  number
>;
/** By scripts/generate/record-cpu-limits.mjs. */
const RECORDED: Recorded[] = JSON.parse(readFileSync(new URL('../testdata/cpu-limits.json', import.meta.url), 'utf8'));

test.each(RECORDED)(
  '$cpuMs ms every $everyMs ms under a limit of $limitMillis is throttled like a real process',
  (real) => {
    const { take, stat } = server('concurrency: 1', real.limitMillis);
    let sum = 0;
    for (let n = 1; n <= real.requests; n++) sum += take(real.cpuMs, n * real.everyMs);
    const { throttledPeriods, throttledMs } = stat(60_000);
    expect(errorOf(sum / real.requests, real.meanMs)).toBeLessThan(0.05);
    expect(errorOf(throttledPeriods, real.throttledPeriods)).toBeLessThan(0.05);
    expect(errorOf(throttledMs, real.throttledMs)).toBeLessThan(0.05);
  },
);
