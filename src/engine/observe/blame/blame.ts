/**
 * Blame by experiment. The recent past is played again without each of the user's actions, and then without each field of
 * the guilty one. With several causes, the same experiments show which symptom belongs to which.
 */

import { type Blame, idOfSymptom, NO_BLAME } from '../../../model/protocol/blame.ts';
import { type Finding, isOfUsers, type Repair } from '../../../model/protocol/diagnosis.ts';
import { says } from '../../../model/says.ts';
import type { FullDiagnosis } from '../diagnosis/findings.ts';
import { type Step, stepsIn } from './actions.ts';
import { changesOf } from './describe.ts';
import { type Replayable, Replays, type Result, type Traffic } from './replay.ts';
import { isVague, severityOf, shows, successorsOf } from './results.ts';
import { repairsFor } from './reverts.ts';
import { type Guilt, guiltFor, type Inquiry } from './search.ts';

export interface FullBlame {
  readonly blame: Blame;
  /** For the findings that have a guilty change, by their ids: the repairs that are worth trying. */
  readonly repairs: ReadonlyMap<string, readonly Repair[]>;
}

/** A finding whose cause an experiment can leave out. */
interface Case extends Guilt {
  readonly finding: Finding;
  /** It shows only in the experiment without this other cause. */
  readonly behind?: Case;
}

const MOST_SEARCHES = 4;
/** A symptom that is milder by this many pods is milder for a reason. */
const NOTICEABLE = 0.5;

/** `present` is a copy, which is not advanced. It pauses often, so that a worker can go on with its frames. */
export function* blameIn(present: Replayable, diagnosis: FullDiagnosis): Generator<void, FullBlame> {
  if (present.journal.isTooLarge) return { blame: { ...NO_BLAME, isSkipped: true }, repairs: new Map() };
  yield;
  // The change that has broken an outdated pod has been corrected since.
  const findings = diagnosis.findings.filter(({ harm, fact }) => harm !== 'starts' && fact.say !== 'pod-outdated');
  const steps = stepsIn(present.kernel, present.journal.past);
  const replays = new Replays(present, steps, trafficFor(findings));
  const entrances = present.users().flatMap(({ service, route }) => [service ?? '', route ?? '']);
  const inquiry = { known: diagnosis.findings, steps, replays, entrances };
  const { cases, merged } = yield* casesOf(findings, diagnosis.faults, inquiry);
  const all = [...cases, ...(yield* hiddenBehind(cases, inquiry))];
  const separate = findings.filter(({ id }) => !(id in merged));
  const owners = all.length > 1 || separate.length > 1 ? yield* ownersOf(separate, all, replays) : {};
  const ofChanges = all.filter(({ edits }) => edits.every(({ is }) => is !== 'fault'));
  const blame: Blame = {
    changes: Object.fromEntries(
      ofChanges.map((one) => [one.finding.id, changesOf(one.edits, one.keepsRollouts, one.finding.subject)]),
    ),
    merged,
    owners,
    hidden: all.flatMap(({ finding: { pod: _, ...found }, behind }) =>
      behind ? { behind: behind.finding.id, finding: { ...found, symptoms: [], harm: 'waits' as const } } : [],
    ),
    ...(replays.isExhausted && { isSkipped: true }),
  };
  const repairs = ofChanges
    .filter(({ keepsRollouts, behind }) => keepsRollouts && !behind)
    .map((one): [string, Repair[]] => {
      const hidden = all.filter(({ behind }) => behind === one).flatMap(({ edits }) => edits);
      const ofRules = diagnosis.candidates.get(one.finding.id) ?? [];
      return [one.finding.id, repairsFor(present, one.finding, [...one.edits, ...hidden], steps, ofRules)];
    });
  return { blame, repairs: new Map(repairs) };
}

function trafficFor(findings: readonly Finding[]): Traffic {
  if (findings.some(({ fact }) => says(fact, 'app-overloaded', 'dns-overloaded', 'table-full'))) return 'all';
  // Dropped requests count only at their timeout, which is too late for a sample.
  if (findings.some(({ failure }) => failure?.because === 'dropped')) return 'all';
  return findings.some(({ symptoms }) => symptoms.some(isOfUsers)) ? 'sample' : 'none';
}

/** Findings that the rules have explained come first, because their causes often explain the others too. */
function* casesOf(
  findings: readonly Finding[],
  faults: FullDiagnosis['faults'],
  inquiry: Inquiry,
): Generator<void, { cases: Case[]; merged: Record<string, string> }> {
  const cases: Case[] = [];
  const merged: Record<string, string> = {};
  let searches = 0;
  for (const finding of findings.toSorted((a, b) => vaguenessOf(a) - vaguenessOf(b))) {
    const fault = faults.get(finding.id);
    const explaining = isVague(finding) ? yield* caseThatExplains(finding, cases, inquiry) : undefined;
    let guilt: Guilt | undefined = explaining ?? (fault ? guiltOfFault(fault, inquiry.steps) : undefined);
    // A fault that is not in the journal can only have been started by a command.
    const steps = fault
      ? inquiry.steps.filter(({ entry, edits }) => entry.is === 'input' && edits.length > 0)
      : inquiry.steps;
    if (!guilt && steps.length > 0 && searches++ < MOST_SEARCHES)
      guilt = yield* guiltFor(finding, { ...inquiry, steps });
    const same = cases.find(
      ({ edits }) => guilt && areAmong(edits, guilt.edits) && (isVague(finding) || areAmong(guilt.edits, edits)),
    );
    if (same && (!fault || explaining)) merged[finding.id] = same.finding.id;
    else if (guilt) cases.push({ ...guilt, finding });
  }
  return { cases, merged };
}

