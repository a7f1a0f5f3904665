import type { Service, ServicePort } from '../api/generated/types.ts';
import { dataServerAt } from './known-images.ts';

export const tcpPortsOf = ({ spec }: Service): ServicePort[] =>
  spec.type === 'ExternalName' ? [] : (spec.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP');

const WEB_PORTS = [80, 8080, 443];

/** A Service's port for HTTP, or else its first one that is not a well-known database's. */
export function usersPortOf(service: Service): number | undefined {
  const ports = tcpPortsOf(service).filter(({ port }) => !dataServerAt({ port }));
  const declared = ports.find(({ appProtocol }) => appProtocol === 'http')?.port;
  return declared ?? WEB_PORTS.find((usual) => ports.some(({ port }) => port === usual)) ?? ports[0]?.port;
}
