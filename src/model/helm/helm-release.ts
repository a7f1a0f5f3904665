import type { KubernetesObject } from '../api/object.ts';

/** The name of the Helm release that has installed the object with this metadata. */
export const releaseOf = (metadata?: KubernetesObject['metadata']): string | undefined =>
  metadata?.annotations?.['meta.helm.sh/release-name'];
