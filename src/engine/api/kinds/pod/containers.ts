import type { Container, EphemeralContainer, PodSpec } from '../../../../model/api/generated/types.ts';

export interface ContainerWithPath {
  readonly path: string;
  readonly container: Container | EphemeralContainer;
}

/** All containers in the order in which the server visits them. Source: pkg/apis/core/pods/helpers.go (VisitContainersWithPath) */
export function containersWithPaths(at: string, spec: PodSpec): ContainerWithPath[] {
  const found: ContainerWithPath[] = [];
  for (const list of ['initContainers', 'containers', 'ephemeralContainers'] as const)
    for (const [index, container] of (spec[list] ?? []).entries())
      found.push({ path: `${at}.${list}[${index}]`, container });
  return found;
}
