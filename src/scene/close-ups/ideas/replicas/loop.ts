/** What a controller wants, what it finds, and what it has just done about the difference. */
import type { Pod, ReplicaSet } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { keyIn, keyOf } from '../../../../model/objects/keys.ts';
import { traitsOf } from '../../../../model/objects/kinds.ts';
import { operatorsIn } from '../../../../model/operators.ts';
import type { PodLife } from '../../../../model/pictures/past.ts';
import type { Comparison } from '../../../../model/protocol/controller-loop.ts';
import { objectsOf } from '../../../../model/state/cluster-state.ts';
import type { App } from '../../../kit/apps.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { isJustCreated, isJustNow, isNews } from '../../../kit/sheet/slow-motion.ts';
import { appOf, livesOf, subjectOf } from '../../../kit/sheet/subjects.ts';
import { inPlaces } from '../../../kit/sheet/workloads.ts';
import { foremost, replicasOf } from '../../../kit/status.ts';
import { customObjects, isCustom, isWatched } from './operator-loop.ts';
import { TEXT } from './text.ts';

/** A controller acts within milliseconds. The picture tells of it for this long. */
export const TOLD_MS = 20_000;
/** After this time the controller is drawn at rest again. */
const CORRECTING_MS = 6_500;
/** Pods that are created or deleted within this time are one correction. */
const TOGETHER_MS = 300;
/** So are those of quick presses, which follow each other within this time. */
const IN_A_ROW_MS = 2_500;

export interface Loop {
  readonly object: KubernetesObject;
  /** The kind after which its controller is named. A bare pod has no controller. */
  readonly controller?: string;
  readonly isDown: boolean;
  /** Absent while the controller has not answered. */
  readonly comparison?: Comparison;
  /** The objects that are counted, and how many of them there are in all. */
  readonly things: readonly KubernetesObject[];
  readonly thingCount: number;
  readonly app?: App;
  readonly lives: readonly PodLife[];
  readonly isUpdating?: boolean;
  readonly correction?: Correction;
  /** The pod whose container has crashed or restarted, if that is the latest news. */
  readonly restarted?: string;
  readonly hasJustCrashed?: boolean;
  /** The keys of new pods whose places are still drawn empty, in slow motion. */
  readonly awaited?: readonly string[];
}

export interface Correction {
  readonly at: number;
  readonly counted: number;
  readonly did: 'created' | 'deleted';
  readonly pods: readonly string[];
}

const keepsReplicas = ({ kind }: KubernetesObject): boolean => traitsOf(kind).pods === 'replicas';
/** The node controller wants no number of nodes: it only notices those that fall silent. */
const isCompared = ({ kind }: KubernetesObject): boolean =>
  traitsOf(kind).controller !== undefined && !['CronJob', 'Namespace', 'Node'].includes(kind);

/** Whether it is up to an operator, which may not run, and not to a built-in controller. */
export const isOperated = (sheet: Sheet, object: KubernetesObject): boolean =>
  isCustom(object) || (!isCompared(object) && object.kind !== 'Pod' && isWatched(sheet, object));

/** Selecting a child or the operator's pod in an operator's picture does not lead away from that picture. */
function shownParent(sheet: Sheet): KubernetesObject | undefined {
  const { state, subject, focus } = sheet;
  const parent = state.object(sheet.choice('lastShown') ?? '');
  if (subject !== undefined || parent === undefined || focus.selection?.type !== 'object') return undefined;
  const pods = operatorsIn(state).map(({ view }) => keyOf('Pod', view.namespace, view.pod));
  return [...state.ownedBy(parent.metadata.uid ?? ''), ...pods].includes(focus.selection.key) ? parent : undefined;
}

