/** What stands between a row's workload and its pods: a Deployment's ReplicaSets, or a CronJob's Jobs. */

import type { Job, ReplicaSet } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { endOf } from '../../../model/api/workload-status.ts';
import { groupBy } from '../../../model/lists.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { byAge, revisionNumberOf, tagsOf, templateOf } from '../../kit/apps.ts';
import type { Colour } from '../../kit/scene.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { isUncomposed } from '../parts.ts';
import { TEXT } from '../text.ts';
import { AppVersions } from './app-versions.ts';
import type { ShownRow } from './index.ts';
import { isTarget, type ShownPod } from './pod-looks.ts';

export interface Owner {
  readonly id: string;
  /** Completed Jobs are counted together, the newest first. One that was deleted before its pods has no key. */
  readonly keys: readonly string[];
  /** Whole, short, and as short as it can be. */
  readonly names: readonly [string, string, string];
  /** Its version, where there are several. */
  readonly tag?: string;
  /** The ReplicaSet that the last rollout has left without pods. */
  readonly isPrevious?: boolean;
  readonly colour: Colour;
  readonly pods: readonly ShownPod[];
}

const OWNED_KINDS: Readonly<Partial<Record<string, string>>> = { Deployment: 'ReplicaSet', CronJob: 'Job' };
/** More than this are left to the row's close-up. */
const MOST_OWNERS = 4;

const ownedKindOf = ({ type, object }: ShownRow): string | undefined =>
  type === 'owner' ? OWNED_KINDS[object.kind] : undefined;

/** Those that have pods or want some, and the previous ReplicaSet, the oldest first. A figure that names them has chips for them instead. */
export function ownersOf(sheet: Sheet, row: ShownRow): Owner[] {
  const { state } = sheet;
  const kind = ownedKindOf(row);
  if (kind === undefined || row.chips.some(({ isOwned }) => isOwned)) return [];
  const pods = row.shown.filter(({ pod }) => !isTarget(pod));
  const byUid = groupBy(pods, ({ pod }) => controllerOf(pod)?.uid);
  const keys = state.ownedBy(row.object.metadata.uid ?? '').filter((key) => key.startsWith(`${kind}/`));
  const all = objectsOf(state, keys).sort(byAge);
  const podsOf = ({ metadata }: KubernetesObject): readonly ShownPod[] => byUid.get(metadata.uid) ?? [];
  const inUse = all.filter((one) => podsOf(one).length > 0 || wantsPods(one));
  // A Deployment that is scaled to zero still has its current ReplicaSet.
  const newest =
    kind === 'ReplicaSet' ? all.toSorted((one, other) => revisionNumberOf(other) - revisionNumberOf(one)) : [];
  const active = inUse.length === 0 ? newest.slice(0, 1) : inUse;
  const previous = active.length === 1 && active[0] === newest[0] ? newest[1] : undefined;
  const shown = all.filter((one) => one === previous || active.includes(one));
  const versions = shown.map((one) => ({ number: revisionNumberOf(one), template: templateOf(one) }));
  const tags = kind === 'ReplicaSet' && shown.length > 1 ? tagsOf(versions) : [];
  const existing = [...groupBy(shown, (one) => isComplete(one) || one).values()].map((group): Owner => {
    const own = group.flatMap(podsOf);
    const keys = group.map(keyIn).reverse();
    const version = group.length > 1 ? undefined : (tags[shown.indexOf(group[0])] ?? own[0]?.tag);
    const tag = version !== undefined && isUncomposed(sheet.focus) ? unmistakable(version, group[0]) : version;
    const names = group.length > 1 ? sameName(TEXT.owner.jobs(group.length)) : namesOf(kind, tag);
    const colour = own[0]?.tile.colour ?? (tag ? new AppVersions(sheet).ofReplicaSet(group[0]).colour : row.colour);
    return { id: keys[0] as string, keys, names, tag, isPrevious: group[0] === previous, colour, pods: own };
  });
  const left = [...byUid].filter(([uid]) => !all.some(({ metadata }) => metadata.uid === uid));
  if (left.some(([, [{ pod }]]) => controllerOf(pod)?.kind !== kind)) return [];
  const [whole, short] = namesOf(kind, undefined);
  const deleted: Owner = {
    id: `deleted/${row.id}`,
    keys: [],
    names: [TEXT.owner.deleted(whole), TEXT.owner.deleted(short), short],
    colour: row.colour,
    pods: left.flatMap(([, own]) => own),
  };
  const owners = left.length > 0 ? [deleted, ...existing] : existing;
  return owners.length > MOST_OWNERS ? [] : owners;
}

const wantsPods = (owner: KubernetesObject): boolean =>
  owner.kind === 'Job' ? endOf(owner as Job) === undefined : ((owner as ReplicaSet).spec?.replicas ?? 1) > 0;

const isComplete = (owner: KubernetesObject): boolean =>
  owner.kind === 'Job' && endOf(owner as Job)?.type === 'Complete';

/** After "ReplicaSet", a bare number would read as a revision, so such a tag comes with the name of its image. */
function unmistakable(tag: string, set: KubernetesObject): string {
  if (!/^\d+$/.test(tag)) return tag;
  const images = templateOf(set)?.spec.containers.filter(({ image }) => image?.endsWith(`:${tag}`)) ?? [];
  if (images.length > 1) return `:${tag}`;
  return images[0]?.image?.split('/').at(-1) ?? tag;
}

const sameName = (name: string): Owner['names'] => [name, name, name];

/** The row has the rest of its name. `rs` is kubectl's own abbreviation, but a version alone says more than that. */
function namesOf(kind: string, tag: string | undefined): Owner['names'] {
  const short = kind === 'ReplicaSet' ? 'RS' : kind;
  if (tag === undefined) return [kind, short, short];
  return [`${kind} ${tag}`, tag, tag.replace(/^.*:/, ':')];
}
