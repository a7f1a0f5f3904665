/** Answers what a change leads to, by running a cluster with it and without it. */
import type { Answer, Clause } from '../../../model/protocol/answer.ts';
import type { Finding } from '../../../model/protocol/diagnosis.ts';
import { LARGE } from '../../../model/runs/sizes.ts';
import { unansweredOf } from '../../../model/traffic/tallies.ts';
import { deepEqual, without } from '../../api/share.ts';
import { truthOf } from './conditions.ts';
import { differencesOf } from './differences.ts';
import { outagesOf, replacementOf } from './infrastructure.ts';
import { type Copy, Look } from './look.ts';
import { withShortNames } from './names.ts';
import { clauseOf, Phase } from './phase.ts';
import { accountedFor, remainderOf } from './reasons.ts';
import { type Onlooker, Recording } from './recording.ts';
import { replacementsOf } from './replacements.ts';
import { samenessOf, withPodsUntouched } from './sameness.ts';
import { clausesOfSteps, isOfUsers, type Step, takeSteps } from './steps.ts';
import { clausesOfUsers } from './users.ts';

export type { Onlooker, Step };

/** It pauses often, so that a worker can go on with its frames. */
export type AnswerWork = Generator<void, Answer>;

/** What else is derived from the run with the change, or wants to know how far that is. */
export interface Audience {
  /** @internal It joins the acts of a run. */
  readonly onlooker?: Onlooker;
  /** Called as soon as the steps are known to do more than read. */
  onChange?(): void;
}

/** `before` is a copy of the cluster from before the first step, which this takes over. */
export function* answerOf(before: Copy, steps: readonly Step[], audience: Audience = {}): AnswerWork {
  const { onlooker, onChange } = audience;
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
  // What was wrong with the old cluster is not repaired, and its users are gone.
  const replacement = replacementOf(new Phase(changed, changed.looks.at(-2) ?? start, changed.end));
  if (replacement.length > 0) {
    const findings = changed.end.findings.flatMap(({ id, fact }) => (fact.say === 'no-cluster' ? id : []));
    return { ...times, clauses: [...replacement, ...ofSteps], findings };
  }

  const unchanged = new Recording(before, start);
  if (unchanged.hasTimedWork) yield* unchanged.pass(times.until);
  else if (!(yield* staysAsItIs(unchanged))) yield* unchanged.rest();
  yield* unchanged.look();

  const told = [...ofSteps, ...(yield* differencesOf(changed, unchanged))];
  const later = yield* replacementsOf(whole, unchanged, told);
  const checked = (clauses: readonly Clause[]): Clause[] => clauses.flatMap((one) => truthOf(one, whole));
  if (!steps.every(isOfUsers)) told.push(...checked(told.length + later.length > 0 ? later : samenessOf(whole)));
  // Users who come in by a node with good rules say nothing about those who do not.
  const hasBadRules = told.some(({ fact, weight }) => fact.say === 'rules-stale' && weight === 'decisive');
  const felt = clausesOfUsers(changed, unchanged, timesOf(told), told).filter(
    ({ fact }) => !hasBadRules || fact.say !== 'no-request-fails',
  );
  const clauses = [...withPodsUntouched(whole, told), ...checked(felt)];
  const remainder = remainderOf(changed, unchanged, clauses);
  const isEmpty = clauses.length === 0 && remainder.every(({ weight }) => weight === 'minor');
  const said = [...(isEmpty ? nothing : clauses), ...remainder];
  const findings = accountedFor(changed, unchanged, told);
  return { ...times, findings, clauses: withShortNames(whole, said).sort((a, b) => a.at - b.at) };
}

/** Such a cluster need not be run. A finding may be about to change, which a run without the users shows. */
function* staysAsItIs(recording: Recording): Generator<void, boolean> {
  const { copy, start } = recording;
  if (!isAtRest(copy, start)) return false;
  if (start.findings.length === 0) return true;
  const later = copy.isAsked ? yield* recording.quietFuture() : undefined;
  return later !== undefined && deepEqual(later.examine().findings.map(withoutChain), start.findings.map(withoutChain));
}

/** A chain ends with the users, if there are any. */
const withoutChain = (finding: Finding): object => without(finding, 'chain');

const isAtRest = (copy: Copy, { health, users }: Look): boolean =>
  copy.settled &&
  copy.nextFaultAt === undefined &&
  health.every(({ state }) => state === 'works') &&
  users.every(({ total, seconds }) => total.answered > 0 && seconds.every((second) => unansweredOf(second) === 0));

/** What sums up comes after these. It does not wait for minor things, such as a deadline that passes much later. */
const timesOf = (clauses: readonly Clause[]): number[] =>
  clauses.flatMap(({ at, weight }) => (weight === 'minor' ? [] : at));