const vaguenessOf = (finding: Finding): number => Number(isVague(finding)) + Number(finding.isUnknown === true);

const areAmong = (a: Guilt['edits'], b: Guilt['edits']): boolean =>
  a.every((one) => b.some(({ step, field }) => step === one.step && `${field?.path}` === `${one.field?.path}`));

function* caseThatExplains(
  finding: Finding,
  cases: readonly Case[],
  inquiry: Inquiry,
): Generator<void, Case | undefined> {
  // What no replay brings about, because its cause is not in the journal, is gone in every experiment.
  function* comesBack(edits: Case['edits']): Generator<void, boolean> {
    const from = Math.min(...edits.map(({ step }) => step.act));
    return shows(yield* inquiry.replays.run({ without: [], from }), finding);
  }
  for (const one of cases) {
    const result = yield* inquiry.replays.run({ without: one.edits, keepsRollouts: one.keepsRollouts });
    if (result && !shows(result, finding) && (yield* comesBack(one.edits))) return one;
  }
  // Each of several causes may be enough by itself.
  const without = (some: readonly Case[]): Generator<void, Result> =>
    inquiry.replays.run({ without: some.flatMap(({ edits }) => edits), keepsRollouts: true });
  const withoutAll = cases.length > 1 ? yield* without(cases) : undefined;
  if (withoutAll === undefined || shows(withoutAll, finding)) return undefined;
  for (const one of cases) if (shows(yield* without(cases.filter((other) => other !== one)), finding)) return one;
  return undefined;
}

/** A finding names its fault already, so that needs no experiment. */
function guiltOfFault(id: string, steps: readonly Step[]): Guilt | undefined {
  const edits = steps.flatMap((step) => step.edits).filter(({ of }) => of === id);
  return edits.length > 0 ? { edits, keepsRollouts: true } : undefined;
}

/** Of two causes that hit the same thing, the rules may see only one. The other shows when the first is left out. */
function* hiddenBehind(cases: readonly Case[], inquiry: Inquiry): Generator<void, Case[]> {
  const hidden: Case[] = [];
  const isGuilty = (edit: Guilt['edits'][number]): boolean =>
    [...cases, ...hidden].some(({ edits }) => edits.includes(edit));
  const steps = inquiry.steps.map((step) => ({ ...step, edits: step.edits.filter((edit) => !isGuilty(edit)) }));
  if (!steps.some(({ edits }) => edits.some(({ is }) => /^(field|deletion|command)$/.test(is)))) return hidden;
  for (const behind of cases.filter(({ keepsRollouts, finding }) => keepsRollouts && finding.symptoms.length > 0)) {
    const result = yield* inquiry.replays.run({ without: behind.edits, keepsRollouts: true });
    const finding = successorsOf(behind.finding, result, inquiry.known).find((one) => !isVague(one));
    const guilt = finding && (yield* guiltFor(finding, { ...inquiry, steps, given: behind.edits }));
    if (finding && guilt?.keepsRollouts && !guilt.edits.some(isGuilty)) hidden.push({ ...guilt, finding, behind });
  }
  return hidden;
}

/**
 * For each symptom, the causes that it needs. The rules keep their say about a symptom that each of two causes would
 * bring about alone, and about a cause that no experiment can leave out.
 */
function* ownersOf(
  findings: readonly Finding[],
  cases: readonly Case[],
  replays: Replays,
): Generator<void, Blame['owners']> {
  const symptoms = new Map(findings.flatMap((one) => one.symptoms).map((one) => [idOfSymptom(one), one]));
  const needed = new Map<string, string[]>();
  const tested = new Set<string>();
  for (const { finding, edits, keepsRollouts } of symptoms.size > 0 ? cases : []) {
    const control = yield* replays.run({ without: [], from: Math.min(...edits.map(({ step }) => step.act)) });
    const result = yield* replays.run({ without: edits, keepsRollouts });
    if (control === undefined || result === undefined) continue;
    tested.add(finding.id);
    for (const [id, symptom] of symptoms)
      if (severityOf(symptom, result) < severityOf(symptom, control) - NOTICEABLE)
        needed.set(id, [...(needed.get(id) ?? []), finding.id]);
  }
  return Object.fromEntries(
    [...needed].map(([id, causes]) => {
      const holders = findings.filter((one) => one.symptoms.some((symptom) => idOfSymptom(symptom) === id));
      const untested = holders.filter((one) => !tested.has(one.id) && !isVague(one));
      return [id, [...new Set([...untested.map((one) => one.id), ...causes])]];
    }),
  );
}
