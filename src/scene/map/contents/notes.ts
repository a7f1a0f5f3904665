/** What a row's heading says about its workload. */

import type { CronJob, Deployment, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { listed } from '../../../words/lists.ts';
import { BAD, SOFT, WARN } from '../../kit/colours.ts';
import type { Colour } from '../../kit/scene.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { isActive } from '../../kit/sheet/workloads.ts';
import { type Summary, summaryOf } from '../../kit/summaries.ts';
import { SHARED, TEXT } from '../text.ts';
import { isOff } from './columns.ts';
import { outageOf } from './components.ts';
import { shortNodeName } from './node-names.ts';
import type { Call } from './order.ts';
import { countOf, type ShownPod } from './pod-looks.ts';
import { hasService, type Row } from './rows.ts';

export interface Note {
  readonly words: string;
  /** For where the words do not fit. */
  readonly short?: string;
  readonly shortest?: string;
  /** If the words continue a status, these stand where that does not fit. */
  readonly alone?: string;
  readonly colour: Colour;
  /** How much of a wait has passed. */
  readonly share?: number;
}

/** The row of a lone pod has that pod's name, unless `namesPod` is false. */
export function titleOf(
  { type, object, isSystem, namespace, title, pods, apps }: Row,
  namesPod = true,
): readonly [kind: string, name: string] {
  if (title) return title;
  if (type === 'band') return isSystem ? ['', TEXT.systemPods] : ['Namespace', namespace];
  // A phone may have no room for the name beside the pod.
  const isLonePod = namesPod && apps.length === 1 && !isSystem;
  if (type !== 'bare-pods' || isLonePod) return [object.kind, object.metadata.name];
  return ['', pods.every((pod) => controllerOf(pod)?.kind === 'Node') ? TEXT.staticPods : TEXT.barePods];
}

/** How many of its pods are ready, or whatever status its kind has instead. */
export function statusOf(state: ClusterState, row: Row): Note & { readonly short: string } {
  const isWorkload = row.apps[0]?.key === row.id;
  // A bare pod that has ended leaves nothing to count.
  const hasEnded = row.object.kind === 'Pod' && row.folded === undefined && !row.pods.some(isActive);
  const { short, long, counts, isBad } =
    ((isWorkload || hasEnded) && summaryOf(state, row.object)) || summaryOfPods(row);
  if (row.object.kind === 'CronJob' && !(row.object as CronJob).spec.suspend)
    return { words: TEXT.row.schedule(long), short, colour: SOFT };
  const isShort = counts?.of === 'ready' && counts.actual < counts.desired;
  const hasSurplus = counts?.of === 'ready' && counts.actual > counts.desired;
  return {
    words: hasSurplus ? TEXT.row.surplus(counts.actual, counts.desired) : long,
    short,
    colour: isBad ? BAD : isShort ? WARN : SOFT,
  };
}

interface Tally {
  readonly active: number;
  readonly ready: number;
}

/** A folded band may have thousands of pods, and most scenes find them unchanged. */
const tallies = new WeakMap<readonly Pod[], Tally>();

function tallyOf({ pods }: Row): Tally {
  const known = tallies.get(pods);
  if (known !== undefined) return known;
  const active = pods.filter(isActive);
  const tally = { active: active.length, ready: active.filter((pod) => podState(pod).look === 'running').length };
  tallies.set(pods, tally);
  return tally;
}

function summaryOfPods(row: Row): Summary {
  const all = (row.folded ?? [row]).map(tallyOf);
  const active = all.reduce((sum, one) => sum + one.active, 0);
  const ready = all.reduce((sum, one) => sum + one.ready, 0);
  return {
    short: SHARED.summary.of(ready, active),
    long: SHARED.summary.ready(ready, active),
    counts: { actual: ready, desired: active, of: 'ready' },
  };
}

/** What the pods alone do not show, the most important first. `calls` may name Services that do not exist. */
export function notesOf({ state, focus }: Sheet, row: Row, calls: readonly Call[]): Note[] {
  if (row.type === 'band') return [];
  const conditions = row.object.kind === 'Deployment' ? (row.object as Deployment).status?.conditions : undefined;
  const problem = conditions?.find(
    ({ type, reason }) => type === 'ReplicaFailure' || reason === 'ProgressDeadlineExceeded',
  );
  // The users' requests do without such a call, so beside a failure it would pass for the cause.
  const optional = state.users.flatMap(({ optionalCalls = [] }) => optionalCalls).filter(({ from }) => from === row.id);
  const missing = calls
    .filter(({ from, service }) => from.id === row.id && state.object(service) === undefined)
    .filter(({ service }) => !optional.some(({ to }) => to === service))
    .map(({ service }) => splitKey(service).name);
  const notes: Note[] = [];
  if (problem?.reason !== undefined) notes.push({ words: problem.reason, short: TEXT.row.stuck, colour: BAD });
  const isMissed = focus.cause?.includes(row.id) || calls.some((one) => one.isFailing && hasService(row, one.service));
  if (isMissed && summaryOf(state, row.object)?.replicas === 0)
    notes.push({ words: TEXT.row.scaledToZero, colour: BAD });
  if (isOutOfDate(state, row)) notes.push({ words: TEXT.row.outOfDate, short: TEXT.row.old, colour: WARN });
  if (missing.length > 0) {
    const words = TEXT.row.callsMissing(listed(missing));
    notes.push({ words, short: TEXT.row.lacksServices(missing.length), colour: WARN });
  }
  return notes;
}

/** What a status that looks healthy leaves out: pods on a dead node that nobody has missed, or new ones that fail. */
export function caveatOf(state: ClusterState, pods: readonly ShownPod[]): Note | undefined {
  const kept = pods.filter(({ pod }) => isActive(pod));
  const dark = kept.filter(({ node }) => isOff(state, node));
  const [node, other] = new Set(dark.map((pod) => shortNodeName(state, pod.node ?? '')));
  // The note may stand above another node, so it names the one that it means.
  if (node !== undefined && other === undefined)
    return { words: TEXT.row.butOff(node), short: TEXT.isOff(node), alone: TEXT.isOff(node), colour: BAD };
  const off = countOf(dark);
  const short = TEXT.row.unnoticedShort(off);
  if (off > 0) return { words: TEXT.row.unnoticed(off), short, alone: short, colour: BAD };
  const failing = kept.filter(({ tile }) => tile.state === 'failing');
  if (failing.length === 0) return undefined;
  const areCounted = failing.some(({ pod }) => podState(pod).look === 'running');
  return { words: TEXT.row[areCounted ? 'failing' : 'moreFailing'](countOf(failing)), colour: BAD };
}

/** A workload's status is written by its controller, and stays as it is while that cannot work. */
function isOutOfDate(state: ClusterState, { type, object, pods }: Row): boolean {
  if (type !== 'owner' || !outageOf(state, 'controller-manager')) return false;
  const { counts } = summaryOf(state, object) ?? {};
  return counts?.of === 'ready' && counts.actual !== pods.filter((pod) => podState(pod).look === 'running').length;
}
