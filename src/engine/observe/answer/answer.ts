/** Answers what a change leads to, by running a cluster with it and without it. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { groupBy } from '../../../model/lists.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import type { Answer, Clause } from '../../../model/protocol/answer.ts';
import { LARGE } from '../../../model/runs/sizes.ts';
import { unansweredOf } from '../../../model/traffic/tallies.ts';
import { nameOf } from '../diagnosis/cause.ts';
import { truthOf } from './conditions.ts';
import { differencesOf } from './differences.ts';
import { outagesOf } from './infrastructure.ts';
import { type Copy, hasRunOn, Look } from './look.ts';
import { withShortNames } from './names.ts';
import { namedOf } from './objects.ts';
import { clauseOf, isLive, Phase } from './phase.ts';
import { accountedFor, reasonsOfGap } from './reasons.ts';
import { type Onlooker, Recording } from './recording.ts';
import { replacementsOf } from './replacements.ts';
import { clausesOfSteps, isOfUsers, type Step, takeSteps } from './steps.ts';
import { clausesOfUsers } from './users.ts';

export type { Onlooker, Step };

/** It pauses often, so that a worker can go on with its frames. */
export type AnswerWork = Generator<void, Answer>;

/** What else is derived from the run with the change, or wants to know how far that is. */
export interface Audience {
  /** It joins the acts of a run. */
  readonly onlooker?: Onlooker;
  /** Called as soon as the steps are known to do more than read. */
  onChange?(): void;
}

/** `before` is a copy of the cluster from before the first step, which this takes over. */
export function* answerOf(before: Copy, steps: readonly Step[], { onlooker, onChange }: Audience = {}): AnswerWork {
  if ((before.store()?.keys.size ?? 0) > LARGE.objectsForExperiments) {
    const clauses = [clauseOf({ say: 'too-large' }, 'refusal', [{ at: before.now }])];
    return { from: before.now, until: before.now, clauses, findings: [] };
  }
  const start = new Look(before);
  yield;
  const changed = new Recording(before.fork(), start, onChange);
  yield;
  const taken = yield* takeSteps(changed, steps, onlooker);
  const hasWritten = taken.some((one) => one.hasWritten);
  const onlyReads = !hasWritten && !changed.hasAskedToWrite;
  if (!onlyReads) onChange?.();
  if (hasWritten) yield* changed.rest();
  changed.part();
  yield* changed.look();
  const times = { from: start.at, until: changed.end.at };
  const whole = new Phase(changed, start, changed.end);
  const ofSteps = clausesOfSteps(whole, taken);
  const nothing = [clauseOf({ say: 'nothing-changes', hasActed: hasWritten }, 'decisive', [start])];
  if (!hasWritten) {
    const clauses =
      ofSteps.length > 0 ? [...outagesOf(whole).filter(({ fact }) => fact.say === 'api-down'), ...ofSteps] : nothing;
    return { ...times, clauses, findings: start.findings.map(({ id }) => id), ...(onlyReads && { onlyReads }) };
  }

  const unchanged = new Recording(before, start);
  if (unchanged.hasTimedWork) yield* unchanged.pass(times.until);
  else if (!isAtRest(before, start)) yield* unchanged.rest();
  yield* unchanged.look();

  const told = [...ofSteps, ...(yield* differencesOf(changed, unchanged))];
  const later = yield* replacementsOf(whole, unchanged, told);
  const checked = (clauses: readonly Clause[]): Clause[] => clauses.flatMap((one) => truthOf(one, whole));
  if (!steps.every(isOfUsers)) told.push(...checked([...samenessOf(whole, [...told, ...later]), ...later]));
  // Users who come in by a node with good rules say nothing about those who do not.
  const hasBadRules = told.some(({ fact, weight }) => fact.say === 'rules-stale' && weight === 'decisive');
  const felt = clausesOfUsers(changed, unchanged, timesOf(told), told).filter(
    ({ fact }) => !hasBadRules || fact.say !== 'no-request-fails',
  );
  const gaps = felt.flatMap((one) => (one.fact.say === 'requests-failed' ? reasonsOfGap(changed, one) : []));
  const clauses = [...told, ...checked([...felt, ...gaps])];
  const said = clauses.length > 0 ? clauses : nothing;
  const findings = accountedFor(changed, unchanged, told);
  return { ...times, findings, clauses: withShortNames(whole, said).sort((a, b) => a.at - b.at) };
}

