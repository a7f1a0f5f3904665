import type { Service, ServicePort } from '../api/generated/types.ts';
import { dataServerAt } from './known-images.ts';

const NOT_FOR_USERS =
  /metrics|webhook|admission|health|probe|prometheus|telemetry|otlp|gossip|peer|raft|dns|ssh|prof|debug|jmx/;

export const tcpPortsOf = ({ spec }: Service): ServicePort[] =>
  spec.type === 'ExternalName' ? [] : (spec.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP');

/** The port of a Service that a browser or an API's client would call, if it has one. */
export function usersPortOf(service: Service): number | undefined {
  const ports = tcpPortsOf(service).filter(
    ({ name = '', port }) => !NOT_FOR_USERS.test(name) && !dataServerAt({ port }),
  );
  return (ports.find(({ name, port }) => port === 80 || name === 'http') ?? ports[0])?.port;
}
