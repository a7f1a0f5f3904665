import { isClusterDns } from '../../../model/dump/cluster-copy.ts';
import { imageFor } from './images.ts';
import { type Behaviour, exits } from './software/behaviour.ts';
import type { Container, Sandbox } from './state.ts';

const DNS_PORT = 53;

/** In the copy of a real cluster, a container that crashed there crashes here, and CoreDNS stands in for its DNS. */
export function asInRealCluster(program: Behaviour, { config }: Container, sandbox: Sandbox | undefined): Behaviour {
  const image = imageFor(config);
  if (config.observedExit) {
    const { exitCode } = config.observedExit;
    const outcome = `it exits with code ${exitCode}, as it did in the real cluster`;
    const assumption = { unknown: 'the command of this container', outcome };
    return { ...exits({ image, argv: program.argv }, exitCode), assumption };
  }
  const isDns = config.ports.includes(DNS_PORT) && isClusterDns(sandbox?.config.namespace, sandbox?.config.labels);
  return isDns && image.isAssumedHealthy ? { ...program, ports: config.ports, component: 'coredns' } : program;
}
