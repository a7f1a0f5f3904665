/** What a drill has found, in sentences. Names stand between backticks. */

import { DECLARED_ROLES } from '../../model/app-roles.ts';
import type { DrillReport } from '../../model/drill.ts';
import type { Change } from '../../model/drill-changes.ts';
import { type Cause, type DrillRow, losesQuorum } from '../../model/drill-rows.ts';
import {
  crowdedOut,
  type DrillCall,
  type DrillEntrance,
  type DrillFailure,
  FAILURE_KINDS,
  type FailureKind,
  isWhole,
  neverStarted,
  type Survey,
} from '../../model/drill-survey.ts';
import { splitKey } from '../../model/keys.ts';
import { sharedPrefixOf, withoutPrefix } from '../../scene/kit/prefix.ts';
import { allOf, anyOf } from '../../words/lists.ts';
import { recreationOf } from './advice.ts';
import { type ApiOutage, apiOutageOf, isUnderstated } from './api-server.ts';
import { sizeOf } from './capacity.ts';
import { groupsOf } from './groups.ts';
import { type Harm, harmOf, quietCostOf } from './harm.ts';
import { isUncounted, isWebhook } from './outcomes.ts';
import { harmfulIn, resultsOf } from './tally.ts';
import { code, keysOf, listOf, MOST_NAMES, TEXT, when } from './words.ts';

const LONG_NAME = 20;
const MOST_UNDEPLOYED = 3;

const CALL_FAILURES: Readonly<Record<string, string>> = {
  policy: 'policy',
  'nobody-listens': 'closed',
  'no-name': 'name',
  ...Object.fromEntries(['rejected', 'nobody-there'].map((cause) => [cause, 'pods'])),
  ...Object.fromEntries(['workers', 'cpu-limit', 'node-cpu', 'too-late'].map((cause) => [cause, 'slow'])),
};
/** So many characters are hardly more than a list that ends in “and 2 more”. */
const SHORT_LIST = 50;

export const kindsIn = (rows: readonly DrillRow[]): string =>
  allOf(
    FAILURE_KINDS.flatMap((kind) => {
      const { length } = rows.filter(({ failure }) => failure.kind === kind);
      return length > 0 ? TEXT.kinds[kind](length) : [];
    }),
  );

export const briefWhyOf = ({ why, replicas }: Cause): Cause['why'] | 'only-replica' =>
  why === 'all-pods-hit' && replicas === 1 ? 'only-replica' : why;

/** What becomes of the pods that were hit, and what has held up the new one. */
export function fateOf(cause: Cause, kind: FailureKind): string | undefined {
  const held = cause.heldUp && TEXT.heldUp(TEXT.holdup[cause.heldUp.by](1));
  return [replacementOf(cause, kind), held].filter(Boolean).join(' ') || undefined;
}

function replacementOf(
  { fate, workload, why, field, tolerationSeconds, report }: Cause,
  kind: FailureKind,
): string | undefined {
  if (field) return TEXT.noNewPod(TEXT.field[field]);
  if (report) return TEXT.reported(report);
  if (tolerationSeconds !== undefined) return TEXT.tolerated(code(`tolerationSeconds: ${tolerationSeconds}`));
  if (fate === undefined || (fate === 'restarted' && why !== 'all-pods-hit')) return undefined;
  if (fate !== 'not-replaced') return TEXT.fate[fate];
  const isStateful = workload.startsWith('StatefulSet/') && kind !== 'drain';
  return TEXT.fate[workload.startsWith('Pod/') ? 'bare' : isStateful ? 'stateful' : fate];
}

/** The name of a release, if nearly all workloads begin with it and stay distinct without it. */
function releasePrefixOf({ workloads }: Survey): string {
  const names = workloads.map((key) => splitKey(key).name);
  const prefix = sharedPrefixOf(names);
  const others = names.filter((name) => !`${name}-`.startsWith(prefix));
  const areDistinct = new Set(names.map((name) => withoutPrefix(name, prefix))).size === new Set(names).size;
  return others.length <= names.length / 5 && areDistinct ? prefix : '';
}

const wayOf = ({ how, isOnNode }: DrillEntrance): string => (isOnNode ? 'hostPort' : how);

export class Sentences {
  readonly #report: DrillReport;
  readonly #survey: Survey;
  readonly #prefix: string;

