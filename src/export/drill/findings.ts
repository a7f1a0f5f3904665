/** What to fix, in order of harm. A finding is one weakness of the manifests, however many runs have shown it. */

import type { DrillReport } from '../../model/drill.ts';
import { type Downtime, type DrillRow, LONGEST_SECONDS, outageOf } from '../../model/drill-rows.ts';
import type { Survey } from '../../model/drill-survey.ts';
import { budgetCaseOf, expectsReplicas, isAside } from '../../model/second-replica.ts';
import { anyOf } from '../../words/lists.ts';
import { adviceOf, guessesOf, recreationOf, titleOf, valuesOf } from './advice.ts';
import { findingsBeforehand } from './beforehand.ts';
import { longestBurstOf, longLossIn, lossOf, lossTimeOf, minoritiesIn, minorityOf } from './degraded.ts';
import { type Effect, effectOf } from './effect.ts';
import { groupsOf } from './groups.ts';
import { BRIEF_SECONDS, hangingIn, isUncounted, isWebhook, type PlayedKind } from './outcomes.ts';
import { fateOf, kindsIn, type Sentences } from './sentences.ts';
import { isDrop, type Sighting, sightingsIn, type Weakness } from './sightings.ts';
import { hasLocalVolumes, leansOnDatabase } from './storage.ts';
import { admissionWithout } from './webhooks.ts';
import { awaitTheirNodes, causesOf, MOST_IN_TITLE } from './why.ts';
import { keysOf, lengthOf, TEXT, timeOf, when, worstOf } from './words.ts';

const WORDS = TEXT.findings;

export interface Finding {
  readonly weakness: Weakness | 'size' | 'policy' | 'absent';
  /** The weightiest first. */
  readonly workloads: readonly string[];
  /** What to do, without a full stop. */
  readonly title: string;
  /** What it costs, as the headline of a report. Small losses have none. */
  readonly headline?: string;
  /** What the runs have cost, in one sentence. */
  readonly cost: string;
  /** Who notices that. */
  readonly victims: readonly string[];
  readonly why: readonly string[];
  /** The runs that show it, beginning with the one that `cost` describes. */
  readonly rows: readonly DrillRow[];
  /** What a second run has shown, and advice unless that has helped. */
  readonly result: string;
  /** The values with which a chart makes that change. */
  readonly inChart?: string;
  /** The loss before and after the change that was tried, if there was one. */
  readonly measure: string;
  readonly fix?: Effect['fix'];
}

const LONG_DELAY_SECONDS = 60;
const KINDS: readonly PlayedKind[] = ['node', 'zone', 'drain', 'rollout'];

const downIn = (seen: readonly Sighting[], kind?: PlayedKind): Downtime[] =>
  worstOf(
    seen.flatMap(({ workload, row }) =>
      row && (kind ?? row.failure.kind) === row.failure.kind ? row.down.filter((one) => one.workload === workload) : [],
    ),
  );

/** These cost requests while the workload has ready pods. */
const isOfRouting = (weakness: Weakness): boolean => /^(published|localPolicy|overload)$/.test(weakness);

const longLossOf = (survey: Survey, seen: readonly Sighting[]): DrillRow | undefined =>
  longLossIn(
    seen.flatMap(({ weakness, row }) => (row && isOfRouting(weakness) ? row : [])),
    survey,
  );

const hangingOf = (seen: readonly Sighting[]): string[] =>
  hangingIn(
    seen.flatMap(({ row, cause }) =>
      row && cause?.workload === row.failure.target && cause.why === 'stuck' ? row : [],
    ),
  );

const workloadsIn = (seen: readonly Sighting[]): string[] => keysOf([...downIn(seen), ...seen]);

/**
 * Lost data comes first, then what users or databases do not recover from, what hangs, and the longest downtime.
 * Caches, tools and what rests on a guess come last.
 */
