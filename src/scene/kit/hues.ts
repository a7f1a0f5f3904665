/** Which hue each workload and each of its versions has. What the reader has seen keeps its hue, and what is new takes a free one. */

import { hasCondition } from '../../model/api/conditions.ts';
import type { ControllerRevision, Pod } from '../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import { templateOf } from '../../model/api/pod-template.ts';
import { APP_COLOURS, LOOK_ALIKES } from './colours.ts';
import type { Colour } from './scene.ts';

/** By `namespace/name uid` for a workload, with its images after that for a version, and by `namespace/name` as last shown. */
export type SeenHues = Readonly<Record<string, Colour>>;

export interface Workload {
  readonly object: KubernetesObject;
  /** `namespace/name`. What is left of a deleted Deployment has that Deployment's. */
  readonly name: string;
  /** The colour that follows from its name. */
  readonly usual: Colour;
  readonly sample: readonly Pod[];
  /** Its ReplicaSets or ControllerRevisions, the oldest first. */
  readonly history: readonly KubernetesObject[];
}

export interface Version {
  /** Absent for a workload that has only ever run one set of images, unless it is in the middle of a rollout. */
  readonly tag?: string;
  readonly colour: Colour;
}

export interface WorkloadHues {
  /** That of its first version. */
  readonly own: Colour;
  /** That of the oldest version with a ready pod, so it changes when a rollout has succeeded. */
  readonly serving: Colour;
  /** By the names of its ReplicaSets or ControllerRevisions. */
  readonly versions: ReadonlyMap<string, Version>;
}

export interface Hues {
  readonly of: ReadonlyMap<KubernetesObject, WorkloadHues>;
  /** With those that were seen before. */
  readonly seen: SeenHues;
}

/** One set of images. */
interface Release {
  readonly id: string;
  /** Its workload wants it, or still has a pod of it. */
  readonly isLive: boolean;
  readonly isWanted: boolean;
  readonly serves: boolean;
}

/** Without `before`, every workload has its usual colour, and no hue depends on which pods there are. */
export function huesOf(workloads: readonly Workload[], before?: SeenHues): Hues {
  const seen = { ...before };
  const claims = new Claims();
  const all = workloads.map((workload) => ({ ...workload, id: idOf(workload), releases: releasesOf(workload) }));
  const give = (id: string, name: string, hue: Colour, isLive: boolean): void => {
    seen[id] = hue;
    claims.add(hue, name, isLive || before === undefined);
  };
  const isNearTaken = (hue: Colour): boolean => before !== undefined && claims.isLive(lookAlikeOf(hue));
  for (const { id, name, usual, object, releases } of all) {
    const isRemnant = !name.endsWith(`/${object.metadata.name}`);
    const own = before === undefined ? usual : (before[id] ?? (isRemnant ? before[name] : undefined));
    if (own === undefined) continue;
    const known = releases.filter((one) => seen[one.id] !== undefined);
    give(id, name, own, known.length === 0);
    for (const one of known) give(one.id, name, seen[one.id] as Colour, one.isLive);
  }
  for (const { id, name, usual } of all) {
    if (seen[id] !== undefined) continue;
    const hue = cheapest((one) => {
      const { live, idle } = claims.ofOthers(one, name);
      return [live, one !== before?.[name], idle, one !== usual, isNearTaken(one)];
    });
    give(id, name, hue, true);
  }
  const of = new Map<KubernetesObject, WorkloadHues>();
  for (const workload of all) {
    const { id, name, object, releases } = workload;
    const own = seen[id] as Colour;
    for (const release of releases) {
      if (seen[release.id] !== undefined) continue;
      const siblings = releases.filter((one) => seen[one.id] !== undefined);
      const costOf = (hue: Colour): Cost => {
        const { live, idle } = claims.ofOthers(hue, name);
        const alike = siblings.filter((one) => seen[one.id] === hue);
        const hasLiveTwin = before !== undefined && alike.some(({ isLive }) => isLive);
        // Rather than another app's hue, it takes one that its own workload has had.
        return [alike.length === 0 && live > 0, live, hasLiveTwin, idle, alike.length, isNearTaken(hue)];
      };
      give(release.id, name, siblings.length === 0 ? own : cheapest(costOf), release.isLive);
    }
    const shown = releases.find(({ serves }) => serves) ?? releases.find(({ isWanted }) => isWanted) ?? releases.at(-1);
    const serving = (before && shown && seen[shown.id]) ?? own;
    seen[name] = serving;
    of.set(object, { own, serving, versions: versionsOf(workload, seen) });
  }
  return { of, seen };
}

