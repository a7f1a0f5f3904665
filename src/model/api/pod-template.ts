import type { Container, Pod } from './generated/types.ts';
import type { KubernetesObject } from './object.ts';

export type Template = Pick<Pod, 'spec'> & { readonly metadata?: Partial<Pod['metadata']> };

/** What a workload's pods are made from; a pod is its own template. */
export function templateOf(object: KubernetesObject): Template | undefined {
  if (object.kind === 'Pod') return object as Pod;
  const { spec } = object as { spec?: { template?: Template; jobTemplate?: { spec?: { template?: Template } } } };
  return spec?.template ?? spec?.jobTemplate?.spec?.template;
}

/** In the order in which they start. */
export const containersOf = ({ spec }: Template): Container[] => [...(spec.initContainers ?? []), ...spec.containers];