function harmOf(survey: Survey, seen: readonly [Sighting, ...Sighting[]]): number[] {
  const [{ weakness }, down] = [seen[0], downIn(seen)];
  const isMinor = (key: string): boolean =>
    Boolean(weakness === 'arbiter' || survey.standings[key]?.isCache || survey.standings[key]?.isSideTool);
  const isVital = ({ workload, isLasting }: Downtime): boolean =>
    isLasting && !isMinor(workload) && (!isAside(survey, workload) || survey.standings[workload]?.isDatabase === true);
  const isUnlikely = weakness === 'files' && keysOf(seen).every((key) => leansOnDatabase(survey, key));
  return [
    Number(weakness !== 'standIn' && weakness !== 'cache' && !isUnlikely),
    Number(weakness === 'budget' || !keysOf(seen).every(isMinor)),
    Number(weakness === 'data'),
    Number(weakness === 'sharedPath' || weakness === 'sharedClaim'),
    Number(weakness === 'majority'),
    Number(down.some(isVital) || longLossOf(survey, seen) !== undefined),
    Number(weakness === 'budget' || hangingOf(seen).length > 0),
    // A second replica would split this data.
    Number(weakness === 'files' || weakness === 'memory'),
    down.reduce((sum, { seconds, weight }) => sum + seconds * weight, 0),
    Number(weakness !== 'graceful'),
  ];
}

export function findingsOf(report: DrillReport, say: Sentences): Finding[] {
  const told = new Set<string>();
  const played = groupsOf(sightingsIn(report), ({ weakness }) => weakness)
    .map((seen) => ({ seen, harm: harmOf(report.survey, seen) }))
    .sort((a, b) => b.harm.map((one, index) => one - (a.harm[index] as number)).find(Boolean) ?? 0)
    .map(({ seen }) => findingOf(report, seen, say, told));
  return [...findingsBeforehand(report, say), ...played];
}

/** What no run had, and then the worst that the drill has found, by name if it can. */
export const headlineOf = (report: DrillReport, say: Sentences): string => say.withAbsence(worstIn(report, say));

function worstIn(report: DrillReport, say: Sentences): string {
  const { survey, rows } = report;
  const isPlayed = rows.length > 0 && !survey.unready.some(({ unschedulable }) => unschedulable === 'room');
  if (!isPlayed) return say.summary;
  const worst = findingsOf(report, say).find(({ headline }) => headline)?.headline;
  const hanging = hangingIn(rows);
  if (hanging.length === 0) return worst ?? say.summary;
  const hangs = TEXT.verdict.hangs({ names: say.names(hanging, 2), count: hanging.length });
  return worst ? `${worst}. ${hangs}` : hangs;
}

/** A run may be costly for the sake of other workloads, so the runs are ranked by what they show of this weakness. */
function evidenceIn(seen: readonly Sighting[]): DrillRow[] {
  const rankOf = ({ weakness, row, cause }: Sighting): number => {
    if (row === undefined) return 0;
    if (weakness === 'data' || weakness === 'cache') return Number(cause === undefined);
    if (weakness === 'graceful') return row.causes.every(isDrop) ? 1 + outageOf(row).seconds : 0;
    if (isOfRouting(weakness)) return row.lost / (1 + row.down.length);
    const isDown = cause === undefined || row.down.some(({ workload }) => workload === cause.workload);
    return isDown ? KINDS.length - KINDS.indexOf(row.failure.kind as PlayedKind) : 0;
  };
  const secondsOf = (one: Sighting): number => downIn([one])[0]?.seconds ?? 0;
  const ranked = seen.toSorted((a, b) => rankOf(b) - rankOf(a) || secondsOf(b) - secondsOf(a));
  return [...new Set(ranked.flatMap(({ row }) => row ?? []))];
}

