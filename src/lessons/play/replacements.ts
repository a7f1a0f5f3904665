/** What the reader has made, and what a stop's preparation takes away. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Container, Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { inKeyOrder, ownObjectsOf, wantedBy } from '../../runs/steps/own-objects.ts';
import type { Entry } from '../format/calls.ts';
import type { Stop } from '../format/lesson.ts';
import { editedIn } from '../format/stop-files.ts';

const FURTHER_KINDS = [
  'Job',
  'NetworkPolicy',
  'HorizontalPodAutoscaler',
  'PodDisruptionBudget',
  'ResourceQuota',
  'LimitRange',
  'Role',
  'RoleBinding',
  'Namespace',
];

type Objects = ReadonlyMap<string, KubernetesObject>;

const objectsIn = (cluster: SimulatedCluster): Objects => ownObjectsOf(cluster, FURTHER_KINDS);

/** A pod that is created again gets another node and another token, which is no loss. */
function contentOf(object: KubernetesObject): string {
  if (object.kind !== 'Pod') return wantedBy(object);
  const { spec } = object as Pod;
  const isOwn = ({ name }: { readonly name: string }): boolean => !name.startsWith('kube-api-access-');
  const withoutToken = (one: Container): Container => ({ ...one, volumeMounts: one.volumeMounts?.filter(isOwn) });
  const written = {
    ...spec,
    nodeName: undefined,
    volumes: spec.volumes?.filter(isOwn),
    initContainers: spec.initContainers?.map(withoutToken),
    containers: spec.containers.map(withoutToken),
  };
  return wantedBy({ ...object, spec: written } as Pod);
}

/** The keys of the objects that the others lack, or have with another content. */
const notIn = (others: Objects, objects: Objects): string[] =>
  [...objects].flatMap(([key, object]) => {
    const other = others.get(key);
    return other !== undefined && (other === object || contentOf(other) === contentOf(object)) ? [] : key;
  });

export const madeSince = (start: SimulatedCluster, cluster: SimulatedCluster): string[] =>
  notIn(objectsIn(start), objectsIn(cluster)).filter((key) => !key.endsWith('/kube-root-ca.crt'));

/** Remembers what the reader has left. The returned function says what has been replaced since. */
export function watchReplacements(
  cluster: SimulatedCluster,
  stop: Stop,
): () => Pick<Entry, 'replacedFile' | 'removed' | 'changed'> {
  const textOf = (name: string): string | undefined => {
    const text = cluster.laptopFile(name);
    const read = text?.trim() ? cluster.parse(text) : undefined;
    return read && ('error' in read ? text : inKeyOrder(read.objects));
  };
  const files = editedIn(stop).map((name) => ({ name, text: textOf(name) }));
  const before = objectsIn(cluster);
  return () => {
    const file = files.find(({ name, text }) => text !== undefined && text !== textOf(name));
    const present = objectsIn(cluster);
    const keys = notIn(present, before);
    return {
      ...(file && { replacedFile: file.name }),
      ...(keys.length > 0 && {
        removed: keys.filter((key) => !present.has(key)),
        changed: keys.filter((key) => present.has(key)),
      }),
    };
  };
}
