import type {
  Endpoint,
  EndpointAddress,
  EndpointSlice,
  Endpoints,
  ObjectMeta,
  Service,
} from '../../../../model/api/generated/types.ts';
import { controllerReference } from '../../../../model/api/object.ts';
import { objectKey } from '../../../api/client/informer.ts';
import type { Call } from '../../../api/client/messages.ts';
import { creating, replacing } from '../../../api/client/writes.ts';
import { MAX_ADDRESSES, SKIP_MIRROR } from '../../../api/endpoints.ts';
import { deepEqual } from '../../../api/share.ts';
import type { Controller } from '../controller.ts';
import { groupOf } from '../endpointslice/endpoint.ts';
import { MANAGED_BY, SERVICE_NAME } from '../endpointslice/reconcile.ts';
import { deleteCall } from '../object-calls.ts';
import { MIRROR, MIRRORING } from '../on-demand.ts';

/** Copies the Endpoints of a Service without a selector into slices, which are all that kube-proxy reads. Source: pkg/controller/endpointslicemirroring */
export const mirroringController: Controller = {
  ...MIRRORING,
  serviceAccount: 'endpointslicemirroring-controller',
  workers: 5,
  maxRetries: 15,
  backoff: [1000, 100_000],
  create: () => ({}),
  observe(_state, { informer, object }, context) {
    const { labels, namespace } = object.metadata;
    if (informer !== 'endpointslices') context.enqueue(objectKey(object));
    else if (labels?.[MANAGED_BY] === MIRROR) context.enqueue(`${namespace}/${labels[SERVICE_NAME]}`);
  },
  sync(_state, key, context) {
    const service = context.store<Service>('services').get(key);
    const source = context.store<Endpoints>('endpoints').get(key);
    const isMirrored =
      source && service && service.spec.selector === undefined && source.metadata.labels?.[SKIP_MIRROR] !== 'true';
    const missing = isMirrored ? slicesOf(source) : new Map<string, EndpointSlice>();
    const calls: Call[] = [];
    for (const live of context.store<EndpointSlice>('endpointslices').by('service', key)) {
      if (live.metadata.labels?.[MANAGED_BY] !== MIRROR) continue;
      const group = groupOf(live.addressType, live.ports);
      const wanted = missing.get(group);
      missing.delete(group);
      if (wanted === undefined) calls.push(deleteCall(live));
      else if (!deepEqual(live.endpoints, wanted.endpoints) || !deepEqual(live.metadata.labels, wanted.metadata.labels))
        calls.push(replacing({ ...wanted, metadata: { ...live.metadata, ...wanted.metadata } }));
    }
    return { calls: [...[...missing.values()].map(creating), ...calls] };
  },
};

/** One for each family of addresses and list of ports. */
function slicesOf(source: Endpoints): Map<string, EndpointSlice> {
  const { name, namespace } = source.metadata;
  const labels: Record<string, string> = { ...source.metadata.labels, [SERVICE_NAME]: name, [MANAGED_BY]: MIRROR };
  const metadata = {
    generateName: `${name}-`,
    namespace,
    labels,
    ownerReferences: [controllerReference(source)],
  } as ObjectMeta;
  const slices = new Map<string, EndpointSlice>();
  for (const { addresses = [], notReadyAddresses = [], ...subset } of source.subsets ?? []) {
    const ports = subset.ports?.map((port) => ({ name: '', ...port })) ?? [];
    for (const [place, address] of [...addresses, ...notReadyAddresses].slice(0, MAX_ADDRESSES).entries()) {
      const addressType = address.ip.includes(':') ? 'IPv6' : 'IPv4';
      const group = groupOf(addressType, ports);
      if (!slices.has(group))
        slices.set(group, {
          apiVersion: 'discovery.k8s.io/v1',
          kind: 'EndpointSlice',
          metadata,
          addressType,
          ports,
          endpoints: [],
        });
      slices.get(group)?.endpoints.push(endpointOf(address, place < addresses.length));
    }
  }
  return slices;
}

const endpointOf = ({ ip, ...rest }: EndpointAddress, ready: boolean): Endpoint => ({
  addresses: [ip],
  conditions: { ready },
  ...rest,
});
