import type { StatefulSet } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';

/** The label that has the name of a StatefulSet's pod. */
export const POD_NAME = 'statefulset.kubernetes.io/pod-name';

export const firstOrdinal = ({ spec }: StatefulSet): number => spec.ordinals?.start ?? 0;

/** Whether the set asks for a pod of this ordinal. */
export function isWanted(set: StatefulSet, ordinal: number): boolean {
  return ordinal >= firstOrdinal(set) && ordinal < firstOrdinal(set) + (set.spec.replicas ?? 1);
}

/** The number after the set's name in a pod's; undefined for a pod that is named otherwise, and so cannot be its own. */
export function ordinalOf(set: StatefulSet, { metadata: { name } }: KubernetesObject): number | undefined {
  const number = name.slice(set.metadata.name.length);
  return name.startsWith(set.metadata.name) && /^-\d+$/.test(number) ? Number(number.slice(1)) : undefined;
}
