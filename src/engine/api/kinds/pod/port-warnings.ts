import type { ContainerPort } from '../../../../model/api/generated/types.ts';
import type { ContainerWithPath } from './containers.ts';

interface DeclaredPort {
  readonly path: string;
  readonly port: ContainerPort;
}

/** Ports of a pod that get in each other's way. Source: pkg/api/pod/warnings.go */
export function portWarnings(containers: readonly ContainerWithPath[]): string[] {
  const places = containers.flatMap(({ path, container }) =>
    (container.ports ?? []).map((port, i): DeclaredPort => ({ path: `${path}.ports[${i}]`, port })),
  );
  const clashes = places.flatMap(({ path, port }, i) => [
    ...(port.hostIP && !port.hostPort ? [`${path}: hostIP set without hostPort: ${goStruct(port)}`] : []),
    ...places.slice(0, i).flatMap((other) => {
      const how = howTheyClash(port, other.port);
      return how === undefined ? [] : [`${path}: ${how} port definition with ${other.path}`];
    }),
  ]);
  const names = places.flatMap(({ path, port: { name } }, i) => {
    const first = name ? places.findIndex((other) => other.port.name === name) : i;
    const other = places[first]?.path;
    if (first === i) return [];
    return [
      `${path}: duplicate port name ${JSON.stringify(name)} with ${other}, services and probes that select ports by name will use ${other}`,
    ];
  });
  return [...clashes, ...names];
}

const goStruct = ({ name = '', hostPort = 0, containerPort, protocol, hostIP }: ContainerPort): string =>
  `{Name:${name} HostPort:${hostPort} ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`;

function howTheyClash(one: ContainerPort, other: ContainerPort): string | undefined {
  if (one.containerPort !== other.containerPort || one.protocol !== other.protocol) return undefined;
  const [ip = '', otherIP = ''] = [one.hostIP, other.hostIP];
  const [port = 0, otherPort = 0] = [one.hostPort, other.hostPort];
  if (ip === otherIP && port === otherPort) return 'duplicate';
  if (port === 0 || otherPort === 0) return 'overlapping';
  return port === otherPort && (ip === '') !== (otherIP === '') ? 'dangerously ambiguous' : undefined;
}