/** Left alone, such a cluster stays as it is, so it need not be run. */
const isAtRest = (copy: Copy, { findings, health, users }: Look): boolean =>
  copy.settled &&
  copy.nextFaultAt === undefined &&
  findings.length === 0 &&
  health.every(({ state }) => state === 'works') &&
  users.every(({ total, seconds }) => total.answered > 0 && seconds.every((second) => unansweredOf(second) === 0));

/** What sums up comes after these. It does not wait for minor things, such as a deadline that passes much later. */
const timesOf = (clauses: readonly Clause[]): number[] =>
  clauses.flatMap(({ at, weight }) => (weight === 'minor' ? [] : at));

/** These say that pods run on, or what happens to them. */
const OF_PODS =
  /^(pods-(?!isolated|pending|missing)|containers-|rollout-|dependents-|environment-|files-|needed-at|node-closed|eviction-|job|replicas-set)/;

/** Pods that a person has created and deleted again, as `kubectl run --rm` does. */
function fleetingPodsOf(whole: Phase): Clause[] {
  const writes = whole.writesOf<Pod>('Pod');
  const made = writes.filter(({ isByUser, before, object }) => isByUser && !before && !controllerOf(object));
  const removals = writes.filter(({ after, key }) => !after && made.some((one) => one.key === key));
  const [first] = removals;
  if (first === undefined) return [];
  const keys = [...new Set(removals.map(({ key }) => key))];
  const fact = {
    say: 'pods-lost',
    count: keys.length,
    apps: keys.map(nameOf),
    end: 'deleted',
    isBare: true,
    afterMs: whole.delayOf(first),
  } as const;
  return [clauseOf(fact, 'decisive', removals, keys)];
}

/** What stays the same: the pods that nothing has happened to. */
function samenessOf(whole: Phase, told: readonly Clause[]): Clause[] {
  const { from, to, apps } = whole;
  const clauses: Clause[] = [];
  const stored = [
    ...groupBy(
      whole.writes.filter(({ isByUser, after }) => isByUser && after && to.same(after)),
      ({ key }) => key,
    ).values(),
  ];
  const [[first] = []] = stored;
  if (told.length === 0 && first !== undefined) {
    const how = first.before ? 'changed' : 'created';
    const fact = { say: 'only-stored', ...namedOf(first.object), count: stored.length, how } as const;
    clauses.push(clauseOf(fact, 'decisive', [first], [first.key]));
    // A component that was down before may be why nothing follows.
    clauses.push(...outagesOf(whole));
  } else if (told.length === 0) clauses.push(...fleetingPodsOf(whole));
  const own = apps.filter(({ key, object }) => !isSystemKey(key) && !/Job$/.test(object.kind));
  const pods = own.flatMap(({ before }) => before.filter((pod) => isLive(pod) && from.runs(pod)));
  const isUntouched = (pod: Pod): boolean => {
    const now = to.same(pod);
    return now !== undefined && isLive(now) && hasRunOn(pod, from, to);
  };
  if (pods.length === 0 || !pods.every(isUntouched)) return clauses;
  if (told.some(({ fact }) => OF_PODS.test(fact.say))) return clauses;
  const at = Math.max(...whole.recording.stepTimes, ...timesOf([...told, ...clauses]));
  const fact = { say: 'pods-untouched', count: pods.length } as const;
  return [
    ...clauses,
    clauseOf(
      fact,
      'reason',
      [{ at }],
      own.map(({ key }) => key),
    ),
  ];
}