const idOf = ({ name, object }: Workload): string => `${name} ${object.metadata.uid}`;

const releaseId = (workload: Workload, holder: KubernetesObject): string => `${idOf(workload)} ${imagesOf(holder)}`;

/** The names that a pod's ReplicaSet or ControllerRevision may have. */
export function revisionNamesOf(pod: Pod, workload: KubernetesObject): string[] {
  const hash = pod.metadata.labels?.['controller-revision-hash'] ?? '';
  return [controllerOf(pod)?.name ?? '', hash, `${workload.metadata.name}-${hash}`];
}

function releasesOf(workload: Workload): Release[] {
  const { object, history, sample } = workload;
  const ids = new Map(history.map((one) => [one.metadata.name, releaseId(workload, one)]));
  const distinct = [...new Set(ids.values())];
  if (distinct.length < 2) return distinct.map((id) => ({ id, isLive: true, isWanted: true, serves: true }));
  const idsOf = (pod: Pod): string[] => revisionNamesOf(pod, object).flatMap((name) => ids.get(name) ?? []);
  const running = new Set(sample.flatMap(idsOf));
  const ready = new Set(
    sample.filter((pod) => hasCondition(pod, 'Ready') && !pod.metadata.deletionTimestamp).flatMap(idsOf),
  );
  const wanted = releaseId(workload, object);
  return distinct.map((id) => ({
    id,
    isLive: id === wanted || running.has(id),
    isWanted: id === wanted,
    serves: ready.has(id),
  }));
}

function versionsOf(workload: Workload, seen: SeenHues): Map<string, Version> {
  const images = workload.history.map(imagesOf);
  const differ = new Set(images.map(String)).size > 1;
  const changed = images[0]?.findIndex((image, i) => images.some((other) => other[i] !== image)) ?? 0;
  return new Map(
    workload.history.map((one, i) => {
      const tag = differ ? /:([\w.-]{1,12})$/.exec(images[i]?.[changed] ?? '')?.[1] : undefined;
      return [one.metadata.name, { tag, colour: seen[releaseId(workload, one)] as Colour }];
    }),
  );
}

function imagesOf(holder: KubernetesObject): (string | undefined)[] {
  const { data } = holder as ControllerRevision;
  return templateOf((data as KubernetesObject | undefined) ?? holder)?.spec.containers.map(({ image }) => image) ?? [];
}

/** Which workloads have each hue: on their pods, or only for a version that a rollback could bring back. */
class Claims {
  readonly #live = new Map<Colour | undefined, Set<string>>();
  readonly #idle = new Map<Colour | undefined, Set<string>>();

  add(hue: Colour, name: string, isLive: boolean): void {
    const claims = isLive ? this.#live : this.#idle;
    claims.set(hue, (claims.get(hue) ?? new Set<string>()).add(name));
  }

  isLive(hue: Colour | undefined): boolean {
    return this.#live.has(hue);
  }

  ofOthers(hue: Colour, name: string): { readonly live: number; readonly idle: number } {
    const count = (names?: Set<string>): number => (names ? names.size - Number(names.has(name)) : 0);
    return { live: count(this.#live.get(hue)), idle: count(this.#idle.get(hue)) };
  }
}

const lookAlikeOf = (hue: Colour): Colour | undefined => APP_COLOURS[LOOK_ALIKES[APP_COLOURS.indexOf(hue)] ?? -1];

/** What speaks against a hue, the weightiest first. */
type Cost = readonly (number | boolean)[];

function cheapest(costOf: (hue: Colour) => Cost): Colour {
  const costs = APP_COLOURS.map((hue) => ({ hue, cost: costOf(hue).map(Number) }));
  const cheaper = costs.reduce((best, one) => {
    const difference = one.cost.map((part, i) => part - (best.cost[i] ?? 0)).find(Boolean) ?? 0;
    return difference < 0 ? one : best;
  });
  return cheaper.hue;
}
