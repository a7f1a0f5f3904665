// @module-tag slow

/** What holds for the telling of a story in random situations. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { bySuite, SEED } from '../../engine/testing/effort.ts';
import { AFTERWORDS } from '../../model/protocol/story.ts';
import { manifestOf } from '../../testing/scenes/random-stories.ts';
import { Reader, typed } from './test-reader.ts';

const sample = <Case>(any: fc.Arbitrary<Case>): Case[] =>
  fc.sample(fc.noBias(any), { seed: SEED, numRuns: bySuite({ ci: 2, long: 20 }) });

const anyStart = fc.record({
  workers: fc.constantFrom(2, 3),
  kind: fc.constantFrom('Deployment' as const, 'StatefulSet' as const),
  replicas: fc.integer({ min: 3, max: 5 }),
  isBrisk: fc.boolean(),
});

type Start = typeof anyStart extends fc.Arbitrary<infer Value> ? Value : never;

function readerOf({ workers, kind, replicas, isBrisk }: Start): Reader {
  const reader = new Reader({ workers, isBrisk, text: manifestOf([{ kind, replicas, behaves: 'works' }]) });
  reader.send({ type: 'answers', isOn: true });
  return reader;
}

const anyRead = fc.record({
  start: anyStart,
  change: fc.constantFrom(
    'kubectl scale $APP --replicas=7',
    'kubectl set image $APP main=nginx:1.28',
    'kubectl set image $APP main=nginx:1.72',
    'kubectl delete pods -l app=web --wait=false',
    'kubectl taint node kind-worker a=b:NoExecute',
    'docker stop kind-worker',
  ),
  steps: fc.nat(4),
  reads: fc.shuffledSubarray(
    [
      'kubectl get pods -o wide',
      'kubectl describe $APP',
      'kubectl get nodes | grep worker',
      'kubectl get pod none',
      'ls',
    ],
    { minLength: 1, maxLength: 2 },
  ),
});

it.each(sample(anyRead))('a command that only reads ends no story: %j', ({ start, change, steps, reads }) => {
  const command = (line: string) => typed(line.replace('$APP', `${start.kind}/web`));
  const reader = readerOf(start);
  reader.act(command(change)).pass(5_000);
  for (let step = 0; step < steps; step++) reader.runFor(5_000);
  const { beats, now, countdown } = reader;
  const { answer } = reader.standing;
  const left = beats.filter(({ fact, from }) => from > now && !AFTERWORDS.has(fact.say));
  expect(answer).toBeDefined();

  const from = reader.said.length;
  for (const read of reads) {
    reader.act(command(read)).pass(1_000);
    expect(reader.keeps, read).toBeDefined();
    if (countdown && countdown.until > reader.now + 5_000)
      expect(reader.countdown?.until, read).toBeCloseTo(countdown.until, -4);
  }
  reader.readOn();
  const answers = reader.said.slice(from).filter((one) => one.type === 'answered');
  const factsOf = (one = answer) => one?.clauses.map(({ fact }) => fact);
  for (const one of answers) expect(one.answer && factsOf(one.answer)).toEqual(factsOf(answer));
  // A step that the clock has not passed meanwhile is still told.
  const { since = 0 } = reader.said.findLast((one) => one.type === 'story') ?? {};
  if (left.some((beat) => beat.from > since)) expect(reader.beats).not.toEqual([]);
});

const anyDrain = fc.record({
  start: anyStart,
  budget: fc.constantFrom('--min-available=$ALL', '--min-available=100%', '--max-unavailable=0'),
  node: fc.constantFrom('kind-worker', 'kind-worker2'),
  options: fc.constantFrom('', '--force', '--delete-emptydir-data --grace-period=5'),
});

it.each(sample(anyDrain))('a blocked drain gets no countdown: %j', ({ start, budget, node, options }) => {
  const reader = readerOf(start);
  reader
    .act(typed(`kubectl create pdb web --selector=app=web ${budget.replace('$ALL', `${start.replicas}`)}`))
    .readOn();
  const from = reader.said.length;
  reader.act(typed(`kubectl drain ${node} --ignore-daemonsets ${options}`)).readOn();
  expect(reader.beats.map(({ fact }) => fact.say)).toContain('drain-blocked');
  for (let look = 0; look < 3; look++) reader.runFor(10_000);
  const shown = reader.said.slice(from).flatMap((one) => (one.type === 'frame' && one.playback.countdown) || []);
  expect(shown.find(({ followsResult }) => !followsResult)).toBeUndefined();
});

const anyWait = fc.record({
  start: anyStart,
  line: fc.constantFrom(
    'kubectl set image $APP main=nginx:1.28; kubectl rollout status $APP',
    'kubectl rollout restart $APP && kubectl rollout status $APP',
    'kubectl drain kind-worker --ignore-daemonsets; sleep 20',
  ),
});

it.each(sample(anyWait))('a command that waits leaves its answer and its steps: %j', ({ start, line }) => {
  const reader = readerOf(start);
  reader.act(typed(line.replaceAll('$APP', `${start.kind}/web`))).pass(1_000);
  expect(reader.told?.isOverrun).toBe(true);
  expect(reader.beats.length).toBeGreaterThan(3);
  const decisive = reader.standing.answer?.clauses.filter(({ weight }) => weight === 'decisive') ?? [];
  expect(decisive).not.toEqual([]);
  expect(decisive.filter(({ at }) => at > reader.now)).toEqual([]);
  reader.act(typed('kubectl scale deployment,statefulset --all --replicas=6')).pass(1_000);
  expect(reader.told?.isOverrun).toBeUndefined();
});