  /** A text with `short` names has to include `naming`. */
  constructor(report: DrillReport, names: 'full' | 'short' = 'full') {
    this.#prefix = names === 'short' ? releasePrefixOf(report.survey) : '';
    this.#report = report;
    this.#survey = report.survey;
  }

  /** Says what the names leave out; empty if they are whole. */
  get naming(): string {
    return this.#prefix && TEXT.prefix(code(this.#prefix));
  }

  /** With its namespace, if the app has that name in another one too. */
  name(key: string): string {
    const { namespace, name } = splitKey(key);
    const isTwin = (other: string): boolean => splitKey(other).name === name && splitKey(other).namespace !== namespace;
    const short = withoutPrefix(name, this.#prefix);
    return code(this.#survey.workloads.some(isTwin) ? `${namespace}/${short}` : short);
  }

  /** Of long names, fewer are listed. */
  names(keys: readonly string[], most = MOST_NAMES): string {
    const names = [...new Set(keys.map((key) => this.name(key)))];
    if (names.join('').length <= SHORT_LIST) return allOf(names);
    const length = names.join('').length / names.length;
    return listOf(names, length > LONG_NAME ? Math.max(2, most - 1) : most);
  }

  /** Marks a statement about workloads among which there are stand-ins. */
  assumed(text: string, keys: readonly string[]): string {
    const standIns = keys.filter((key) => this.#survey.standings[key]?.isStandIn);
    if (standIns.length === 0) return text;
    return standIns.length === keys.length ? TEXT.assumed(text) : TEXT.partlyAssumed(text);
  }

  call({ from, to }: DrillCall): string {
    return `${this.name(from)} → ${this.name(to)}`;
  }

  /** The headline of a report whose findings have none. */
  get summary(): string {
    const { rows, survey } = this.#report;
    const { nodes, nodeSize } = survey.fit;
    if (nodeSize && crowdedOut(survey).length > 0) return TEXT.headline.tooSmall({ nodes, size: sizeOf(nodeSize) });
    if (survey.obstacle) return TEXT.headline[survey.obstacle];
    const all = rows.length;
    if (all === 0) return TEXT.headline.unplayed;
    if (this.tally) return this.tally;
    const { headline } = this.apiOutage ?? {};
    if (headline && rows.some(({ failure }) => failure.kind === 'api-server')) return headline;
    const standIns = keysOf(rows.flatMap(({ down }) => down));
    if (standIns.length > 0) return TEXT.headline.standIns({ names: this.names(standIns, 2), count: standIns.length });
    if (!isWhole(survey) || survey.operated.length > 0) return TEXT.headline.restUnharmed(all);
    const lacking = survey.unready.length;
    if (lacking > 0) return TEXT.headline.unready({ count: lacking, all: survey.workloads.length });
    return survey.entrances.some(({ isUsed }) => isUsed) ? TEXT.headline.none(all) : TEXT.headline.noneDown(all);
  }

  /** How many failures do harm; empty if none is known to. */
  get tally(): string {
    const results = resultsOf(this.#report);
    const count = harmfulIn(results);
    return count > 0 ? TEXT.headline.harm({ count, all: results.length, isLeast: results.includes('unknown') }) : '';
  }

  /** Says which part of the app no run had, without a full stop; empty if it is whole. */
  get absence(): string {
    if (this.#survey.undeployed?.length) return TEXT.headline.undeployed;
    const keys = neverStarted(this.#survey);
    return keys.length > 0 ? TEXT.headline.neverStarted({ names: this.names(keys, 2), count: keys.length }) : '';
  }

  /** Puts the `absence` before a headline, unless that is about it. */
  withAbsence(headline: string): string {
    const { obstacle, undeployed } = this.#survey;
    const isTold = !undeployed?.length && (obstacle || crowdedOut(this.#survey).length > 0);
    return this.absence && !isTold ? `${this.absence}. ${headline}` : headline;
  }

  get apiOutage(): ApiOutage | undefined {
    return apiOutageOf(this.#report, this);
  }

  isUnderstated(row: DrillRow): boolean {
    return isUnderstated(row, this.#report);
  }

  get method(): string {
    const { obstacle } = this.#survey;
    return obstacle ? TEXT.obstacle[obstacle] : `${TEXT.method} ${this.traffic}`;
  }

  /** Where the requests of users go. */
  get traffic(): string {
    const { perSecond: rate, entrances } = this.#survey;
    const used = entrances.flatMap(({ service, isUsed }) => (isUsed ? service : []));
    if (used.length === 0) return TEXT.noTraffic;
    return [TEXT.traffic({ rate, entrances: this.names(used) }), ...this.skippedProxy].join(' ');
  }

  /** The model's proxy is an assumed single pod, whose outages would be blamed on the app, so requests do without it. */
  get skippedProxy(): string[] {
    const isRouted = this.#survey.entrances.some(({ how, isUsed }) => isUsed && how === 'route');
    return when(isRouted, () => TEXT.skipsProxy);
  }

  /** What is wrong before any failure. */
  get warnings(): string[] {
    const { unready, overloaded, failing, calls, activeFaults } = this.#survey;
    const denied = this.#survey.denied.filter((key) => !failing.includes(key));
    const broken = calls
      .filter(({ off }) => off === 'failing')
      .map((call) =>
        TEXT.warning.failedCall({ call: this.call(call), why: CALL_FAILURES[call.failure ?? ''] ?? 'other' }),
      );
    return [
      ...groupsOf(unready, (one) => (one.unschedulable === 'room' ? '' : `${one.status} ${one.message}`)).map(
        (group) => {
          const [{ workload, ready, wanted, status, message, unschedulable }, count] = [group[0], group.length];
          const said = message ? `: ${message.trim().replace(/\.$/, '')}.` : '.';
          const why = `${status ? ` (${status})` : ''}${said}`;
          if (count === 1) return TEXT.warning.unready({ name: this.name(workload), ready, wanted, why });
          const names = this.names(group.map((one) => one.workload));
          return unschedulable === 'room'
            ? TEXT.warning.crowded({ names, count })
            : TEXT.warning.several({ names, count, why });
        },
      ),
      ...overloaded.map(({ workload, cpuLimit }) =>
        [
          TEXT.warning.overloaded(this.name(workload)),
          ...when(cpuLimit, () => TEXT.warning.throttled(code(`${cpuLimit}m`))),
          TEXT.warning.assumedLoad,
        ].join(' '),
      ),
      ...(denied.length > 0 ? [TEXT.warning.denied(this.names(denied))] : []),
      ...(failing.length > 0 ? [TEXT.warning.entrance(this.names(failing))] : []),
      ...(broken.length > 0 ? [TEXT.warning.calls({ names: listOf(broken), count: broken.length })] : []),
      ...Object.entries(this.#survey.standings).flatMap(([key, { unknownRole: value }]) =>
        value === undefined
          ? []
          : TEXT.warning.role({ name: this.name(key), value, roles: anyOf(DECLARED_ROLES.map(code)) }),
      ),
      ...(activeFaults > 0 ? [TEXT.warning.faults(activeFaults)] : []),
    ];
  }

  /** Says that the drill may be too hopeful; empty if there is no sign of that. */
  get blindSpot(): string {
    const { obstacle, entrances } = this.#survey;
    const uncalled = this.#survey.uncalled.filter((key) => !isWebhook(this.#survey, key));
    return obstacle || !entrances.some(({ isUsed }) => isUsed) || uncalled.length === 0
      ? ''
      : TEXT.uncalled({ names: this.names(uncalled), count: uncalled.length });
  }

  /** Names the servers that the app depends on and the drill has not played. */
  get absent(): string[] {
    const names = [...new Set(this.#survey.absent.map(({ name }) => code(name)))];
    return when(names.length, () => TEXT.verdict.data.missing(listOf(names, 3)));
  }

  /** Names the pods that a real cluster would have, and this one has not or has only stand-ins for. */
  get gaps(): string[] {
    const { undeployed = [] } = this.#survey;
    return [
      ...undeployed.slice(0, MOST_UNDEPLOYED),
      ...when(undeployed.length > MOST_UNDEPLOYED, () => TEXT.warning.undeployed(undeployed.length - MOST_UNDEPLOYED)),
      ...this.unplayed,
    ];
  }

  /** The gaps apart from what an import has left out. */
  get unplayed(): string[] {
    const { operated, workloads, standings } = this.#survey;
    const standIns = workloads.filter((key) => standings[key]?.isStandIn);
    return [
      ...when(standIns.length, () => TEXT.warning.standIns({ names: this.names(standIns), count: standIns.length })),
      ...this.absent,
      ...when(operated.length, () => TEXT.warning.operated(listOf(operated, 3))),
    ];
  }

  failure({ kind, target }: DrillFailure): string {
    return TEXT.failure[kind](kind === 'rollout' ? this.name(target) : code(target));
  }

  harm(row: DrillRow): Harm {
    const outage = this.isUnderstated(row) ? this.apiOutage : undefined;
    return outage ? { lead: outage.lead, facts: [], estimate: '' } : harmOf(row, this.#survey, this);
  }

  /** What is said after a watched run, whose requests may not have shown its harm. */
  result(row: DrillRow): string {
    const { lead, facts } = this.harm(row);
    if (this.isUnderstated(row)) return `${lead}. ${TEXT.apiServer.fromManifests}`;
    if (losesQuorum(row)) return [`${lead}.`, ...facts.slice(0, 2)].join(' ');
    const uncounted = keysOf(row.down).filter((key) => isUncounted(this.#survey, key));
    return [
      `${lead}.`,
      ...when(uncounted.length, () =>
        TEXT.cost.notCounted({ names: this.names(uncounted, 2), count: uncounted.length }),
      ),
    ].join(' ');
  }

  why(row: DrillRow): string {
    return this.reasons(row).join(' ');
  }

  /** The gravest first. A reason about just the workloads that `lead` names does not repeat them. */
  reasons(row: DrillRow, lead = ''): string[] {
    if (this.isUnderstated(row)) return [...(this.apiOutage?.rest ?? [])];
    const { failure, causes: all } = row;
    const ofApp = all.filter(({ workload, why }) => why === 'budget' || !this.#survey.standings[workload]?.isSideTool);
    const causes = ofApp.length > 0 ? ofApp : all;
    const isPassing = ({ fate = 'restarted' }: Cause): boolean => fate === 'restarted' || fate === 'evicted';
    // Beside a workload that is down, the losses of a few seconds are not worth a sentence.
    const isDown = causes.some(({ why }) => why === 'all-pods-hit');
    const main = causes.filter(({ why }) => !isDown || !['unnoticed', 'stops-early', 'starts-late'].includes(why));
    const rankOf = (one: Cause): number => {
      const place = row.down.findIndex(({ workload }) => workload === one.workload);
      return one.why === 'budget' ? -1 : (place < 0 ? row.down.length : place) + (isPassing(one) ? 1000 : 0);
    };
    const lastingFirst = main.toSorted((a, b) => rankOf(a) - rankOf(b));
    const sentences = groupsOf(lastingFirst, (one) => `${fateOf(one, failure.kind)}`).map((alike) => [
      ...groupsOf(alike, (one) => `${briefWhyOf(one)} ${one.detail}`).map((group) => {
        const [names, [first]] = [
          this.names(
            group.map(({ workload }) => workload),
            3,
          ),
          group,
        ];
        const why = briefWhyOf(first);
        if (why in TEXT.briefly && lead.includes(names) && lead.split('`').length === names.split('`').length)
          return TEXT.briefly[why as keyof typeof TEXT.briefly](group.length);
        return TEXT.why[why]({
          names,
          count: group.length,
          kind: failure.kind,
          detail: code(first.detail ?? ''),
        });
      }),
      fateOf(alike[0], failure.kind) ?? [],
    ]);
    return [...sentences.map((one) => one.flat().join(' ')), ...this.doubts([row])];
  }

  /** Why runs that have cost nothing may cost something in a real cluster. */
  doubts(rows: readonly DrillRow[]): string[] {
    const { unprobed, sharingVolumes, unreached, entrances } = this.#survey;
    const among = (keys: readonly string[], sentence: (about: { names: string; count: number }) => string) => {
      const own = keys.filter((key) => rows.some((row) => row.failure.target === key && row.down.length === 0));
      return when(own.length, () => sentence({ names: this.names(own, 3), count: own.length }));
    };
    const isCounted = entrances.some(({ isUsed }) => isUsed);
    return [
      ...among(sharingVolumes, TEXT.verdict.sharing),
      ...among(unprobed, TEXT.verdict.unprobed),
      ...among(isCounted && rows.length > 1 ? unreached : [], TEXT.assumptions.unreached),
    ];
  }

  get quietCost(): string {
    return quietCostOf(this.#survey);
  }

  /** For what no patch can mend. It has not been tried. */
  advice({ dataLost, causes }: DrillRow): string {
    if (dataLost.length > 0)
      return [
        TEXT.data.remedy,
        ...recreationOf(
          dataLost.map(({ workload }) => workload),
          this,
        ),
      ].join(' ');
    if (causes.some(({ why }) => why === 'doubled')) return TEXT.findings.advice.doubled;
    if (causes.some(({ fate }) => fate === 'room')) return TEXT.advice.room;
    if (causes.some(({ fate }) => fate === 'volume')) return TEXT.advice.volume;
    const isStateful = ({ workload, replicas, why }: Cause): boolean =>
      replicas === 1 &&
      /all-pods-hit|recreate|no-surge|budget/.test(why) &&
      (workload.startsWith('StatefulSet/') ||
        this.#survey.storage.some((one) => one.workload === workload && /volume/i.test(one.place)));
    return causes.some(isStateful) ? TEXT.advice.stateful : '';
  }

  get assumptions(): string[] {
    const { entrances, calls, unreached, images, startMs, zones, obstacle } = this.#survey;
    const words = TEXT.assumptions;
    const guessed = this.#survey.workloads.filter((key) => !this.#survey.standings[key]?.declaredRole);
    const declared = Object.entries(this.#survey.standings).flatMap(([key, { declaredRole }]) =>
      declaredRole ? `${this.name(key)} (${code(declaredRole)})` : [],
    );
    const sideTools = guessed.filter((key) => this.#survey.standings[key]?.isSideTool);
    const workers = guessed.filter((key) => this.#survey.standings[key]?.isWorker);
    const offs = (
      ['reader', 'telemetry', 'side', 'queue', 'coordination', 'members', 'start', 'missing'] as const
    ).flatMap((why) => {
      const names = calls.filter(({ off }) => off === why).map((call) => this.call(call));
      return when(names.length, () => words.off({ why, names: listOf(names) }));
    });
    const shortImages = images.slice(0, 2).map((image) => code(image.replace(/^.*\/|@.*/g, '')));
    const ofImages = when(images.length, () =>
      words.images({ count: images.length, seconds: startMs / 1000, names: allOf(shortImages) }),
    );
    if (obstacle) return ofImages;
    const isFollowed = ({ from, off }: DrillCall): boolean => off === undefined && this.isNeeded(from);
    const ofRequests = [
      words.users,
      words.calls(calls.filter(isFollowed).length),
      ...offs,
      ...when(unreached.length, () =>
        words.unreached({ names: this.names(unreached, Infinity), count: unreached.length }),
      ),
    ];
    return [
      ...groupsOf(
        entrances.filter(({ isUsed }) => isUsed),
        wayOf,
      ).map((group) =>
        words.entrance({ names: this.names(group.map(({ service }) => service)), how: wayOf(group[0]) }),
      ),
      ...when(sideTools.length, () =>
        words.sideTools({ names: this.names(sideTools, Infinity), count: sideTools.length }),
      ),
      ...when(workers.length, () => words.workers({ names: this.names(workers, Infinity), count: workers.length })),
      ...when(declared.length, () => words.declared(allOf(declared))),
      ...when(guessed.length, () => words.roles(anyOf(DECLARED_ROLES.map(code)))),
      words.data,
      ...(entrances.some(({ isUsed }) => isUsed) ? ofRequests : []),
      ...ofImages,
      words.rollouts,
      ...when(zones < 2, () => words.zones(zones)),
    ];
  }

  /** Whether the requests of users reach it. */
  isNeeded(workload: string): boolean {
    return this.#survey.workloads.includes(workload) && !this.#survey.unreached.includes(workload);
  }

  /** One phrase for each kind of change. */
  changes(changes: readonly Change[], most?: number): string[] {
    return groupsOf(changes, ({ kind }) => kind).map((group) =>
      TEXT.remedy.change[group[0].kind](
        this.names(
          group.map(({ workload }) => workload),
          most,
        ),
      ),
    );
  }

  /** Without the workloads. */
  kindsOfChange(changes: readonly Change[]): string {
    return allOf([...new Set(changes.map(({ kind }) => TEXT.remedy.kind[kind]))]);
  }
}
