/** Every object that has no place of its own is a chip: in the row that it affects, or else on the shelf. */

import type { PersistentVolume, PersistentVolumeClaim, RoleBinding } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { isInEveryNamespace, isSystemKey, keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { SHORT_KINDS, WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { isBuiltIn, type Reference, referencesOf } from '../../../model/objects/references.ts';
import { selectsLabels } from '../../../model/objects/relations.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import { virtualTime } from '../../kit/api-time.ts';
import { type App, byAge, templateOf } from '../../kit/apps.ts';
import type { Colour } from '../../kit/scene.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { type Parts, showsStatus } from '../parts.ts';
import { TEXT } from '../text.ts';
import type { Entrance } from './entrances.ts';
import type { Wanted } from './index.ts';
import type { Row } from './rows.ts';

const APPLY_MS = 2_000;

export interface Chip {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  readonly status?: string;
  readonly isBad: boolean;
  readonly isStorage: boolean;
  /** The row's workload owns it, and it owns the row's pods. */
  readonly isOwned?: boolean;
  /** Of its own pods, if it has any. */
  readonly colour?: Colour;
  /** Where it stands for an entrance, which may be a part of a Service. */
  readonly entrance?: Entrance;
}

/** These have their own place on the map, or only record what happens to other objects. */
const NO_CHIPS = new Set([
  ...WORKLOAD_KINDS,
  ...'Pod Node Service Event Endpoints EndpointSlice ControllerRevision CSINode IPAddress VolumeAttachment'.split(' '),
]);
const STORAGE = ['PersistentVolumeClaim', 'PersistentVolume', 'ConfigMap', 'Secret'];

/** What people have added to the cluster, apart from what has a place of its own. */
export function otherObjects(
  state: ClusterState,
  rows: readonly Row[],
  entrances: readonly Entrance[],
): KubernetesObject[] {
  const drawn = new Set([
    ...rows.flatMap(({ id, namespace }) => [id, `Namespace//${namespace}`]),
    ...entrances.map(({ key }) => key),
  ]);
  const addedFrom = endOfBoot(state);
  const isAdded = (object: KubernetesObject): boolean => {
    const { namespace, creationTimestamp, annotations } = object.metadata;
    if (annotations?.['kubectl.kubernetes.io/last-applied-configuration'] !== undefined) return true;
    if (object.kind === 'Lease' || isInEveryNamespace(keyIn(object))) return false;
    if (namespace !== undefined && !isSystemKey(keyIn(object))) return true;
    return (virtualTime(creationTimestamp) ?? 0) >= addedFrom;
  };
  return state
    .kinds()
    .filter((kind) => !NO_CHIPS.has(kind))
    .flatMap((kind) => objectsOf(state, state.keysOfKind(kind)))
    .filter((object) => isAdded(object) && !drawn.has(keyIn(object)));
}

/** The objects that affect a row, and its `entrances`. */
export function chipsOf(
  state: ClusterState,
  { parts, shows = () => true }: Wanted,
  row: Row,
  others: readonly KubernetesObject[],
  entrances: readonly Entrance[],
): Chip[] {
  const isShown = ({ isNodePort }: Entrance): boolean =>
    parts.has('entrances') || (parts.has('all-objects') && !isNodePort);
  // What a new workload needs may come later in the same file.
  const isNew = state.now - (virtualTime(row.object.metadata.creationTimestamp) ?? -Infinity) < APPLY_MS;
  const isDue = (key: string): boolean => shows(key) && !(isNew && state.object(key) === undefined);
  const keys = parts.has('objects') ? affecting(state, row, others).filter(isDue) : [];
  const chips = [...entrances.filter(isShown).map(entranceChip), ...keys.map((key) => chipOf(state, key))];
  // That an object is missing would be a cause.
  const present = parts.has('causes') ? chips : chips.filter(({ key }) => state.object(key));
  return showsStatus(parts) ? present : present.map(silent);
}

export const entranceChip = (entrance: Entrance): Chip => ({
  key: entrance.key,
  kind: entrance.kind,
  name: entrance.words,
  status: entrance.problem,
  isBad: entrance.problem !== undefined,
  isStorage: false,
  entrance,
});

export function silent({ status: _status, entrance, ...chip }: Chip): Chip {
  return { ...chip, isBad: false, entrance: entrance && { ...entrance, problem: undefined, health: undefined } };
}

/** The objects that affect no row, newest first. While a volume is bound, its claim stands for it. */
export function shelfOf(
  { state, focus }: Sheet,
  parts: Parts,
  others: readonly KubernetesObject[],
  rows: readonly { readonly chips: readonly Chip[] }[],
): Chip[] {
  const inRows = new Set(rows.flatMap(({ chips }) => chips.map(({ key }) => key)));
  const isBound = (object: KubernetesObject): boolean =>
    object.kind === 'PersistentVolume' && (object as PersistentVolume).status?.phase === 'Bound';
  // What was there before the reader took over is left out, until it changes or is in trouble.
  const left = focus.memory?.baseline?.etcdRevision ?? -1;
  const isSelected = (key: string): boolean => focus.selection?.type === 'object' && focus.selection.key === key;
  const chips = others
    .filter((object) => !isBound(object) && !inRows.has(keyIn(object)))
    .sort(byAge)
    .reverse()
    .map((object) => ({ chip: chipOf(state, keyIn(object)), revision: Number(object.metadata.resourceVersion) }))
    .filter(({ chip, revision }) => !(revision <= left) || chip.isBad || isSelected(chip.key))
    .map(({ chip }) => (showsStatus(parts) ? chip : silent(chip)));
  return parts.has('status') ? [...podSecurityChips(state), ...chips] : chips;
}

/** A namespace has a label instead of an object for the Pod Security Standard that it enforces. */
const podSecurityChips = (state: ClusterState): Chip[] =>
  objectsOf(state, state.keysOfKind('Namespace')).flatMap((namespace) => {
    const level = namespace.metadata.labels?.['pod-security.kubernetes.io/enforce'];
    return level === undefined ? [] : { ...chipOf(state, keyIn(namespace)), kind: 'Pod Security', name: level };
  });

/** The keys of the objects that select, scale or are used by a row's pods. One that they need may be missing. */
function affecting(state: ClusterState, row: Row, others: readonly KubernetesObject[]): string[] {
  const keyTo = ({ kind, namespace, name }: Reference): string => keyOf(kind, namespace, name);
  const users = row.apps.flatMap(({ object, sample }) =>
    object.kind === 'StatefulSet' ? [object, ...sample] : object,
  );
  const used = users
    .flatMap(referencesOf)
    .filter((one) => !one.isOptional || state.object(keyTo(one)))
    .map(keyTo);
  const affects = (other: KubernetesObject, { key, object }: App): boolean => {
    if (isBuiltIn(other) && other.kind.endsWith('RoleBinding'))
      return ((other as RoleBinding).subjects ?? []).some(({ kind, namespace = other.metadata.namespace, name }) =>
        used.includes(keyOf(kind, namespace, name)),
      );
    if (other.metadata.namespace !== row.namespace) return false;
    return (
      selectsLabels(other, templateOf(object)?.metadata?.labels) ||
      referencesOf(other).some((one) => keyTo(one) === key)
    );
  };
  const acting = others.filter((other) => row.apps.some((app) => affects(other, app))).map(keyIn);
  return [...new Set([...acting, ...used.flatMap((key) => [key, ...outsideVolumeOf(state, key)])])].filter(
    (key) => !isInEveryNamespace(key),
  );
}

/** The volume of a claim, unless that is drawn inside a node. */
function outsideVolumeOf(state: ClusterState, claim: string): string[] {
  if (!claim.startsWith('PersistentVolumeClaim/') || localVolumeOf(state, claim)) return [];
  const name = state.object<PersistentVolumeClaim>(claim)?.spec?.volumeName;
  return name ? [keyOf('PersistentVolume', '', name)] : [];
}

export function chipOf(state: ClusterState, key: string): Chip {
  const { kind, name } = splitKey(key);
  const object = state.object(key);
  const hasStatus = object !== undefined && isBuiltIn(object) && kind !== 'NetworkPolicy';
  const summary = hasStatus ? summaryOf(state, object) : undefined;
  return {
    key,
    kind: SHORT_KINDS[kind] ?? kind,
    name,
    status: object === undefined ? TEXT.missing : summary?.short,
    isBad: object === undefined || summary?.isBad === true,
    isStorage: STORAGE.includes(kind),
  };
}

export interface LocalVolume {
  readonly key: string;
  readonly node: string;
}

/** The volume of a claim, if it lies on the disk of one node. */
export function localVolumeOf(state: ClusterState, claim: string): LocalVolume | undefined {
  if (!claim.startsWith('PersistentVolumeClaim/')) return undefined;
  const key = keyOf('PersistentVolume', '', state.object<PersistentVolumeClaim>(claim)?.spec?.volumeName ?? '');
  const terms = state.object<PersistentVolume>(key)?.spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const [node, ...more] = terms
    .flatMap(({ matchExpressions = [] }) => matchExpressions)
    .filter((one) => one.key === 'kubernetes.io/hostname' && one.operator === 'In')
    .flatMap(({ values = [] }) => values);
  return node === undefined || more.length > 0 ? undefined : { key, node };
}

/** A cluster has made all of its own objects within this time. */
const BOOT_MS = 60_000;

/** What was created before this belongs to the cluster itself, also if `kind create cluster` has made it during the run. */
function endOfBoot(state: ClusterState): number {
  const bornAt = virtualTime(state.object('Namespace//kube-system')?.metadata.creationTimestamp) ?? 0;
  const firstActAt = state.marks.find(({ at }) => at >= bornAt + 1000 || bornAt <= 0)?.at ?? Infinity;
  // A run that was resumed has no marks of what was done before.
  return Math.min(Math.floor(firstActAt / 1000) * 1000, Math.max(0, bornAt + BOOT_MS));
}
