import type { Service } from './api/generated/types.ts';
import { PROXY, SERVER_PORTS } from './app-roles.ts';

const NOT_FOR_USERS =
  /metrics|webhook|admission|health|probe|prometheus|telemetry|otlp|gossip|peer|raft|dns|ssh|prof|debug|jmx/;

/** The port of a Service that a browser or an API's client would call, if it has one. */
export function usersPortOf({ metadata, spec }: Service): number | undefined {
  if (
    spec.type === 'ExternalName' ||
    /(?:^|-)(?:metrics|webhook|admission|operator|exporter)(?:-service|-svc)?$/.test(metadata.name)
  )
    return undefined;
  const ports = (spec.ports ?? []).filter(
    ({ name = '', port, protocol = 'TCP' }) =>
      protocol === 'TCP' &&
      (!NOT_FOR_USERS.test(name) || (port === 80 && PROXY.test(metadata.name))) &&
      !SERVER_PORTS.includes(port),
  );
  return (ports.find(({ name, port }) => port === 80 || name === 'http') ?? ports[0])?.port;
}
