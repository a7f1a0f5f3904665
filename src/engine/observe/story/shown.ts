import type { KubernetesObject } from '../../../model/api/object.ts';
import { heldAt, heldObjects } from '../../../model/protocol/held-back.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import { keyOf } from '../frames.ts';
import type { Store } from './scene.ts';

/** The cluster with the objects that the reader sees beside this step. */
export function shownWith<Cluster extends Store & { readonly now: number }>(
  cluster: Cluster,
  { heldBack }: Beat,
): Cluster {
  const held = heldObjects(heldAt(heldBack, cluster.now));
  if (held.size === 0) return cluster;
  const list = (kind: string, namespace?: string): KubernetesObject[] => [
    ...cluster.list(kind, namespace).filter((object) => !held.has(keyOf(object))),
    ...[...held.values()].flatMap((object) =>
      object?.kind === kind && (namespace ?? object.metadata.namespace) === object.metadata.namespace ? object : [],
    ),
  ];
  const get = (kind: string, namespace: string | null, name: string): KubernetesObject | undefined => {
    const key = `${kind}/${namespace ?? ''}/${name}`;
    return held.has(key) ? (held.get(key) ?? undefined) : cluster.get(kind, namespace, name);
  };
  return Object.assign(Object.create(cluster), { list, get });
}
