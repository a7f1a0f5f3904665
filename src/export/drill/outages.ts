/** What one kind of failure breaks, for how long, and what in the manifests is to blame. */

import type { DrillReport } from '../../model/drill.ts';
import {
  type Cause,
  type Downtime,
  type DrillRow,
  isDoubled,
  LONGEST_SECONDS,
  outageOf,
} from '../../model/drill-rows.ts';
import { type FailureKind, neverStarted } from '../../model/drill-survey.ts';
import { allOf } from '../../words/lists.ts';
import { apiUsersOf } from './api-server.ts';
import { doubledIn, longestBurstOf, longLossIn, lossOf, minoritiesIn, minorityOf } from './degraded.ts';
import { groupsOf } from './groups.ts';
import { BRIEF_SECONDS, dependenciesDownIn, hangingIn, isOnlySlow, isStranded, isUncounted } from './outcomes.ts';
import { kindsIn, type Sentences } from './sentences.ts';
import { hasLocalVolumes, mayBeCache } from './storage.ts';
import { admissionWithout } from './webhooks.ts';
import { type Answer, code, keysOf, lengthOf, TEXT, timeOf, when, worstOf } from './words.ts';

const MOST_NAMES = 3;
const WORDS = TEXT.verdict;

/** A sentence without a full stop, and the run that shows it for the first workload that it names. */
interface Claim {
  readonly text: string;
  readonly row?: DrillRow;
  readonly gist?: string;
  /** The dependencies that it names. */
  readonly awaited?: readonly string[];
}

const shownIn = (row: DrillRow | undefined, texts: readonly string[]): Claim[] => texts.map((text) => ({ text, row }));

type Culprit = keyof typeof WORDS.culprit;

function culpritOf({ workload, why, fate, replicas, report }: Cause, kind: FailureKind): Culprit | undefined {
  const isStateful = workload.startsWith('StatefulSet/');
  if (fate === 'volume' || fate === 'attach' || fate === 'shared' || fate === 'room' || fate === 'rules') return fate;
  if (workload.startsWith('Pod/')) return 'bare';
  // The replica count or the strategy explains a gap, but not why the new pod never ends it.
  if (fate === 'unready' && why !== 'stuck') return report?.startsWith('Init:') ? 'init' : 'unready';
  if (why === 'recreate' || why === 'no-probe') return why;
  if (why === 'no-surge') return isStateful ? 'inPlace' : why;
  if (why !== 'all-pods-hit') return undefined;
  if (replicas > 1) return 'together';
  return isStateful && fate === 'not-replaced' && kind !== 'drain' ? 'stateful' : 'single';
}

/** A holdup that takes most of the `seconds` of an outage is its only cause. */
function blamed(what: string, cause: Cause | undefined, kind: FailureKind, count: number, seconds = 0): string {
  const usual = cause && culpritOf(cause, kind);
  const first = cause?.field ? TEXT.field[cause.field] : usual && WORDS.culprit[usual](count);
  const { by, seconds: held = 0 } = cause?.heldUp ?? {};
  const culprit = allOf([...(first && held <= seconds / 2 ? [first] : []), ...(by ? [TEXT.holdup[by](count)] : [])]);
  return culprit ? WORDS.because({ what, culprit }) : what;
}

/** Workloads that are down for the same reason share a sentence. The longest outages come first, and those of caches last. */
function downtimesOf(
  down: readonly Downtime[],
  { rows, survey }: Pick<DrillReport, 'rows' | 'survey'>,
  kind: FailureKind,
  say: Sentences,
): Claim[] {
  const each = down.map((one) => {
    const row = rows.find((played) => played.down.includes(one)) as DrillRow;
    const cause = row.causes.find(({ workload }) => workload === one.workload);
    const isBrief = one.seconds < BRIEF_SECONDS;
    const isWaiting = /init|crash/.test(`${cause?.heldUp?.by}`) || cause?.fate === 'unready';
    const awaited = isWaiting ? dependenciesDownIn(row, survey, one.workload) : [];
    return { ...one, row, isBrief, cause, awaited, waits: isStranded(row, one.workload) };
  });
  return groupsOf(
    each.sort((a, b) => +(a.weight < 1) - +(b.weight < 1) || +b.isLasting - +a.isLasting || +a.isBrief - +b.isBrief),
    ({ cause, isLasting, isBrief, seconds }) => `${blamed('', cause, kind, 1, seconds)} ${isLasting} ${isBrief}`,
  ).map((group) => {
    const [{ row, cause, waits, isBrief, seconds }, count] = [group[0], group.length];
    const about = { names: say.names(keysOf(group), MOST_NAMES), count, kind, time: lengthOf(group) };
    const what = (waits ? WORDS.stranded : isBrief ? WORDS.restarts : WORDS.goesDown)(about);
    const gist = waits ? TEXT.outcomes.stranded(kind) : isBrief ? TEXT.gist.restarts : TEXT.outcomes.down(about.time);
    const text = blamed(what, cause, kind, count, seconds);
    const awaited = [...new Set(group.flatMap((one) => one.awaited))];
    const names = say.names(awaited, 2);
    return {
      text: awaited.length > 0 ? WORDS.whileDown({ text, names, count: awaited.length }) : text,
      row,
      gist,
      awaited,
    };
  });
}

