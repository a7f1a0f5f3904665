/** What is said of a person's own writes. */
import type { DaemonSet, Deployment, Node, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { BeatFact } from '../../../words/beat-facts.ts';
import { deepEqual } from '../../api/share.ts';
import type { Happening } from '../happenings/happening.ts';
import { imagesOf } from '../narrate/statuses.ts';
import { appOf, appsOf, distinct, nameIn } from './lists.ts';
import { isRollback } from './replicas.ts';
import type { StoryContext } from './scene.ts';

/** Several writes to one object are one change, from its first state to its last. */
function netChanges(writes: readonly Happening[]): Happening[] {
  const byKey = new Map<string | undefined, Happening>();
  for (const write of writes) byKey.set(write.key, { ...(byKey.get(write.key) ?? write), object: write.object });
  return [...byKey.values()];
}

export function workloadsApplied(writes: readonly Happening[], scene: StoryContext): BeatFact {
  const list = writes.every(({ before }) => before !== undefined) ? netChanges(writes) : writes;
  const [first] = list as [Happening];
  const { before, object } = first;
  if (list.some((one) => (one.before === undefined) !== (before === undefined))) return kept(list);
  if (object === undefined || object.metadata.deletionTimestamp !== undefined)
    return list.every((one) => isPod(one.key)) ? podsDeleted(list, scene) : kept(list);
  if (before === undefined) {
    if (list.every((one) => one.object?.kind === 'Pod'))
      return { say: 'pods-wanted', pods: list.map(nameIn), isGated: list.every(isGated) };
    if (list.length === 1 && object.kind === 'DaemonSet') return { say: 'everywhere-wanted', app: nameIn(first) };
    const copies = list.reduce((sum, one) => sum + (copiesOf(one.object) ?? 1), 0);
    if (list.length > 1) return { say: 'apps-wanted', apps: list.length, copies };
    return { say: 'copies-wanted', app: nameIn(first), copies };
  }
  const was = before as Deployment | DaemonSet;
  const is = object as Deployment | DaemonSet;
  const had = copiesOf(was);
  const wants = copiesOf(is);
  if (list.length > 1) return kept(list);
  const app = nameIn(first);
  if (had !== undefined && wants !== undefined && had !== wants)
    return {
      say: 'copies-changed',
      app,
      before: had,
      now: wants,
      ...(object.kind === 'ReplicaSet' && { isSet: true }),
    };
  const [old, image] = [was, is].map(({ spec }) => imagesOf(spec?.template?.spec?.containers)) as [string, string];
  if (isRollback(was, is, scene)) return { say: 'version-changed', app, image, isRollback: true };
  if (old !== image) return { say: 'version-changed', app, image };
  return deepEqual(was.spec?.template, is.spec?.template) ? kept(list) : { ...kept(list), isTemplate: true };
}

/** A drain also evicts the cluster's own pods. As in the steps that follow, they are not counted among the user's. */
function podsDeleted(all: readonly Happening[], scene: StoryContext): BeatFact {
  const own = all.filter(({ key = '', object, before }) => !scene.isClustersOwn(key, object ?? before));
  const list = own.length > 0 ? own : all;
  const apps = appsOf(list, scene);
  const owners = distinct(apps, (app) => app.key.split('/')[0]);
  return {
    say: 'pods-deleted',
    pods: list.length,
    app: appOf(list, scene).name,
    apps: apps.length,
    owner: owners.length === 1 ? (owners[0] ?? '') : '',
    isEviction: list[0]?.detail === 'eviction',
    ...(own.length === 0 && { isSystem: true }),
    ...(list.every(isForced) && { isForced: true }),
  };
}

/** Without a grace period, a pod's object goes while its containers may still run. */
function isForced({ before, object }: Happening): boolean {
  const { spec, status } = before as Pod;
  return object === undefined && Boolean(spec.nodeName) && !/^(Succeeded|Failed)$/.test(status?.phase ?? '');
}

export const isPod = (key: string | undefined): boolean => key?.startsWith('Pod/') === true;

const isGated = ({ object }: Happening): boolean => ((object as Pod).spec?.schedulingGates ?? []).length > 0;

export const copiesOf = (object: KubernetesObject | undefined): number | undefined =>
  object !== undefined && COPIED.test(object.kind) ? ((object as Deployment).spec?.replicas ?? 1) : undefined;

const COPIED = /^(Deployment|ReplicaSet|ReplicationController|StatefulSet)$/;

/** Any other writes of a person. */
export function kept(list: readonly Happening[]): Extract<BeatFact, { say: 'objects-kept' }> {
  const verbs = distinct(list, ({ before, object }) => {
    if (object === undefined || object.metadata.deletionTimestamp !== undefined) return 'delete';
    return before === undefined ? 'create' : 'change';
  });
  const kinds = distinct(list, ({ key }) => key?.split('/')[0]);
  return {
    say: 'objects-kept',
    verb: verbs.length === 1 || !verbs.includes('delete') ? (verbs[0] ?? 'change') : 'change',
    kinds,
    names: list.map(nameIn),
    ...(list.every(({ object }) => object?.metadata.finalizers?.includes('orphan')) && { isOrphaning: true }),
  };
}

/** Writes that change the same labels of objects of one kind, and nothing in their specs. */
export function relabelled(list: readonly Happening[]): BeatFact | undefined {
  const changes = list.map(({ before, object }) => {
    if (before === undefined || object === undefined || !isSameContent(before, object)) return undefined;
    const { labels: was = {} } = before.metadata;
    const { labels: is = {} } = object.metadata;
    const set = Object.entries(is).flatMap(([key, value]) => (was[key] === value ? [] : `${key}=${value}`));
    const removed = Object.keys(was).filter((key) => !(key in is));
    const isOneKind = set.length > 0 !== removed.length > 0;
    return isOneKind ? { kind: object.kind, labels: [...set, ...removed], isRemoved: set.length === 0 } : undefined;
  });
  const [first] = changes;
  if (first === undefined || !changes.every((one) => deepEqual(one, first))) return undefined;
  return { say: 'labels-changed', ...first, names: list.map(nameIn) };
}

const isSameContent = (one: KubernetesObject, other: KubernetesObject): boolean =>
  deepEqual({ ...one, metadata: undefined }, { ...other, metadata: undefined });

/** Cordon and uncordon. */
export function closedOrOpened(list: readonly Happening[], scene: StoryContext): BeatFact | undefined {
  const [{ before, object } = {}] = list;
  if (list.length !== 1 || object?.kind !== 'Node' || before === undefined) return undefined;
  const [was, is] = [before as Node, object as Node].map(({ spec }) => spec?.unschedulable === true);
  if (was === is) return undefined;
  const node = object.metadata.name ?? '';
  return is ? { say: 'node-closed', node, pods: scene.podsOn(node).length } : { say: 'node-opened', node };
}