export function findSubject(sheet: Sheet): KubernetesObject | undefined {
  return subjectOf<KubernetesObject>(sheet, {
    from: (key) =>
      shownParent(sheet) ?? (/^(Pod|ReplicaSet)\//.test(key) ? appOf(sheet, key)?.object : sheet.state.object(key)),
    all: () => [...sheet.apps.all.flatMap(({ isSystem, object }) => (isSystem ? [] : object)), ...customObjects(sheet)],
    suits(object) {
      if (isOperated(sheet, object)) return operatorsIn(sheet.state).length > 0 ? 4 : 0.5;
      return keepsReplicas(object) ? 3 : isCompared(object) ? 2 : object.kind === 'Pod';
    },
    lack: TEXT.lack,
  });
}

export function loopOf(sheet: Sheet, object: KubernetesObject): Loop {
  const key = keyIn(object);
  const manager = foremost(replicasOf(sheet.state, 'controller-manager'));
  const app = traitsOf(object.kind).pods || object.kind === 'Pod' ? sheet.apps.of(key) : undefined;
  const lives = app ? livesOf(sheet, app) : [];
  const common = { object, app, lives, isDown: manager?.running !== true };
  if (object.kind === 'Pod') {
    const things = object.metadata.deletionTimestamp === undefined ? [object] : [];
    return { ...common, isDown: false, things, thingCount: things.length };
  }
  if (app !== undefined && keepsReplicas(object)) return { ...common, ...replicaLoop(sheet, app, lives) };
  const name = traitsOf(object.kind).controller ?? '';
  const loop = manager && sheet.questions.ask({ ask: 'controller', address: manager.address, name, about: [key] });
  const own = loop?.subject === key ? loop : undefined;
  const related = objectsOf(sheet.state, own?.related ?? []);
  const things = related.some(({ kind }) => kind === 'Pod') ? related.filter(({ kind }) => kind === 'Pod') : related;
  return {
    ...common,
    comparison: own?.comparison,
    things,
    controller: CONTROLLERS[object.kind] ?? object.kind,
    thingCount: (own?.relatedCount ?? 0) - (related.length - things.length),
  };
}

const CONTROLLERS: Readonly<Record<string, string>> = {
  Deployment: 'ReplicaSet',
  ReplicationController: 'Replication',
  Service: 'EndpointSlice',
  PersistentVolumeClaim: 'Volume',
  HorizontalPodAutoscaler: 'HPA',
};

/** A Deployment's pods are counted by the controller of its ReplicaSets. */
function replicaLoop(sheet: Sheet, app: App, lives: readonly PodLife[]): Omit<Loop, 'object' | 'isDown' | 'lives'> {
  const desired = (app.object as ReplicaSet).spec.replicas ?? 1;
  const things: Pod[] = inPlaces(app, lives);
  const isUpdating = app.revisions.length > 0;
  // For a moment, a new pod is counted before the past has it.
  const isAhead = things.some(({ spec, metadata }) => !spec.nodeName && !lives.some(({ uid }) => uid === metadata.uid));
  const last = isUpdating || isAhead ? undefined : lastCorrection(lives, desired, things.length);
  const restart = lives
    .flatMap(({ key, deletedAt, before, changes }) =>
      changes
        .filter(
          ({ restarts, status }, i) => status === 'Error' || restarts > ((changes[i - 1] ?? before)?.restarts ?? 0),
        )
        .flatMap(({ at }) => (deletedAt === undefined ? { key, at } : [])),
    )
    .sort((a, b) => b.at - a.at)[0];
  const restarted =
    isNews(sheet, restart?.at, TOLD_MS) && (restart?.at ?? 0) > (last?.at ?? 0) ? restart?.key : undefined;
  const awaited = isUpdating ? [] : things.filter((pod) => isJustCreated(sheet, pod, lives)).map(keyIn);
  return {
    things,
    thingCount: things.length,
    isUpdating,
    restarted,
    awaited,
    hasJustCrashed: isJustNow(sheet, restart?.at),
    controller: CONTROLLERS[app.object.kind] ?? app.object.kind,
    comparison: { of: 'pods', desired, actual: things.length },
    correction: restarted === undefined && isNews(sheet, last?.at, CORRECTING_MS) ? last : undefined,
  };
}

/** The latest change, if it has brought the number of pods towards the desired one. */
function lastCorrection(lives: readonly PodLife[], desired: number, actual: number): Correction | undefined {
  const latest = (field: 'createdAt' | 'deletedAt'): number => Math.max(-1, ...lives.map((one) => one[field] ?? -1));
  const field = latest('createdAt') >= latest('deletedAt') ? 'createdAt' : 'deletedAt';
  const at = latest(field);
  // Pods that are deleted one after the other are replaced in between, and all of the replacements are still news.
  const turnedAt = field === 'createdAt' ? -1 : latest('createdAt');
  const changed = field === 'createdAt' ? lives.filter(({ deletedAt }) => deletedAt === undefined) : lives;
  const from = changed
    .flatMap((one) => one[field] ?? [])
    .sort((a, b) => b - a)
    .reduce((first, time) => (time > turnedAt && first - time < IN_A_ROW_MS ? time : first), at);
  const pods = changed
    .filter((one) => (one[field] ?? Number.NEGATIVE_INFINITY) >= from - TOGETHER_MS)
    .map(({ key }) => key);
  if (pods.length === 0 || pods.length > actual + (field === 'deletedAt' ? lives.length : 0)) return undefined;
  if (field === 'createdAt')
    return actual <= desired ? { at, pods, did: 'created', counted: actual - pods.length } : undefined;
  // The last old pod of a rollout is deleted because it is old.
  const isRollout = lives.some(({ key, owner }) => pods.includes(key) && owner !== lives.at(-1)?.owner);
  return actual >= desired && !isRollout ? { at, pods, did: 'deleted', counted: actual + pods.length } : undefined;
}