const lossSecondsOf = (row: DrillRow): number =>
  /rollout|drain/.test(row.failure.kind) ? longestBurstOf(row) : outageOf(row).seconds;

/** How a stand-in fares says nothing about the real chart, so the answer only says that it leaves that out. */
export function outagesOf(report: DrillReport, kind: FailureKind, say: Sentences): Answer {
  const { survey, rows: all } = report;
  const { standings } = survey;
  const rows = all.filter(({ failure }) => failure.kind === kind);
  const planned = survey.failures.filter((failure) => failure.kind === kind).length;
  const about = (keys: readonly string[]) => ({ names: say.names(keys, MOST_NAMES), count: keys.length });
  const skipped = kind === 'rollout' ? survey.notRolledOut : neverStarted(survey);
  const holdOf = (key: string): string | undefined => (kind === 'rollout' ? standings[key]?.rolloutHold : undefined);
  const gaps = [
    ...when(rows.length > 0 && rows.length < planned, () => WORDS.partly({ done: rows.length, all: planned })),
    ...groupsOf(skipped, (key) => `${holdOf(key)}`).map((keys) => {
      const [hold, which] = [holdOf(keys[0]), { names: say.names(keys, 2), count: keys.length }];
      return hold
        ? WORDS.held({ ...which, setting: code(hold), field: hold.replace(/:.*/, '') })
        : WORDS.skipped({ ...which, kind });
    }),
  ];
  if (rows.length === 0)
    return {
      tone: 'unknown',
      lead: planned > 0 ? WORDS.notYet : WORDS.notPlayed,
      rest: survey.obstacle || skipped.length === survey.workloads.length ? gaps : [],
    };

  const isOwn = ({ workload }: { readonly workload: string }): boolean => !standings[workload]?.isStandIn;
  const everything = worstOf(rows.flatMap(({ down }) => down));
  const [own, standIns] = [everything.filter(isOwn), keysOf(everything.filter((one) => !isOwn(one)))];
  // Tools are named only where nothing else goes down.
  const down = own.some(({ weight }) => weight > 0) ? own.filter(({ weight }) => weight > 0) : own;
  const causes = rows.flatMap(({ causes }) => causes).filter(isOwn);
  const forgetful = keysOf(rows.flatMap(({ dataLost }) => dataLost)).filter((key) => !standings[key]?.isSideTool);
  const caches = forgetful.filter((key) => mayBeCache(survey, key));
  const stores = forgetful.filter((key) => !caches.includes(key));
  const lengthy = rows.filter(isOnlySlow).length;
  const blocked = rows.filter(({ unfinished }) => unfinished === 'blocked').length - lengthy;
  const budgeted = causes.filter(({ why }) => why === 'budget');
  const budgets = [...new Set(budgeted.map(({ detail = '' }) => code(detail)))];
  const runWith = (cause?: Cause): DrillRow | undefined => cause && rows.find((row) => row.causes.includes(cause));
  const runLosing = ([key]: readonly string[]): DrillRow | undefined =>
    rows.find(({ dataLost }) => dataLost.some(({ workload }) => workload === key));
  const stuck = groupsOf(
    causes.filter(({ why }) => why === 'stuck'),
    ({ fate, field }) => `${fate} ${field}`,
  ).map((group) => ({
    row: runWith(group[0]),
    text: blamed(
      (kind === 'rollout' ? WORDS.hangs : WORDS.stuck)(about(keysOf(group))),
      group[0],
      kind,
      keysOf(group).length,
    ),
  }));
  const minorities = minoritiesIn(rows).filter((one) => isOwn(one) && one.left > 0);
  const outvoted = (isVoting: boolean): Claim[] =>
    minorities.flatMap((one) =>
      one.isVoting === isVoting
        ? { text: minorityOf(one, say), row: rows.find((row) => row.minorities.includes(one)) }
        : [],
    );
  const failing = longLossIn(rows, survey);
  const { detail: service } = failing?.causes.find(({ why }) => why === 'published') ?? {};
  const losses = (failing ? [lossOf(failing)] : []).map((what) => ({
    row: failing,
    text: service ? WORDS.because({ what, culprit: WORDS.publishes(code(service)) }) : what,
  }));
  const isCostliest = rows.every(({ lost }) => lost <= (failing?.lost ?? 0));
  const slow = groupsOf(
    causes.filter(({ why }) => why === 'slow-stop'),
    ({ detail }) => `${detail}`,
  );
  const hanging = hangingIn(rows);
  const starting = keysOf(causes.filter(({ why }) => why === 'slow-start'));
  const downtimes = downtimesOf(down, { rows, survey }, kind, say);
  const isOfTools = down.every(({ weight }) => weight === 0);
  const grave: Claim[] = [
    ...(kind === 'rollout' ? stuck : []),
    ...shownIn(
      runWith(budgeted[0]) ?? rows.find((row) => row.unfinished === 'blocked' && !isOnlySlow(row)),
      when(blocked > hanging.length, () =>
        budgets.length > 0
          ? WORDS.budgeted({ ...about(keysOf(budgeted)), budgets: allOf(budgets), count: budgets.length })
          : WORDS.blocked({ count: blocked, all: rows.length, kind }),
      ),
    ),
    ...shownIn(
      runLosing(stores),
      when(stores.length, () => say.assumed(TEXT.data.lead(about(stores)), stores)),
    ),
    ...(isCostliest ? losses : []),
    ...outvoted(true),
    ...(isOfTools ? [] : downtimes),
    ...(isCostliest ? [] : losses),
    ...(kind === 'rollout' ? [] : stuck),
  ];
  const isTold = (key: string): boolean => forgetful.includes(key) || hanging.includes(key);
  const dropping =
    (!isOfTools || failing) && kind !== 'rollout'
      ? []
      : rows.filter((row) => row.lost > 0 && row.down.length === 0 && !isTold(row.failure.target));
  const longestFirst = dropping.toSorted((a, b) => +b.isLasting - +a.isLasting || lossSecondsOf(b) - lossSecondsOf(a));
  const drops = longestFirst.slice(0, 1).map((row) => {
    const time = row.isLasting ? TEXT.over(timeOf(LONGEST_SECONDS)) : TEXT.upTo(timeOf(lossSecondsOf(row)));
    const targets = longestFirst.map(({ failure }) => failure.target);
    return { row, text: kind === 'rollout' ? WORDS.upButLosing({ ...about(targets), time }) : WORDS.someLosing(time) };
  });
  const findings: Claim[] = [
    ...grave,
    ...shownIn(
      runLosing(caches),
      when(caches.length, () => say.assumed(WORDS.startsEmpty(about(caches)), caches)),
    ),
    ...shownIn(
      rows.find(isOnlySlow),
      when(lengthy, () => WORDS.lengthy({ count: lengthy, all: rows.length, kind, time: timeOf(LONGEST_SECONDS) })),
    ),
    ...shownIn(
      rows.find(isDoubled),
      when(rows.some(isDoubled), () => TEXT.cost.doubled(doubledIn(rows, say))),
    ),
    ...drops,
    ...(isOfTools ? downtimes : []),
    ...outvoted(false),
  ];

  const passed = (keys: readonly string[]): string[] =>
    kind === 'rollout'
      ? keys.filter((key) => !keysOf(down).includes(key) && !skipped.includes(key) && !isTold(key))
      : [];
  const [unprobed, sharing] = [passed(survey.unprobed), passed(survey.sharingVolumes)];
  const uncounted = survey.workloads.filter((key) => isUncounted(survey, key) && !skipped.includes(key));
  const leftOut = when(standIns.length, () => WORDS.standIns(about(standIns)));
  const leaders = apiUsersOf(report).leaders.filter(
    (key) => !keysOf(everything).includes(key) && !skipped.includes(key),
  );
  const doubts = [
    ...gaps,
    ...when(findings.length === 0 && uncounted.length, () => TEXT.assumptions.unreached(about(uncounted))),
    ...(kind === 'node' && grave.length === 0 ? say.absent : []),
    ...when(/node|zone/.test(kind) && leaders.length, () => WORDS.failover(about(leaders).names)),
    ...when(unprobed.length, () => WORDS.unprobed(about(unprobed))),
    ...when(sharing.length, () => WORDS.sharing(about(sharing))),
  ];
  const isCounted = survey.entrances.some(({ isUsed }) => isUsed);
  const isSure = doubts.length + leftOut.length === 0 && isCounted;
  const [first, ...others] = findings;
  const isLocal = kind === 'drain' && causes.some(({ fate }) => fate === 'volume') && hasLocalVolumes(survey);
  const weakened = keysOf([...minoritiesIn(rows), ...everything, ...survey.unready]);
  const quorate = survey.workloads.filter(
    (workload) => standings[workload]?.quorum && isOwn({ workload }) && !weakened.includes(workload),
  );
  // These stay up by themselves in a run in which something that they call does not.
  const links = rows.flatMap((row) =>
    survey.workloads.flatMap((from) =>
      keysOf(row.down).includes(from) || standings[from]?.isSideTool
        ? []
        : dependenciesDownIn(row, survey, from).map((to) => ({ from, to })),
    ),
  );
  const callers = [...new Set(links.map(({ from }) => from))];
  const targets = say.names(
    links.map(({ to }) => to),
    MOST_NAMES,
  );
  const main = [
    ...admissionWithout(survey, keysOf(own), say),
    ...others.map(({ text }) => `${text}.`),
    ...when(callers.length, () => WORDS.callers({ ...about(callers), targets })),
    ...when(/node|zone/.test(kind) && rows.length === planned && quorate.length, () =>
      WORDS.keepsMajority(about(quorate)),
    ),
    ...slow.map((group) => TEXT.why['slow-stop']({ ...about(keysOf(group)), detail: code(group[0].detail ?? '') })),
    ...causes.flatMap(({ report }) => (report ? TEXT.reported(report) : [])).slice(0, 1),
    ...when(starting.length, () => TEXT.why['slow-start'](about(starting))),
    ...(failing && !service
      ? say.reasons({ ...failing, causes: failing.causes.filter(({ fate }) => !fate) }).slice(0, 1)
      : []),
    ...when(isLocal, () => WORDS.localVolumes),
    ...(grave.length > 0 ? [] : dropping)
      .slice(0, 1)
      .flatMap((row) => say.reasons({ ...row, causes: dropping.flatMap((one) => one.causes) }).slice(0, 1)),
  ];
  const gists = [
    ...when(blocked, () => (hanging.length + budgets.length > 0 ? TEXT.gist.hangs : TEXT.gist.unfinished)),
    ...when(stores.length, () => say.assumed(TEXT.gist.dataLost, stores)),
    ...when(outvoted(true).length, () => TEXT.gist.noQuorum),
    ...(isOfTools && (failing || drops.length > 0) ? [] : downtimes).slice(0, 1).flatMap(({ gist }) => gist ?? []),
    ...when(rows.some(isDoubled), () => TEXT.outcomes.doubled),
    ...when(kind !== 'rollout' && stuck.length, () => TEXT.gist.short),
    ...when(isOfTools && (failing || drops.length), () => TEXT.gist.drops),
  ];
  return {
    gist: gists.slice(0, 2).join(' · ') || undefined,
    tone: grave.length > 0 ? 'bad' : findings.length > 0 ? 'warn' : isSure ? 'good' : 'unknown',
    lead: first?.text ?? (standIns.length > 0 ? WORDS.noOwnDown : WORDS.noneDown)(kindsIn(rows)),
    shownBy: (first?.row ?? rows[0])?.failure,
    // Where nothing grave was found, what could not be checked is part of the answer.
    essential: main.length + leftOut.length + (grave.length > 0 ? 0 : doubts.length),
    caveat: standIns.every((key) => first?.awaited?.includes(key)) ? undefined : leftOut[0],
    rest: [
      ...main,
      ...leftOut,
      ...doubts,
      ...when(findings.length + standIns.length === 0, () => (isCounted ? WORDS.noneLost : WORDS.notCounted)),
      ...(findings.length === 0 && kind !== 'rollout' ? say.skippedProxy : []),
    ],
  };
}
