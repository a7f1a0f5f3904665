/** Compares a drill with an earlier report. Only the command does that, so the sentences in this folder are English. */

import type { DrillReport } from '../../../model/drill/protocol.ts';
import { FAILURE_KINDS, type FailureKind } from '../../../model/drill/survey.ts';
import { obstaclesIn, reasonsOf } from '../causes.ts';
import { groupsOf } from '../groups.ts';
import { jsonOf } from '../json.ts';
import { Namer } from '../names.ts';
import type { Comparison } from '../outline.ts';
import type { DrillOrder } from '../run.ts';
import { when } from '../words.ts';
import { isSameCost, type Rise, risesFrom } from './costs.ts';
import { breakagesSince, safeguardsLostSince } from './damage.ts';
import { gapsSince } from './gaps.ts';
import { type SavedReport, without, workloadsOf } from './saved-report.ts';

/** A cost has risen only if it does so with this many seeds. One unlucky placement can multiply it by 16. */
const SEEDS = 5;

/** Deploys the same app with another seed, and plays these failures. */
export type Replayer = (
  seed: number,
  order: Pick<DrillOrder, 'kinds' | 'rollouts' | 'isEnough'>,
) => Promise<DrillReport>;

export async function compare(
  before: SavedReport,
  report: DrillReport,
  seed: number,
  replay: Replayer,
): Promise<Comparison> {
  const after = jsonOf(report);
  const say = new Namer({ workloads: [...new Set([...workloadsOf(before), ...report.survey.workloads])] });
  const breakages = breakagesSince(before, report, say);
  const gaps = gapsSince(before, report, say);
  // What is missing may be the cause of everything else.
  if (report.survey.undeployed?.length) return { worse: [], better: [], gaps: [...gaps, ...breakages], notes: [] };
  const safeguards = safeguardsLostSince(before, report, say);
  // The failures of a broken app cost less, because the requests that fail anyway are left out.
  if (breakages.length > 0) return { worse: [...breakages, ...safeguards], better: [], gaps: [], notes: [] };

  const seen = risesFrom(before, after);
  let rises = seen;
  for (const other of otherSeeds(seed, before.setup?.seed ?? 1)) {
    if (rises.length === 0) break;
    const suspects = rises;
    const repeatedIn = (again: DrillReport): Rise[] => {
      const risen = risesFrom(before, jsonOf(again));
      return suspects.filter((rise) => risen.some((one) => isSameCost(one, rise)));
    };
    const again = await replay(other, {
      kinds: [...new Set(suspects.map(({ kind }) => kind))],
      rollouts: suspects.map(({ target }) => target),
      isEnough: (some) => repeatedIn(some).length === suspects.length,
    });
    rises = repeatedIn(again);
  }
  const whyOf = (same: readonly Rise[]): string => {
    // The causes in a row do not explain lost data.
    const [first, ...others] = same.filter(({ measure }) => measure !== 'data');
    if (first === undefined) return '';
    const played = report.rows[after.failures.indexOf(first.row)];
    if (played === undefined || [first, ...others].some(({ measure }) => measure !== 'stuck')) return first.row.why;
    return reasonsOf(report.survey, obstaclesIn(played), first.kind, say).join(' ') || first.row.why;
  };
  const worse = [...safeguards, ...sentencesOf(rises, say, whyOf)];
  const falls = risesFrom(after, before)
    .filter(({ target, subject }) =>
      [target, subject].every((key) => !without(workloadsOf(before), workloadsOf(after)).includes(key)),
    )
    .map((fall) => ({ ...fall, value: fall.before, before: fall.value }))
    // These are not played again, so only a large fall is told. A drain that gets stuck spares pods, which is no gain.
    .filter(
      (fall) =>
        fall.value <= fall.before / 2 && !seen.some(({ kind, target }) => kind === fall.kind && target === fall.target),
    );
  const lucky = sentencesOf(without(seen, rises), say).map(
    (one) => `Only with some seeds, which does not count: ${one}`,
  );
  return {
    worse,
    better: gaps.length > 0 ? [] : sentencesOf(falls, say),
    gaps,
    notes: [...lucky, ...notesOn(before, after, report.survey.idle, say)],
  };
}

/** That of the baseline comes first, with which an unchanged app costs exactly the same. */
function otherSeeds(own: number, ofBaseline: number): number[] {
  const usual = Array.from({ length: SEEDS }, (_, index) => index + 1);
  return [...new Set([own, ofBaseline, ...usual])].slice(1, SEEDS);
}

const FAILURES: Readonly<Record<Exclude<FailureKind, 'rollout'>, string>> = {
  node: 'A node loses power',
  drain: 'A node is drained',
  zone: 'A zone loses power',
  'api-server': 'The API server stops',
};

/** One for each failure. */
function sentencesOf(changes: readonly Rise[], say: Namer, whyOf?: (same: readonly Rise[]) => string): string[] {
  const sorted = changes.toSorted((a, b) => FAILURE_KINDS.indexOf(a.kind) - FAILURE_KINDS.indexOf(b.kind));
  return groupsOf(sorted, ({ kind, target }) => `${kind} ${target}`).map((same) => {
    const [{ kind, target }] = same;
    const told = same.filter(
      ({ subject }) => subject !== '' || !same.some((one) => one.measure === 'stuck' && one.subject),
    );
    const failure = kind === 'rollout' ? say.failure({ kind, target }) : FAILURES[kind];
    return `${failure}: ${told.map((one) => changeOf(one, say)).join(', and ')}. ${whyOf?.(same) ?? ''}`.trim();
  });
}

function changeOf({ measure, subject, value, before }: Rise, say: Namer): string {
  const [was, is] = [before, value].map((number) => number.toLocaleString('en'));
  const now = value > 0 ? 'now' : 'no longer';
  switch (measure) {
    case 'data':
      return `${say.name(subject)} ${now} loses its data`;
    case 'stuck':
      return `it ${now} gets stuck${subject && ` on ${say.name(subject)}`}`;
    case 'quorum':
      return `${say.name(subject)} ${now} loses its majority`;
    case 'down':
      return `${say.name(subject)} is down for ${is} s instead of ${was} s`;
    case 'lost':
      return `${is} ${value === 1 ? 'request' : 'requests'} to ${say.name(subject)} ${value === 1 ? 'fails' : 'fail'} instead of ${was}`;
  }
}

function notesOn(before: SavedReport, after: SavedReport, idle: readonly string[], say: Namer): string[] {
  const added = without(workloadsOf(after), workloadsOf(before));
  const gone = without(workloadsOf(before), workloadsOf(after));
  const removed = without(gone, idle);
  const stopped = without(gone, removed);
  const kindsIn = ({ failures }: SavedReport): FailureKind[] => [...new Set(failures.map(({ kind }) => kind))];
  const skipped = without(kindsIn(before), kindsIn(after));
  const basis = gone.length > 0 ? 'It is compared with what is gone.' : 'Its own downtime has no baseline.';
  return [
    ...added.map((key) => `${say.name(key)} is new. ${basis}`),
    ...when(removed.length, () => `Gone since the baseline: ${say.names(removed, Infinity)}.`),
    ...when(stopped.length, () => `Scaled to zero since the baseline: ${say.names(stopped, Infinity)}.`),
    ...when(
      before.volumes === undefined && after.volumes?.length,
      () => 'The baseline does not name its volumes, so a change to another volume goes unnoticed. Make a new one.',
    ),
    ...when(skipped.length, () => `Played only in the baseline, and not compared: ${skipped.join(', ')}.`),
  ];
}
