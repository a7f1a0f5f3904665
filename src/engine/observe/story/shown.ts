import type { KubernetesObject } from '../../../model/api/object.ts';
import { heldAt, heldObjects } from '../../../model/protocol/held-back.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import { keyOf } from '../frames.ts';
import type { Store } from './scene.ts';

type Objects = Pick<Store, 'get' | 'list'>;

/** The cluster with the objects that the reader sees beside this step. */
export const shownWith = <Cluster extends Objects & { readonly now: number }>(
  cluster: Cluster,
  { heldBack }: Beat,
): Cluster => withoutHeld(cluster, heldBack, cluster.now);

/** The same for anything else that reads objects. */
export function withoutHeld<Reader extends Objects>(reader: Reader, heldBack: Beat['heldBack'], now: number): Reader {
  const held = heldObjects(heldAt(heldBack, now));
  if (held.size === 0) return reader;
  const list = (kind: string, namespace?: string): KubernetesObject[] => {
    const objects = new Map<string, KubernetesObject | null>(
      reader.list(kind, namespace).map((one) => [keyOf(one), one]),
    );
    for (const [key, object] of held) {
      const isAsked = object?.kind === kind && (namespace ?? object.metadata.namespace) === object.metadata.namespace;
      if (isAsked || objects.has(key)) objects.set(key, object);
    }
    return [...objects.values()].filter((object) => object !== null);
  };
  const get = (kind: string, namespace: string | null, name: string): KubernetesObject | undefined => {
    const key = `${kind}/${namespace ?? ''}/${name}`;
    return held.has(key) ? (held.get(key) ?? undefined) : reader.get(kind, namespace, name);
  };
  return Object.assign(Object.create(reader), { list, get });
}
