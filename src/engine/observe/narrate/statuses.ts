import type {
  Container,
  ContainerStatus,
  Deployment,
  EndpointSlice,
  Node,
  Pod,
  PodCondition,
} from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';

export const statusesOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

export const condition = (object: Pod | Node | Deployment, type: string): PodCondition | undefined =>
  (object.status?.conditions as readonly PodCondition[] | undefined)?.find((entry) => entry.type === type);

export const imagesOf = (containers: readonly Container[] | undefined): string =>
  (containers ?? []).map(({ image }) => image).join(', ');

export const readyIn = (slice: KubernetesObject | undefined): number =>
  ((slice as EndpointSlice | undefined)?.endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false)
    .length;

export const startsDeletion = (before: KubernetesObject, after: KubernetesObject): boolean =>
  before.metadata.deletionTimestamp === undefined && after.metadata.deletionTimestamp !== undefined;
