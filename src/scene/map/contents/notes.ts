/** What a row's heading says about its workload. */

import type { CronJob, Deployment, Pod } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import type { ClusterState } from '../../../model/protocol/cluster-state.ts';
import { BAD, INK, SOFT, WARN } from '../../kit/colours.ts';
import type { Evictions } from '../../kit/evictions.ts';
import type { Colour } from '../../kit/scene.ts';
import { isActive } from '../../kit/sheet/workloads.ts';
import { type Summary, summaryOf } from '../../kit/summaries.ts';
import { SHARED, TEXT } from '../text.ts';
import { isOff } from './columns.ts';
import { outageOf } from './components.ts';
import type { Call } from './order.ts';
import type { Row } from './rows.ts';

export interface Note {
  readonly words: string;
  /** For where the words do not fit. */
  readonly short?: string;
  readonly colour: Colour;
  /** A figure leaves it out. */
  readonly isDetail?: boolean;
  /** The state of pods that it reports, which then needs no line of its own. */
  readonly podState?: string;
}

export function titleOf({ type, object, isSystem, namespace }: Row): readonly [kind: string, name: string] {
  if (type === 'band') return isSystem ? ['', TEXT.systemPods] : ['Namespace', namespace];
  return type === 'bare-pods' ? ['', TEXT.barePods] : [object.kind, object.metadata.name];
}

/** How many of its pods are ready, or whatever status its kind has instead. */
export function statusOf(state: ClusterState, row: Row): Note & { readonly short: string } {
  const active = row.pods.filter(isActive);
  const ready = active.filter((pod) => podState(pod).look === 'running').length;
  const ofPods: Summary = {
    short: SHARED.summary.of(ready, active.length),
    long: SHARED.summary.ready(ready, active.length),
    counts: { actual: ready, desired: active.length, of: 'ready' },
  };
  const isWorkload = row.apps[0]?.key === row.id;
  const { short, long, counts, isBad } = (isWorkload && summaryOf(state, row.object)) || ofPods;
  if (row.object.kind === 'CronJob' && !(row.object as CronJob).spec.suspend)
    return { words: TEXT.row.schedule(long), short, colour: INK };
  const isShort = counts?.of === 'ready' && counts.actual < counts.desired;
  const hasSurplus = counts?.of === 'ready' && counts.actual > counts.desired;
  return {
    words: hasSurplus ? TEXT.row.surplus(counts.actual, counts.desired) : long,
    short,
    colour: isBad ? BAD : isShort ? WARN : INK,
  };
}

/** What the pods alone do not show. */
export function notesOf(state: ClusterState, row: Row, evictions: Evictions): Note[] {
  if (row.type === 'band') return [];
  const active = row.pods.filter(isActive);
  const unnoticed = active.filter((pod) => isOff(state, pod.spec.nodeName) && podState(pod).look === 'running');
  const countdown = evictions.countdown(
    active.filter(hasUsualToleration).map(({ spec }) => ({ name: spec.nodeName ?? '' })),
  );
  const conditions = row.object.kind === 'Deployment' ? (row.object as Deployment).status?.conditions : undefined;
  const problem = conditions?.find(
    ({ type, reason }) => type === 'ReplicaFailure' || reason === 'ProgressDeadlineExceeded',
  );
  const notes: Note[] = [];
  if (unnoticed.length > 0) notes.push({ words: TEXT.row.unnoticed(unnoticed.length), colour: BAD, isDetail: true });
  if (isOutOfDate(state, row)) notes.push({ words: TEXT.row.outOfDate, colour: WARN });
  if (countdown !== undefined) notes.push({ words: TEXT.row.evictsIn(countdown), colour: SOFT, isDetail: true });
  if (problem?.reason !== undefined) notes.push({ words: problem.reason, colour: BAD });
  for (const { tag, isOld, pods } of row.apps[0]?.revisions.slice(0, MOST_REVISIONS) ?? []) {
    const ready = pods.filter((pod) => podState(pod).look === 'running').length;
    notes.push({ words: TEXT.row.revision(tag, isOld, ready, pods.length), colour: SOFT, isDetail: true });
  }
  return notes;
}

const MOST_REVISIONS = 3;

/** A Service that does not exist has no bar at which an arrow could end. */
export function missingCallNotes(row: Row, calls: readonly Call[]): Note[] {
  const names = calls.filter(({ from }) => from.id === row.id).map(({ service }) => splitKey(service).name);
  if (names.length === 0) return [];
  return [
    { words: TEXT.row.callsMissing(names.join(', ')), short: TEXT.row.lacksServices(names.length), colour: WARN },
  ];
}

/** A workload's status is written by its controller, and stays as it is while that cannot work. */
function isOutOfDate(state: ClusterState, { type, object, pods }: Row): boolean {
  if (type !== 'owner' || !outageOf(state, 'controller-manager')) return false;
  const { counts } = summaryOf(state, object) ?? {};
  return counts?.of === 'ready' && counts.actual !== pods.filter((pod) => podState(pod).look === 'running').length;
}

/** The countdown is that of a node's next eviction, which says nothing about a pod that tolerates the taint for longer. */
const hasUsualToleration = ({ spec }: Pod): boolean =>
  spec.tolerations?.some(
    ({ key, tolerationSeconds = Infinity }) => key === 'node.kubernetes.io/unreachable' && tolerationSeconds <= 300,
  ) === true;
