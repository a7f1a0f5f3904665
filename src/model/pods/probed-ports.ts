import type { Container } from '../api/generated/types.ts';

/** The ports that a container's probes give by number. */
export const probedPortsOf = ({ readinessProbe, livenessProbe, startupProbe }: Container): number[] =>
  [readinessProbe, livenessProbe, startupProbe]
    .map((probe) => (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port)
    .filter((port) => typeof port === 'number');

const NO_PORTS: readonly number[] = [];

/** Those of its ports that only a probe names: the container declares others, and no argument or variable has the number. */
export function onlyProbedPortsOf(container: Container): readonly number[] {
  const { ports, command = [], args = [], env = [], livenessProbe, readinessProbe, startupProbe } = container;
  if (!ports?.length || !(livenessProbe || readinessProbe || startupProbe)) return NO_PORTS;
  const undeclared = probedPortsOf(container).filter((port) => ports.every((one) => one.containerPort !== port));
  if (undeclared.length === 0) return NO_PORTS;
  const texts = [...command, ...args, ...env.flatMap(({ name, value = '' }) => [name, value])];
  const numbers = texts.flatMap((text) => text.match(/\d+/g) ?? []);
  return [...new Set(undeclared)].filter((port) => !numbers.includes(String(port)));
}
