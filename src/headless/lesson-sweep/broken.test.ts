// @module-tag slow

/** Each check of the sweep fails on a lesson that is broken for it. */
import { expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import { sampleInCi } from '../../engine/testing/effort.ts';
import type { Stop } from '../../lessons/format/lesson.ts';
import { flawsInSweep } from './test-sweep.ts';

type Change = (stop: Stop) => Partial<Stop>;

/** Each lesson is played up to the first stop that has what is then broken. */
const TARGETS = {
  touch: ['basics/services', ({ touch }) => touch],
  mark: ['chapters/kubectl', ({ question }) => question?.evidence?.mark],
  button: ['paths/control-plane-down', ({ buttonAt }) => buttonAt],
  policy: ['basics/network-policy', ({ tasks }) => tasks],
  release: ['basics/rolling-updates', ({ tasks }) => tasks],
  deed: ['chapters/service', (stop) => stop.do],
  goal: ['challenges/wrong-port', ({ goal }) => goal],
} satisfies Record<string, [string, (stop: Stop) => unknown]>;

const withEvidence =
  (more: object): Change =>
  ({ question }) => ({ question: question && { ...question, evidence: { text: '', ...more } } });

const withCause =
  (look: string[]): Change =>
  ({ goal }) => ({ goal: goal?.cause && { ...goal, cause: { ...goal.cause, look } } });

it.each(
  sampleInCi<[keyof typeof TARGETS, string, RegExp, Change]>(
    [
      ['mark', 'until', /does not happen/, () => ({ until: { pods: 'nobody' } })],
      ['touch', 'touch', /no control "targetport". Its controls are: .*targetPort/, () => ({ touch: ['targetport'] })],
      ['touch', 'view', /nothing to show at any time/, () => ({ view: 'idea/jobs' })],
      ['touch', 'touch', /Only the map and the picture of an idea/, () => ({ view: 'apps' })],
      ['mark', 'question.evidence.mark', /"vanished" is not printed/, withEvidence({ mark: 'vanished' })],
      ['mark', 'question.evidence.look', /^ghost is not in the picture/, withEvidence({ look: ['ghost'] })],
      ['button', 'buttonAt', /^ghost is not in the picture/, () => ({ buttonAt: 'ghost' })],
      ['policy', 'objects', /does not use: .*ConfigMap\/default\/shop-config/, () => ({ objects: undefined })],
      ['policy', 'view', /lacks what the solution changes: NetworkPolicy/, () => ({ show: ['workers', 'users'] })],
      ['release', 'view', /looks the same after the solution/, () => ({ show: ['workers', 'users', 'objects'] })],
      ['deed', 'view', /lacks what the solution changes: Service/, () => ({ view: 'idea/cluster', show: ['workers'] })],
      ['button', 'view', /looks the same after the solution/, () => ({ show: ['workers'], buttonAt: undefined })],
      ['goal', 'view', /A map says what is wrong/, () => ({ view: 'machines' })],
      ['goal', 'view', /does not show the symptom/, () => ({ view: 'idea/jobs' })],
      ['goal', 'goal.cause.look', /points at nothing/, withCause([])],
      ['goal', 'goal.cause.look', /^ghost is not in the picture/, withCause(['ghost'])],
    ],
    4,
  ),
)('a stop with a %s has a flaw in its %s: %s', (target, field, what, change) => {
  const [name, isTarget] = TARGETS[target];
  const path = `src/lessons/course/${name}.yaml`;
  const lesson = lessonAt(path);
  const at = lesson.stops.findIndex(isTarget);
  const stop = lesson.stops[at] as Stop;
  const stops = [...lesson.stops.slice(0, at), { ...stop, ...change(stop) }];
  const flaws = flawsInSweep(path, { ...lesson, stops });
  expect(flaws).toContainEqual([`stops[${at}].${field}`, expect.stringMatching(what)]);
});
