/**
 * Carries requests to and from the laptop's containers. They reach each other within a network, the laptop's published
 * ports, and the world outside. The cluster's names and addresses mean nothing here.
 */
import { listenerOf } from '../../../components/runtime/processes.ts';
import type { Address } from '../../../kernel/types.ts';
import type { Connect, ConnectAnswer } from '../../../os/network/messages.ts';
import { outsideAddresses, WORLD_ADDRESS } from '../../../os/network/outside-names.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import type { HttpRequest, LookupReply } from '../../../os/shell/network.ts';
import { OF_WORLD } from '../../../packets/servers.ts';
import { addressIn, type LaptopContainer } from '../laptop-containers.ts';
import { LAPTOP_DNS } from './networks.ts';
import { BRIDGE, tell } from './runtime.ts';
import { CLIENT, containersOf, type Daemon, type Handler, rowOf } from './state.ts';

/** The laptop, as Docker Desktop names it to containers. */
const HOST_NAME = 'host.docker.internal';
export const HOST_ADDRESS = '192.168.65.254';
const PRIVATE = /^(10\.|172\.(1[6-9]|2\d|3[01])\.|192\.168\.)/;
const TTL_SECONDS = 600;
const PING_MS = 0.1;

/** Where a request ends. `client` is absent if it comes over the container's own loopback. */
interface Destination {
  readonly container: LaptopContainer;
  readonly port: number;
  readonly client?: string;
}

export const toPublishedPort: Handler<'http'> = (daemon, { port, request }, requestId) => {
  if (request.benchmark) throw new NotModelled('a benchmark of a container on the laptop');
  const destination = publishedAt(daemon, port, request);
  if (destination === undefined) return { failure: 'refused' };
  forward(daemon, destination, request, requestId, CLIENT);
  return undefined;
};

/** The request arrives from the gateway, so a server that listens only on 127.0.0.1 does not get it. */
function publishedAt(daemon: Daemon, hostPort: number, { transport }: HttpRequest): Destination | undefined {
  for (const container of containersOf(daemon)) {
    const found = container.published.find((one) => one.hostPort === hostPort && one.port.endsWith(transport ?? 'tcp'));
    const [address] = addressesOf(container);
    if (found && address) return { container, port: Number.parseInt(found.port, 10), client: gatewayOf(address) };
  }
  return undefined;
}

const addressesOf = ({ addresses }: LaptopContainer): string[] => Object.values(addresses).filter(Boolean);
const gatewayOf = (address: string): string => address.replace(/\d+$/, '1');

function forward(daemon: Daemon, to: Destination, request: HttpRequest, requestId: number, from: Address): void {
  const { container, port, client } = to;
  const host = request.headers.host?.split(':')[0] ?? '';
  const http = { ...request, port, host, ...(client && { client }) };
  tell(daemon, { type: 'portForward', requestId, podSandboxId: rowOf(daemon, container.id).podSandboxId, http }, from);
}

type Heard = Omit<ConnectAnswer, 'type' | 'reply' | 'requestId'>;

/** A request of a container. */
export function carry(daemon: Daemon, connect: Connect): void {
  const { requestId } = connect;
  const { asks, execs } = daemon.state.runtime;
  const asker = asks.get(String(requestId))?.asker;
  const id = asker?.for === 'exec' ? execs.get(asker.key)?.containerId : asker?.key;
  const sender = containersOf(daemon).find((one) => one.id === id);
  const heard = sender && lookUpAndSend(daemon, sender, connect);
  if (heard) tell(daemon, { type: 'connectAnswer', reply: true, requestId, ...heard });
}

/** Undefined if a container will answer, or if the request is lost and the runtime's own timer ends it. */
function lookUpAndSend(daemon: Daemon, sender: LaptopContainer, connect: Connect): Heard | undefined {
  const { lookUp, http, source } = connect;
  const found = lookUp && resolve(daemon, sender, lookUp, source);
  if (found?.isLost && addressesOf(sender).length > 0) return undefined;
  if (found && !http) return { outcome: 'answered', lookUp: found };
  const address = connect.address ?? found?.records[0];
  return address === undefined ? { outcome: 'refused' } : sendTo(daemon, sender, address, connect);
}

function sendTo(daemon: Daemon, sender: LaptopContainer, address: string, connect: Connect): Heard | undefined {
  const { requestId, http, source, isLoopback } = connect;
  const own = addressesOf(sender);
  const isOwn = address === source || own.includes(address);
  const isLaptop = own.length > 0 && (address === HOST_ADDRESS || own.map(gatewayOf).includes(address));
  const isWorld = own.length > 0 && !isOwn && !PRIVATE.test(address);
  const peer = isOwn ? { container: sender, ...(!isLoopback && { client: source }) } : peerAt(daemon, sender, address);
  if (http === undefined)
    return peer || isLaptop || isWorld ? { outcome: 'answered', address, ping: { ms: PING_MS, hops: 0 } } : undefined;
  const { port, request } = http;
  const destination = isLaptop ? publishedAt(daemon, port, request) : peer && { ...peer, port };
  if (destination && isListening(daemon, destination, request)) {
    forward(daemon, destination, request, requestId, BRIDGE);
    return undefined;
  }
  if (isWorld && address === WORLD_ADDRESS && [80, 443].includes(port))
    return { outcome: 'answered', address, status: OF_WORLD.status, body: OF_WORLD.body, headers: OF_WORLD.headers };
  return peer || isLaptop || own.length === 0 ? { outcome: 'refused', address } : undefined;
}

const isListening = (daemon: Daemon, { container, port, client }: Destination, { transport }: HttpRequest): boolean =>
  listenerOf([rowOf(daemon, container.id)], port, daemon.env.now, client === undefined, transport) !== undefined;

/** The container at an address in one of the sender's networks, and the sender's address there. */
function peerAt(daemon: Daemon, sender: LaptopContainer, address: string): Omit<Destination, 'port'> | undefined {
  for (const [network, client] of Object.entries(sender.addresses)) {
    const container = containersOf(daemon).find(({ addresses }) => addressIn(addresses, network) === address);
    if (container && client) return { container, client };
  }
  return undefined;
}

/** Containers know each other's names only in a network that a user has created. */
function resolve(
  daemon: Daemon,
  sender: LaptopContainer,
  { server, name: asked, type }: NonNullable<Connect['lookUp']>,
  source: string,
): LookupReply {
  const name = asked.replace(/\.$/, '');
  const isDockers = server === source || server === LAPTOP_DNS;
  if (addressesOf(sender).length === 0 || (!isDockers && PRIVATE.test(server))) return { records: [], isLost: true };
  const networks = isDockers ? Object.keys(sender.addresses).filter((one) => one !== 'bridge') : [];
  const own = networks.flatMap((network) =>
    containersOf(daemon)
      .filter((one) =>
        namesOf(one, network).some((known) => [known, `${known}.${network}`].includes(name.toLowerCase())),
      )
      .map(({ addresses }) => addressIn(addresses, network))
      .filter(Boolean),
  );
  const records = own.length > 0 ? own : isDockers && name === HOST_NAME ? [HOST_ADDRESS] : outsideAddresses(name);
  return records ? { name, records: type === 'A' ? records : [], ttl: TTL_SECONDS } : { records: [] };
}

const namesOf = ({ id, name, spec }: LaptopContainer, network: string): string[] =>
  [name, id.slice(0, 12), spec.hostname ?? name, ...(network === spec.network ? spec.aliases : [])].map((one) =>
    one.toLowerCase(),
  );
