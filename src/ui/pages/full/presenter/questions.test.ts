// @module-tag slow

/** Wherever a student asks "What if…?", the users fare as they would with a real cluster. */
import { beforeAll, describe, expect, it } from 'vitest';
import { lessonAt } from '../../../../../scripts/texts/lesson-files.ts';
import { createCluster, perform, type SimulatedCluster } from '../../../../engine/index.ts';
import { SEED, sampleInCi } from '../../../../engine/testing/effort.ts';
import { filesAt } from '../../../../lessons/format/stop-files.ts';
import { enter } from '../../../../lessons/play/stops.ts';
import type { Pod } from '../../../../model/api/generated/types.ts';
import { VISIT_CLUSTER, VISIT_SETUP } from '../../../../model/runs/first-visit.ts';
import { SHOP_SETUP } from '../../../../model/runs/shop.ts';
import { stepHostOf } from '../../../../runs/steps/performer.ts';
import { QUESTIONS, type Question, type Share } from './test-questions.ts';
import { outputOf, usersIn, watchUsers, withUsers } from './test-users.ts';

const AS_IN_THE_PAGE = { shortcuts: false } as const;

const lesson = lessonAt('src/lessons/course/lectures/architecture.yaml');

function clusterAt(title: string): SimulatedCluster {
  const index = lesson.stops.findIndex(({ name }) => name === title);
  const cluster = createCluster({ ...lesson.cluster, seed: 1, ...AS_IN_THE_PAGE });
  enter(stepHostOf(cluster), { stop: lesson.stops[index]!, files: filesAt(lesson, index), names: {} });
  return withUsers(cluster);
}

function firstVisit(): SimulatedCluster {
  const cluster = createCluster({ ...VISIT_CLUSTER, ...AS_IN_THE_PAGE });
  for (const [act, until] of VISIT_SETUP) {
    perform(cluster, act);
    cluster.advanceTo(until);
  }
  return cluster;
}

function freePlay(): SimulatedCluster {
  const cluster = createCluster({ ...VISIT_CLUSTER, seed: 7, ...AS_IN_THE_PAGE });
  for (const [act, thenMs] of SHOP_SETUP) {
    perform(cluster, act);
    cluster.advance(thenMs);
  }
  return cluster;
}

/** Fills in the names that the questions use. */
function namesIn(cluster: SimulatedCluster): (text: string) => string {
  const { entry } = usersIn(cluster);
  const pods = (cluster.list('Pod', 'default') as Pod[]).filter(
    ({ spec, metadata }) => metadata.labels?.app === 'shop' && spec.nodeName !== entry,
  );
  const [other, third] = pods.map(({ spec }) => spec.nodeName);
  const names: Record<string, string | undefined> = { entry, other, third, pod: pods[0]?.metadata.name };
  expect(new Set([entry, other, third])).toEqual(new Set(['kind-worker', 'kind-worker2', 'kind-worker3']));
  return (text) => text.replace(/\$(entry|other|third|pod)/g, (_, name: string) => names[name] ?? '');
}

function stopAll(cluster: SimulatedCluster, component: string): void {
  const addresses = [...cluster.kernel.machines.keys()].map((machine) => `${component}@${machine}`);
  const replicas = addresses.filter((address) => cluster.kernel.state(address) !== undefined);
  expect(replicas).not.toEqual([]);
  for (const target of replicas) cluster.inject({ kind: 'component-crash', target, stay: true });
}

/** The map draws the users' way to `entry`, so their next request has to arrive there. */
function expectTrueEntry(cluster: SimulatedCluster): void {
  cluster.advance(1_000);
  const { entry } = usersIn(cluster);
  const arrival = cluster.follow()?.stops[1]?.place;
  expect(entry).toMatch(/^(kind-worker\d?|cloud)$/);
  if (arrival !== undefined) expect(arrival).toBe(entry);
}

/** The sentence at rest says that users fail exactly while they do. */
function expectTrueVerdict(cluster: SimulatedCluster, share: Share): void {
  const { findings } = cluster.diagnosis();
  expect(findings[0]?.harm === 'users', JSON.stringify(findings[0]?.fact)).toBe(share !== 'all');
}

function ask(start: SimulatedCluster, { steps, prints = {} }: Question): void {
  const cluster = start.fork();
  const named = namesIn(cluster);
  for (const step of steps) {
    if (typeof step === 'string') expect(cluster.run(named(step)), step).toMatchObject({ status: 0 });
    else if ('stop' in step) stopAll(cluster, step.stop);
    else if ('act' in step) expect(perform(cluster, JSON.parse(named(JSON.stringify(step))))).toBeTypeOf('function');
    else if (step[1] === undefined) cluster.advance(1_000 * step[0]);
    else {
      expect(watchUsers(cluster, step[0])).toEqual({ counted: step[1], shown: new Set([step[1]]) });
      expectTrueVerdict(cluster, step[1]);
    }
  }
  expectTrueEntry(cluster);
  for (const [command, printed] of Object.entries(prints)) expect(outputOf(cluster, named(command))).toMatch(printed);
}

/**
 * The stops that begin with the healthy shop, and with nothing that changes the answers. Of those that are prepared
 * in the same way, this has the first.
 */
const FITTING_STOPS = [
  'A shop on three machines',
  'The whole cluster',
  'API server: checks at the door',
  'etcd: the memory',
  'Without a majority',
  'Controller manager: the loop',
  'A chain of controllers',
  'Without the kubelet',
  'A node dies',
  'A node is drained',
];

/** Each question is asked at one of these stops, and SEED moves it on to the next. */
const atStops = FITTING_STOPS.map((title, place): Start => {
  const questions = QUESTIONS.filter((_, i) => (i + SEED) % FITTING_STOPS.length === place);
  return [`at the stop "${title}"`, () => clusterAt(title), questions];
});

type Start = readonly [where: string, open: () => SimulatedCluster, questions: readonly Question[]];

describe.each<Start>([
  ['in the lecture', () => clusterAt('Without the API server'), QUESTIONS],
  ['in the first visit', firstVisit, QUESTIONS],
  ['in free play', freePlay, QUESTIONS],
  ...atStops,
])('%s', (_, open, questions) => {
  let start: SimulatedCluster;
  beforeAll(() => {
    start = open();
  });

  it.each(sampleInCi(questions, 1))('what if $whatIf', (question) => ask(start, question));
});
