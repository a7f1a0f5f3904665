/** Source: moby/moby daemon/libnetwork/portallocator */
import { sha256Hex } from '../../../kernel/sha256.ts';
import type { MachineConfig } from '../../../os/node/config.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { listenerAt } from '../../laptop/ports.ts';
import type { PublishedPort } from '../container-spec.ts';
import type { LaptopContainer } from '../laptop-containers.ts';
import { containersOf, type Daemon, FIRST_FREE_PORT, LAST_FREE_PORT } from './state.ts';

/** The ports of the laptop that a container gets when it starts. */
export function publish(daemon: Daemon, { id, name, spec, exposed }: LaptopContainer): PublishedPort[] {
  if (spec.network === 'none') return [];
  const others = spec.publishesAll ? exposed.filter((port) => !spec.ports.some((one) => one.port === port)) : [];
  const wanted = [...spec.ports, ...others.map((port) => ({ port, hostIP: '', hostPort: 0 }))];
  const published: PublishedPort[] = [];
  for (const one of wanted) {
    const objection = (hostPort: number): string | undefined => objectionTo(daemon, { ...one, hostPort }, published);
    const hostPort = one.hostPort || freePort(daemon, (port) => objection(port) === undefined);
    const why = objection(hostPort);
    if (why)
      throw new Failure(
        `failed to set up container networking: driver failed programming external connectivity on endpoint ${name} (${endpointOf(id)}): ${why}`,
      );
    published.push({ ...one, hostPort });
  }
  return published;
}

export const endpointOf = (containerId: string): string => sha256Hex(`endpoint ${containerId}`);

const protocolOf = ({ port }: PublishedPort): string => port.replace(/.*\//, '');

function objectionTo(daemon: Daemon, wanted: PublishedPort, own: readonly PublishedPort[]): string | undefined {
  const { hostIP, hostPort } = wanted;
  const isTcp = protocolOf(wanted) === 'tcp';
  const place = `${hostIP || '0.0.0.0'}:${hostPort}`;
  const machines = (daemon.env.machineConfigs?.() ?? []) as MachineConfig[];
  const isOfNode = isTcp && machines.some(({ publishedPorts }) => publishedPorts?.[hostPort] !== undefined);
  const taken = [...own, ...containersOf(daemon).flatMap(({ published }) => published)];
  if (isOfNode || taken.some((one) => one.hostPort === hostPort && protocolOf(one) === protocolOf(wanted)))
    return `Bind for ${place} failed: port is already allocated`;
  if (isTcp && listenerAt(daemon.laptop, undefined, hostPort))
    return `failed to bind host port ${place}/tcp: address already in use`;
  return undefined;
}

function freePort({ state }: Daemon, isFree: (port: number) => boolean): number {
  for (let tries = LAST_FREE_PORT - FIRST_FREE_PORT; ; tries--) {
    const port = state.nextPort;
    state.nextPort = port < LAST_FREE_PORT ? port + 1 : FIRST_FREE_PORT;
    if (isFree(port) || tries === 0) return port;
  }
}
