import type { KubernetesObject } from '../api/object.ts';

/** Whether an import has made the object up, because the app expects it of its cluster. */
export const isAssumed = ({ metadata }: Pick<KubernetesObject, 'metadata'>): boolean =>
  metadata.annotations?.['kube-orrery/assumed'] !== undefined;

/** What an import writes for each key that it has to make up. */
export const PLACEHOLDER_VALUE = 'placeholder';