/** `told` has the explanations of Kubernetes' behaviour that earlier findings have given. */
function findingOf(
  report: DrillReport,
  seen: readonly [Sighting, ...Sighting[]],
  say: Sentences,
  told: Set<string>,
): Finding {
  const [{ survey, remedies }, [{ weakness }]] = [report, seen];
  const workloads = workloadsIn(seen);
  const rows = evidenceIn(seen);
  // The failures that cost them most decide, and a gain in a cheaper kind of failure must not stand in for that.
  const kinds = KINDS.filter((kind) => rows.some(({ failure }) => failure.kind === kind));
  const effects = (weakness === 'graceful' ? kinds.toReversed() : kinds)
    .map((kind) =>
      remedies
        .filter((one) => one.kind === kind && one.before.some((row) => rows.includes(row)))
        .flatMap((remedy) => effectOf(remedy, workloads, survey, say) ?? []),
    )
    .find(({ length }) => length > 0);
  // No patch is meant for routing or for a pod that finds no node, and no count of requests shows that a quorum is safe.
  const effect =
    isOfRouting(weakness) || /^(majority|pinned|tied|room|doubled)$/.test(weakness)
      ? undefined
      : (effects?.find(({ fix }) => fix) ?? effects?.[0]);
  // A shorter toleration only shortens the outage.
  const isFixed =
    keysOf(effect?.fix?.changes.filter(({ kind }) => kind !== 'toleration') ?? []).length === workloads.length;
  const causes = causesOf(survey, seen, workloads, say);
  const isSingle = weakness === 'single' || weakness === 'maybeState';
  const isOfData = weakness === 'data' || weakness === 'cache';
  const doubled = keysOf([
    ...(effect?.fix?.changes.filter(({ kind }) => kind === 'replicas' || kind === 'surge') ?? []),
    ...seen.filter(({ cause }) => isSingle || (cause?.why === 'budget' && budgetCaseOf(survey, cause) === 'single')),
  ]);
  const guessed = doubled.filter((key) => !expectsReplicas(survey.standings[key]));
  const about = (keys: readonly string[]) => ({ names: say.names(keys, MOST_IN_TITLE), count: keys.length });
  const opaque = guessed.filter((key) => survey.standings[key]?.isOpaque);
  const waits = (isOfData || weakness === 'standIn' ? [] : waitsOf(seen)).filter(
    (one) => !told.has(one) && !causes.includes(one),
  );
  const inMemory = keysOf(survey.storage.filter((one) => one.memoryFlag && workloads.includes(one.workload)));
  const sticky = workloads.filter((key) => survey.standings[key]?.isSticky);
  const advice = [
    // Once a second replica has been tried, the result takes the place of the advice.
    ...(isFixed || (isSingle && effect) ? [] : adviceOf(survey, seen, say)),
    ...(/^(data|cache|files|sharedClaim)$/.test(weakness) ? recreationOf(workloads, say) : []),
    ...guessesOf(survey, seen, say),
    ...when(isSingle && sticky.length, () => WORDS.sticky(say.names(sticky))),
    ...when(isOfData && inMemory.length, () => WORDS.toDisk(say.names(inMemory))),
  ];
  // A change that was tried in vain is not offered as a value either.
  const inChart = effect && !effect.fix ? [] : valuesOf(survey, seen, workloads);
  for (const one of waits) told.add(one);
  return {
    ...{ weakness, workloads, rows },
    title: titleOf(survey, seen)({ names: say.names(workloads, MOST_IN_TITLE), count: workloads.length }),
    headline: headlineFor(report, seen, say),
    cost: costOf(survey, seen, rows, say),
    victims: isOfData || /^(graceful|dispensable|arbiter)$/.test(weakness) ? [] : victimsOf(survey, seen, say),
    why: [...causes, ...waits, ...delaysOf(survey, seen, say)],
    result: [
      ...when(opaque.length, () => WORDS.opaque(about(opaque))),
      ...advice,
      ...(effect ? [effect.text] : []),
      ...when(guessed.length, () => WORDS.assumedStateless(about(guessed))),
    ].join(' '),
    inChart: inChart.join(' ') || undefined,
    measure: effect?.measure ?? '',
    fix: effect?.fix,
  };
}

