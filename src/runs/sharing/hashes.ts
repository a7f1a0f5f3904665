/**
 * A ReplicaSet is named after a hash of its pod template, and Kustomize names a Secret after a hash of its data. Such a hash
 * would let a reader test guesses at a replaced value, so it must not leave. The shared run has the stand-in's hash in its
 * place, and its commands and random choices then find the same pods.
 */
import { choicesUpTo, type SimulatedCluster } from '../../engine/cluster.ts';
import { groupBy } from '../../model/lists.ts';
import type { Renamed } from '../../model/runs/sharing.ts';

/** Each kind of hash has an alphabet of its own. */
const HASHED =
  /^uid ((?:ReplicaSet|ControllerRevision)\/.*-[4-9bcdf]{6,10}|(?:Secret|ConfigMap)\/.*-[24-9bcdfghkmt]{10})$/;

/** The keys of all objects with a hash in their name that the cluster has ever had, oldest first. */
export function hashedObjectsOf({ kernel }: SimulatedCluster): string[] {
  return [...new Set(choicesUpTo(kernel.choices.last).flatMap(({ key }) => HASHED.exec(key)?.[1] ?? []))];
}

/** Pairs the objects that only one of two replays has had, in the order of their creation. */
export function renamedBetween(original: readonly string[], shared: readonly string[]): Renamed[] {
  const only = (keys: readonly string[], others: readonly string[]): Map<string, string[]> =>
    groupBy(
      keys.filter((key) => !others.includes(key)),
      (key) => key.slice(0, key.lastIndexOf('-')),
    );
  const added = only(shared, original);
  return [...only(original, shared)].flatMap(([base, keys]) =>
    keys.flatMap((key, i) => {
      const [was, is] = [key, added.get(base)?.[i]].map((one) => one?.slice(base.length + 1));
      return was && is ? { name: base.slice(base.lastIndexOf('/') + 1), was, is } : [];
    }),
  );
}
