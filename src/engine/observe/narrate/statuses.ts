import type { Container, EndpointSlice } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';

export const imagesOf = (containers: readonly Container[] | undefined): string =>
  (containers ?? []).map(({ image }) => image).join(', ');

export const readyIn = (slice: KubernetesObject | undefined): number =>
  ((slice as EndpointSlice | undefined)?.endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false)
    .length;

export const startsDeletion = (before: KubernetesObject, after: KubernetesObject): boolean =>
  before.metadata.deletionTimestamp === undefined && after.metadata.deletionTimestamp !== undefined;