function headlineFor(
  { survey, rows }: DrillReport,
  seen: readonly [Sighting, ...Sighting[]],
  say: Sentences,
): string | undefined {
  const about = (keys: readonly string[]) => ({ names: say.names(keys, 2), count: keys.length });
  const [{ weakness }, keys] = [seen[0], workloadsIn(seen)];
  if (weakness === 'data') {
    const isOnNode = survey.storage.some(({ workload, place }) => keys.includes(workload) && /hostPath/.test(place));
    return say.assumed(TEXT.headline[isOnNode ? 'dataOnNode' : 'dataOf'](about(keys)), keys);
  }
  const outvoting = KINDS.find((one) => seen.some(({ row, cause }) => !cause && row?.failure.kind === one));
  if (weakness === 'majority' && outvoting) {
    const hit = keysOf(seen.filter(({ row }) => row?.failure.kind === outvoting));
    return TEXT.headline.noQuorum({ ...about(hit), kind: outvoting });
  }
  const failing = longLossOf(survey, seen);
  if (failing)
    return TEXT.headline.keepsFailing({
      ...about(keys),
      time: lossTimeOf(failing),
      during: WORDS.during(failing.failure.kind),
    });
  if (weakness === 'budget' || weakness === 'majority') return TEXT.headline.blockedBy(about(keys));
  if (weakness === 'standIn') return TEXT.headline.standIns(about(keys));
  if (weakness === 'cache' || weakness === 'arbiter') return undefined;
  const kind = KINDS.find((one) => downIn(seen, one).length > 0);
  if (kind === undefined) return undefined;
  const down = downIn(seen, kind);
  const worst = down.filter(({ isLasting }) => isLasting === down[0]?.isLasting);
  const isTied = (key: string): boolean =>
    seen.some(({ workload, row, cause }) => workload === key && row?.failure.kind === kind && cause?.fate === 'volume');
  // What holds with any kind of storage makes the better headline.
  const anywhere = keysOf(worst).filter((key) => !hasLocalVolumes(survey) || !isTied(key));
  // Users notice their entrance first, even if another change would help it.
  const entrances = rows
    .flatMap((row) => (row.failure.kind === kind ? row.down : []))
    .filter(
      (one) => survey.standings[one.workload]?.isEntrance && !one.isLasting && lengthOf([one]) === lengthOf(worst),
    );
  const { names } = about([...new Set([...keysOf(entrances), ...(anywhere.length > 0 ? anywhere : keysOf(worst))])]);
  // A brief gap is mostly the start of an image, which the model does not run.
  const time = worst.every(({ seconds }) => seconds < BRIEF_SECONDS) ? TEXT.inModel(lengthOf(worst)) : lengthOf(worst);
  const headline = awaitTheirNodes(seen, keysOf(worst))
    ? TEXT.headline[anywhere.length > 0 ? 'untilItReturns' : 'ifLocal'](names)
    : TEXT.headline.takesDown({ kind, names, time });
  return say.assumed(headline, keysOf(worst));
}

