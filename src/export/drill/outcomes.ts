/** What each kind of failure does to each workload. This needs no knowledge of calls. */

import type { DrillReport } from '../../model/drill.ts';
import { type Cause, type DrillRow, LONGEST_SECONDS } from '../../model/drill-rows.ts';
import type { Survey } from '../../model/drill-survey.ts';
import { longLossIn, lossTimeOf } from './degraded.ts';
import { groupsOf } from './groups.ts';
import { type Answer, type Namer, plain, TEXT, timeOf } from './words.ts';

export type PlayedKind = 'node' | 'zone' | 'drain' | 'rollout';

export interface Outcome {
  readonly tone: Answer['tone'];
  readonly text: string;
  /** The run that shows it. */
  readonly row?: DrillRow;
}

/** Workloads that fare alike. */
export interface Fate {
  readonly workloads: readonly string[];
  readonly names: string;
  /** Their replicas, and what they are to the app. */
  readonly about: string;
  /** One for each of `kindsOf`. */
  readonly outcomes: readonly Outcome[];
}

const WORDS = TEXT.outcomes;
/** A shorter gap is mostly the start of the new pod. */
export const BRIEF_SECONDS = 100;
const DROPS: readonly Cause['why'][] = [
  'stops-early',
  'starts-late',
  'local-policy',
  'overload',
  'published',
  'lingers',
  'other',
];

export const kindsOf = ({ failures }: Survey): PlayedKind[] =>
  (['node', 'zone', 'drain', 'rollout'] as const).filter((kind) => failures.some((one) => one.kind === kind));

/** Whether only the API server is known to call it. */
export function isWebhook({ standings, uncalled }: Survey, workload: string): boolean {
  const { admits = [], bypassed = [] } = standings[workload] ?? {};
  return uncalled.includes(workload) && admits.length + bypassed.length > 0;
}

/** Whether the app probably needs it, although no request of the drill does. */
export function isUncounted({ unreached, uncalled, standings, entrances }: Survey, workload: string): boolean {
  const { isSideTool, isWorker, callers = [] } = standings[workload] ?? {};
  const isCalled = uncalled.includes(workload) || callers.length > 0;
  return entrances.some(({ isUsed }) => isUsed) && unreached.includes(workload) && isCalled && !isSideTool && !isWorker;
}

/** Whether it is down for as long as its node is away, however long the run had gone on. */
export const isStranded = ({ failure, down, causes }: DrillRow, key: string): boolean =>
  failure.kind !== 'rollout' &&
  !key.startsWith('Pod/') &&
  down.some(({ workload, isLasting }) => workload === key && isLasting) &&
  causes.some(({ workload, fate = '' }) => workload === key && /^(volume|room|rules|not-replaced)$/.test(fate));

/** What a workload calls and has to do without in a run. Tools do not count. */
export const dependenciesDownIn = ({ down }: DrillRow, { standings }: Survey, caller: string): string[] =>
  down.flatMap(({ workload, weight }) => (weight > 0 && standings[workload]?.callers.includes(caller) ? workload : []));

/** The workloads whose own rollout waits for a pod that cannot start. */
export const hangingIn = (rows: readonly DrillRow[]): string[] =>
  rows.flatMap(({ failure: { target }, causes }) =>
    causes.some(({ workload, why }) => workload === target && why === 'stuck') ? target : [],
  );

/** Whether the run has ended while pods were still taking their time to stop or start, and nothing held them up. */
export const isOnlySlow = ({ unfinished, causes }: DrillRow): boolean =>
  unfinished === 'blocked' &&
  causes.some(({ why }) => why === 'slow-stop' || why === 'slow-start') &&
  !causes.some(({ why }) => why === 'stuck' || why === 'budget');

