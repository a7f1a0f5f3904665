import type { Endpoints, Pod, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Env } from '../../kernel/types.ts';
import { endpointsOf, OVER_CAPACITY, selectsPods } from '../endpoints.ts';
import { deepEqual } from '../share.ts';

/** Finds a Service, and the pods of its namespace. */
type Lookup = (namespace: string, name: string) => { service: Service | undefined; pods: readonly Pod[] };

/** Endpoints as their readers see them: with the changes of pods that the controller has collected and not yet written. */
export function withDelayedChanges(
  object: KubernetesObject,
  { heartbeats, now }: Pick<Env, 'heartbeats' | 'now'>,
  lookUp: Lookup,
): KubernetesObject {
  if (object.kind !== 'Endpoints' || object.apiVersion !== 'v1') return object;
  const { namespace = '', name } = object.metadata;
  const until = heartbeats?.delayedEndpoints.get(`${namespace}/${name}`);
  if (until === undefined || until < now) return object;
  const { service, pods } = lookUp(namespace, name);
  if (service === undefined || !selectsPods(service)) return object;
  const { subsets: stored, ...rest } = object as Endpoints;
  const { subsets, metadata: wanted } = endpointsOf(service, pods);
  if (deepEqual(stored, subsets)) return object;
  const { annotations: { [OVER_CAPACITY]: _, ...others } = {}, ...metadata } = rest.metadata;
  const annotations = { ...others, ...wanted.annotations };
  return {
    ...rest,
    metadata: Object.keys(annotations).length > 0 ? { ...metadata, annotations } : metadata,
    ...(subsets && { subsets }),
  } as Endpoints;
}
