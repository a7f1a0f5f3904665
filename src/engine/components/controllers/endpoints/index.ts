import type { Endpoints, Pod, Service } from '../../../../model/api/generated/types.ts';
import { matchesAll } from '../../../../model/api/selectors.ts';
import { objectKey } from '../../../api/client/informer.ts';
import type { Delta } from '../../../api/client/state.ts';
import { creating, replacing } from '../../../api/client/writes.ts';
import { ENDPOINTS_MANAGER, endpointsOf, OVER_CAPACITY, selectsPods } from '../../../api/endpoints.ts';
import { deepEqual, extended, put } from '../../../api/share.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import { type Controller, type ControllerContext, DONE } from '../controller.ts';
import { endpointsDiffer } from '../endpointslice/endpoint.ts';
import { byLabel, bySelector } from '../informers.ts';
import { deleteCall } from '../object-calls.ts';
import { announceBatch, areRead, type Batch, dueAt, isBatched } from '../shortcuts/endpoints-batches.ts';

interface EndpointsState {
  /** By Service. */
  readonly batches: Table<Batch>;
}

const newBatches = defineTable<Batch>('endpoints/batches');

/** Lists the pods behind every Service in the Endpoints of its name. Source: pkg/controller/endpoint/endpoints_controller.go */
export const endpointsController: Controller<EndpointsState> = {
  name: 'endpoints-controller',
  serviceAccount: 'endpoint-controller',
  watches: ['services', 'pods', 'endpoints'],
  workers: 5,
  maxRetries: 15,
  create: () => ({ batches: newBatches() }),
  observe(state, delta, context) {
    const { informer, type, object } = delta;
    if (informer === 'pods') return observePod(state, delta, context);
    if (informer === 'endpoints') announceBatch(context, objectKey(object), state.batches.get(objectKey(object)));
    // Endpoints that somebody writes before their Service are left alone.
    if (informer === 'endpoints' && (type === 'update' || !object.metadata.labels?.[ENDPOINTS_MANAGER])) return;
    state.batches.delete(objectKey(object));
    context.enqueue(objectKey(object));
  },
  sync(state, key, context) {
    const batch = state.batches.get(key);
    if (batch !== undefined && dueAt(batch) > context.now) return { requeueAfterMs: dueAt(batch) - context.now };
    state.batches.delete(key);
    const service = context.store<Service>('services').get(key);
    const live = context.store<Endpoints>('endpoints').get(key);
    if (service === undefined) return live ? { calls: [deleteCall(live)] } : DONE;
    if (!selectsPods(service)) return DONE;
    const wanted = endpointsOf(service, context.store<Pod>('pods').by('label', bySelector(service) ?? ''));
    if (live === undefined) return { calls: [creating(wanted)] };
    const { labels } = wanted.metadata;
    if (deepEqual(live.subsets, wanted.subsets) && deepEqual(live.metadata.labels, labels)) return DONE;
    const annotations = put(
      live.metadata.annotations ?? {},
      OVER_CAPACITY,
      wanted.metadata.annotations?.[OVER_CAPACITY] as string,
    );
    return { calls: [replacing({ ...wanted, metadata: extended(live.metadata, { labels, annotations }) })] };
  },
};

function observePod(state: EndpointsState, { type, object, old }: Delta, context: ControllerContext): void {
  const pod = object as Pod;
  const before = type === 'update' ? (old as Pod) : undefined;
  if (before !== undefined && !deepEqual(before.metadata.labels, pod.metadata.labels)) {
    enqueueServices(state, before, context);
    enqueueServices(state, pod, context);
  } else if (before === undefined || endpointsDiffer(before, pod)) enqueueServices(state, pod, context);
}

function enqueueServices({ batches }: EndpointsState, pod: Pod, context: ControllerContext): void {
  const services = context.store<Service>('services');
  for (const pair of byLabel(pod) ?? []) {
    for (const key of services.keysBy('selector', pair)) {
      if (!matchesAll(services.get(key)?.spec.selector ?? {}, pod.metadata.labels)) continue;
      // A watch that has begun during a batch gets every change after that.
      if (areRead(context)) batches.delete(key);
      const batch = batches.get(key);
      if (batch === undefined) context.enqueue(key);
      if (!isBatched(context, pair)) continue;
      const longer = { firstAt: batch?.firstAt ?? context.now, lastAt: context.now };
      batches.set(key, longer);
      announceBatch(context, key, longer);
    }
  }
}
