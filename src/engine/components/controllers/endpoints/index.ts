import type { Endpoints, Pod, Service } from '../../../../model/api/generated/types.ts';
import { matchesAll } from '../../../../model/api/selectors.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { creating, replacing } from '../../../api/client/writes.ts';
import { ENDPOINTS_MANAGER, endpointsOf, OVER_CAPACITY, selectsPods } from '../../../api/endpoints.ts';
import { deepEqual, put } from '../../../api/share.ts';
import { type Controller, DONE } from '../controller.ts';
import { endpointsDiffer } from '../endpointslice/endpoint.ts';
import { deleteCall } from '../object-calls.ts';
import { ENDPOINTS } from '../on-demand.ts';

/** Lists the pods behind every Service in the Endpoints of its name. Source: pkg/controller/endpoint/endpoints_controller.go */
export const endpointsController: Controller = {
  ...ENDPOINTS,
  serviceAccount: 'endpoint-controller',
  workers: 5,
  maxRetries: 15,
  create: () => ({}),
  observe(_state, { informer, type, object, old = object }, context) {
    const { labels, namespace = '' } = object.metadata;
    // Endpoints that somebody writes before their Service are left alone.
    if (informer === 'services' || (informer === 'endpoints' && type !== 'update' && labels?.[ENDPOINTS_MANAGER]))
      context.enqueue(objectKey(object));
    if (informer !== 'pods') return;
    if (type === 'update' && deepEqual(labels, old.metadata.labels) && !endpointsDiffer(old as Pod, object as Pod))
      return;
    for (const service of context.store<Service>('services').by('namespace', namespace)) {
      const { selector } = service.spec;
      if (selector && (matchesAll(selector, labels) || matchesAll(selector, old.metadata.labels)))
        context.enqueue(objectKey(service));
    }
  },
  sync(_state, key, context) {
    const service = context.store<Service>('services').get(key);
    const live = context.store<Endpoints>('endpoints').get(key);
    if (service === undefined) return live ? { calls: [deleteCall(live)] } : DONE;
    if (!selectsPods(service)) return DONE;
    const [pair = []] = Object.entries(service.spec.selector ?? {});
    const wanted = endpointsOf(
      service,
      context.store<Pod>('pods').by('label', `${service.metadata.namespace}/${pair.join('=')}`),
    );
    if (live === undefined) return { calls: [creating(wanted)] };
    const { labels } = wanted.metadata;
    if (deepEqual(live.subsets, wanted.subsets) && deepEqual(live.metadata.labels, labels)) return DONE;
    const annotations = put(
      live.metadata.annotations ?? {},
      OVER_CAPACITY,
      wanted.metadata.annotations?.[OVER_CAPACITY] as string,
    );
    return { calls: [replacing({ ...wanted, metadata: { ...live.metadata, labels, annotations } })] };
  },
};
