import { cidrContains } from '../../model/api/cidr.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { type Connection, type Direction, policiesAgainst } from '../../model/network/network-policies.ts';
import type { Packet } from '../../model/views/packet.ts';
import { networkOf } from './machine-network.ts';
import type { Site } from './site.ts';

export type { Direction };

/** The policies that stop the first packet of a connection, as it will reach the pod. Undefined: it may pass. */
export function forbiddenBy(site: Site, direction: Direction, pod: Pod, packet: Packet): readonly string[] | undefined {
  const address = direction === 'Ingress' ? packet.source : packet.destination;
  return policiesAgainst(site, direction, pod, {
    protocol: packet.protocol,
    port: packet.port,
    other: () => podWith(site, address),
    isIn: isInBlock(address),
  });
}

export const isInBlock =
  (address: string): Connection['isIn'] =>
  ({ cidr, except }) =>
    cidrContains(cidr, address) && !except?.some((range) => cidrContains(range, address));

/** The pod that has an address, on whatever machine. */
export function podWith({ kernel, get }: Site, address: string): Pod | undefined {
  for (const machine of kernel.machines.keys()) {
    const [, namespace = '', name = ''] = networkOf(kernel, machine).podAt(address)?.split('/') ?? [];
    if (name !== '') return get('Pod', namespace, name) as Pod | undefined;
  }
  return undefined;
}