/** `seconds` are those of a brief gap, which the caller words. */
function outcomeOf(
  report: DrillReport,
  workload: string,
  kind: PlayedKind,
  say: Namer,
): Outcome & { readonly seconds?: number } {
  const { survey } = report;
  const isOwn = (failure: DrillRow['failure']): boolean =>
    failure.kind === kind && (kind !== 'rollout' || failure.target === workload);
  const rows = report.rows.filter(({ failure }) => isOwn(failure));
  const planned = survey.failures.filter(isOwn).length;
  const isIt = (one: { readonly workload: string }): boolean => one.workload === workload;
  const withCause = (whys: readonly Cause['why'][]): DrillRow | undefined =>
    rows.find(({ causes }) => causes.some((one) => isIt(one) && whys.includes(one.why)));
  if (survey.unready.some((one) => isIt(one) && one.ready === 0)) return { tone: 'unknown', text: WORDS.neverStarted };
  if (planned === 0) return { tone: 'unknown', text: TEXT.verdict.notPlayed };

  const losing = rows.find(({ dataLost }) => dataLost.some(isIt));
  const hit = losing ?? rows.find(({ down }) => down.some(isIt));
  const down = hit?.down.find(isIt);
  if (losing) {
    const isLong = down !== undefined && down.seconds >= BRIEF_SECONDS;
    return { tone: 'bad', text: isLong ? WORDS.dataAndDown(timeOf(down.seconds)) : WORDS.data, row: losing };
  }
  if (hit && isStranded(hit, workload)) return { tone: 'bad', text: WORDS.stranded(kind), row: hit };
  if (down?.isLasting) return { tone: 'bad', text: WORDS.lasting(timeOf(LONGEST_SECONDS)), row: hit };
  if (down && down.seconds < BRIEF_SECONDS) return { tone: 'bad', text: '', seconds: down.seconds, row: hit };
  if (down) return { tone: 'bad', text: WORDS.down(timeOf(down.seconds)), row: hit };
  const [blocked, stuck, dropping, unnoticed] = [
    ['budget'] as const,
    ['stuck'] as const,
    DROPS,
    ['unnoticed'] as const,
  ].map(withCause);
  const outvoted = rows.find(({ minorities }) => minorities.some(isIt));
  const minority = outvoted?.minorities.find(isIt);
  if (minority?.isVoting) return { tone: 'bad', text: WORDS.noQuorum, row: outvoted };
  const failing = longLossIn(
    rows.filter(({ causes }) => causes.some((one) => isIt(one) && DROPS.includes(one.why))),
    survey,
  );
  if (failing) return { tone: 'bad', text: WORDS.failing(lossTimeOf(failing)), row: failing };
  if (blocked) return { tone: 'bad', text: WORDS.blocks, row: blocked };
  if (stuck) return { tone: 'bad', text: WORDS.stuck, row: stuck };
  if (rows.length < planned) return { tone: 'unknown', text: TEXT.verdict.notYet };
  const doubled = withCause(['doubled']);
  if (doubled) return { tone: 'warn', text: WORDS.doubled, row: doubled };
  const cutOff = rows.find((one) => dependenciesDownIn(one, survey, workload).length > 0);
  if (cutOff) {
    const [name = '', ...more] = dependenciesDownIn(cutOff, survey, workload).map((key) => plain(say.name(key)));
    return { tone: 'warn', text: WORDS.cutOff({ name, more: more.length }), row: cutOff };
  }
  const slow = withCause(['slow-stop']);
  if (slow) return { tone: 'warn', text: WORDS.slowStop, row: slow };
  const slowStart = withCause(['slow-start']);
  if (slowStart) return { tone: 'warn', text: WORDS.slowStart, row: slowStart };
  if (minority) return { tone: 'warn', text: WORDS.minority(minority), row: outvoted };
  const own = kind === 'rollout' ? rows[0] : undefined;
  if (own?.unfinished) return { tone: 'warn', text: WORDS.slowStart, row: own };
  if (own && survey.sharingVolumes.includes(workload)) return { tone: 'warn', text: WORDS.sharing, row: own };
  if (own && survey.unprobed.includes(workload)) return { tone: 'warn', text: WORDS.unprobed, row: own };
  const row = dropping ?? unnoticed;
  if (!row && isUncounted(survey, workload)) return { tone: 'unknown', text: WORDS.uncounted, row: own };
  return row ? { tone: 'warn', text: WORDS.drops, row } : { tone: 'good', text: WORDS.up, row: own };
}

function aboutOf({ standings }: Survey, workload: string): string {
  const {
    replicas = 1,
    isStandIn,
    isDatabase,
    isEntrance,
    isWorker,
    isSideTool,
    declaredRole,
    nature,
  } = standings[workload] ?? {};
  const roles = {
    standIn: isStandIn,
    database: isDatabase || declaredRole === 'stateful',
    entrance: isEntrance,
    arbiter: nature === 'arbiter',
    scheduler: isWorker && nature === 'singleton',
    worker: isWorker,
    tool: isSideTool,
  };
  const role = (Object.keys(roles) as (keyof typeof roles)[]).find((one) => roles[one]);
  return [WORDS.replicas(replicas), ...(role ? [WORDS.roles[role]] : [])].join(', ');
}

/** The worst first, and tools and stand-ins last. */
export function fatesOf(report: DrillReport, say: Namer): Fate[] {
  const { survey } = report;
  const kinds = kindsOf(survey);
  if (kinds.length === 0) return [];
  const each = survey.workloads.map((workload) => {
    const { isSideTool, isEntrance, isDatabase, isStandIn } = survey.standings[workload] ?? {};
    const outcomes = kinds.map((kind) => ({
      ...outcomeOf(report, workload, kind, say),
      ...(isStandIn && { tone: 'unknown' as const }),
    }));
    const harm = outcomes.reduce((sum, { tone }) => sum + (tone === 'bad' ? 10 : tone === 'warn' ? 2 : 0), 0);
    const isLasting = outcomes.some(({ row }) => row?.down.some((one) => one.workload === workload && one.isLasting));
    const rank = isSideTool || isStandIn ? harm - 100 : harm + 5 * Number(isLasting) + Number(isEntrance || isDatabase);
    return { workload, about: aboutOf(survey, workload), outcomes, rank };
  });
  const alike = groupsOf(
    each.sort((a, b) => b.rank - a.rank),
    ({ about, outcomes }) => JSON.stringify([about, outcomes.map(({ text }) => text)]),
  );
  return alike.map((group) => {
    const workloads = group.map(({ workload }) => workload);
    const outcomes = group[0].outcomes.map(({ seconds, ...first }, column): Outcome => {
      if (seconds === undefined) return first;
      const all = group.map((one) => one.outcomes[column]?.seconds ?? 0);
      const [least, most] = [Math.min(...all), Math.max(...all)];
      const text = least === most ? WORDS.down(timeOf(most)) : WORDS.downBetween(least, most);
      return { ...first, text, row: group[all.indexOf(most)]?.outcomes[column]?.row };
    });
    return { workloads, names: say.names(workloads, Infinity), about: group[0].about, outcomes };
  });
}
