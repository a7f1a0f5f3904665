import type { EndpointSlice, Service } from '../../../model/api/generated/types.ts';
import { kinds } from '../../api/kinds/index.ts';
import type { ApiServerState } from './state.ts';

/** The endpoints of a Service that are ready on its port of that name: their own port, and their pod if they are one. */
export function readyEndpoints(
  { objects }: ApiServerState,
  { metadata: { namespace, name } }: Service,
  portName = '',
): { pod?: string; node?: string; address: string; at: number }[] {
  return (objects.by('collection', `${kinds.endpointslices.storage}${namespace}/`) as EndpointSlice[])
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
    .flatMap(({ endpoints, ports }) => {
      const at = ports?.find((one) => (one.name ?? '') === portName)?.port;
      return (endpoints ?? []).flatMap(({ conditions, targetRef, nodeName: node, addresses: [address = ''] }) =>
        at && conditions?.ready !== false ? [{ pod: targetRef?.name, node, address, at }] : [],
      );
    });
}