function costOf(
  survey: Survey,
  seen: readonly [Sighting, ...Sighting[]],
  rows: readonly DrillRow[],
  say: Sentences,
): string {
  const [{ weakness }, down, time] = [seen[0], keysOf(downIn(seen)), timeOf(LONGEST_SECONDS)];
  if (weakness === 'standIn') return WORDS.ifSingle;
  if (weakness === 'sharedPath') return WORDS.filesSplit;
  if (weakness === 'sharedClaim' && rows.length === 0) return WORDS.oneNodeOnly;
  if (weakness === 'memory' && down.length === 0) return WORDS.memoryLost;
  if (weakness === 'files') return WORDS.filesLost;
  if (weakness === 'doubled') return WORDS.workedTwice;
  if (weakness === 'data' || weakness === 'cache') {
    const losing = [...new Set(seen.flatMap(({ row, cause }) => (row && !cause ? row : [])))];
    return losing.length > 0 ? TEXT.verdict.data.lostIn(kindsIn(losing)) : TEXT.verdict.data.notYet;
  }
  const minorities = minoritiesIn(rows).filter(({ isVoting }) => isVoting);
  if (weakness === 'majority' && minorities.length > 0)
    return [...minorities.map((one) => minorityOf(one, say)), TEXT.verdict.noProtocol].join('. ');
  if (weakness === 'budget' || weakness === 'majority') return `${TEXT.cost.blocked({ kind: 'drain', time })}.`;
  if (isOfRouting(weakness)) {
    const failing = longLossOf(survey, seen);
    return failing ? `${lossOf(failing)}.` : WORDS.mayDrop;
  }
  if (weakness === 'graceful') {
    // In the other runs, a workload that is down has lost the requests.
    const seconds = Math.max(0, ...rows.flatMap((row) => (row.causes.every(isDrop) ? longestBurstOf(row) : [])));
    return seconds > 0 ? WORDS.drops(TEXT.upTo(timeOf(seconds))) : WORDS.mayDrop;
  }
  if (down.length === 0 && hangingOf(seen).length > 0) return `${TEXT.cost.blocked({ kind: 'rollout', time })}.`;
  if (down.length === 0) return rows.length > 0 ? `${TEXT.cost.stuck(time)}.` : WORDS.mayHang;
  if (awaitTheirNodes(seen, keysOf(seen))) return WORDS.stranded(down.length);
  const costIn = (kind: PlayedKind): string => {
    const all = downIn(seen, kind);
    const back = all.filter(({ isLasting }) => !isLasting);
    if (back.length === 0 || back.length === all.length) return lengthOf(all);
    return WORDS.orMore(timeOf(Math.min(...back.map(({ seconds }) => seconds))));
  };
  const whoIn = (kind: PlayedKind): string => {
    const keys = keysOf(downIn(seen, kind));
    return keys.length < down.length ? ` (${say.names(keys, 2)})` : '';
  };
  const kinds = KINDS.filter((kind) => downIn(seen, kind).length > 0);
  const parts = groupsOf(kinds, (kind) => costIn(kind) + whoIn(kind)).map(
    (alike) => `${costIn(alike[0])} ${anyOf(alike.map(WORDS.during))}${whoIn(alike[0])}`,
  );
  const last = parts.pop() as string;
  const costs = parts.length > 0 ? WORDS.andFor({ first: parts.join(', '), last }) : last;
  return down.length === keysOf(seen).length
    ? WORDS.down({ count: down.length, costs })
    : WORDS.someDown({ names: say.names(down, MOST_IN_TITLE), count: down.length, costs });
}

/** Why they take so long to return. */
function waitsOf(seen: readonly Sighting[]): string[] {
  // One report of Kubernetes stands for those of the other runs.
  const reported = seen.find(({ cause }) => cause?.report)?.cause;
  const waits = seen.flatMap(({ cause, row, workload }) =>
    cause &&
    (!cause.report || cause === reported) &&
    row?.down.some((one) => one.workload === workload && one.seconds >= BRIEF_SECONDS)
      ? (fateOf(cause, row.failure.kind) ?? [])
      : [],
  );
  return [...new Set(waits)];
}

function delaysOf({ standings }: Survey, seen: readonly Sighting[], say: Sentences): string[] {
  const delayOf = (key: string): number => standings[key]?.probeDelay ?? 0;
  const slow =
    seen[0]?.weakness === 'data' ? [] : keysOf(downIn(seen)).filter((key) => delayOf(key) >= LONG_DELAY_SECONDS);
  const seconds = Math.max(...slow.map(delayOf));
  const time = slow.every((key) => delayOf(key) === seconds) ? timeOf(seconds) : TEXT.upTo(timeOf(seconds));
  return when(slow.length, () => WORDS.delayed({ names: say.names(slow, MOST_IN_TITLE), time }));
}

/** Who notices that they are down. */
function victimsOf(survey: Survey, seen: readonly Sighting[], say: Sentences): string[] {
  const down = keysOf(downIn(seen));
  const needed = down.filter((key) => !survey.unreached.includes(key));
  // That every request needs any other workload is only the drill's assumption.
  const isVital = needed.some((key) => survey.standings[key]?.isEntrance);
  return [
    ...when(isVital, () => WORDS.usersNotice),
    ...when(
      !isVital && (needed.length > 0 || down.some((key) => isUncounted(survey, key) && !isWebhook(survey, key))),
      () => WORDS.usersFail(down.length),
    ),
    ...admissionWithout(survey, down, say),
  ];
}
