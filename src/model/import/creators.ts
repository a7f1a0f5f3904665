/** What would create a Secret or a ConfigMap in a real cluster. An import notes it on its placeholder. */
import type { KubernetesObject } from '../api/object.ts';

export const CREATED_BY = 'kube-orrery/created-by';

export interface Creator {
  /** The kind of one of the app's objects, or `chart` for a missing dependency, or `operator`. */
  readonly kind: string;
  readonly name: string;
}

export function creatorNotedOn({ metadata }: KubernetesObject): Creator | undefined {
  const [kind, name] = metadata.annotations?.[CREATED_BY]?.split('/') ?? [];
  return kind && name ? { kind, name } : undefined;
}
