import type { Hop, Way } from '../../../model/views/packet.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { serviceFragments } from '../../os/network/fragments.ts';
import { networkOf } from '../../packets/machine-network.ts';
import { isServing } from '../../packets/servers.ts';
import { trackKept } from '../../packets/tracking.ts';
import { machineOf } from '../../packets/way.ts';
import { isOn } from '../../packets/wires.ts';
import type { Client, Connection, Request, Users } from './state.ts';

/** Users take the connections of their pool in turn. */
export const nextSlot = ({ spec, total, retries = 0 }: Users): number =>
  (total.sent + retries - 1) % (spec.connections ?? 1);

const connectionIn = (users: Client, slot: number): Connection | null =>
  slot === 0 ? users.connection : (users.pool?.[slot - 1] ?? null);

function put(users: Client, slot: number, connection: Connection | null): void {
  if (slot === 0) users.connection = connection;
  else {
    users.pool ??= [];
    while (users.pool.length < slot) users.pool.push(null);
    users.pool[slot - 1] = connection;
  }
}

/** The connection in that place of the pool, unless it has ended or is too old. */
export function usableConnection(kernel: Kernel, users: Client, slot: number): Connection | null {
  const connection = connectionIn(users, slot);
  if (connection === null) return null;
  const { maxConnectionAgeMs: mostMs } = users.spec;
  const isOld = mostMs !== undefined && kernel.now - (connection.openedAt ?? 0) >= mostMs;
  if (!isOld && isTracked(kernel, connection)) {
    trackKept(kernel, connection.way, connection.packet, false);
    return connection;
  }
  put(users, slot, null);
  return null;
}

/** A server has accepted the connection of this request. */
export function keepConnection(kernel: Kernel, users: Client, request: Request, server: string): void {
  const { way, endpoint, packet, slot = 0 } = request;
  if (connectionIn(users, slot) !== null) return;
  trackKept(kernel, way, packet, true);
  const age = users.spec.maxConnectionAgeMs !== undefined && { openedAt: kernel.now };
  put(users, slot, { way, server, endpoint, packet, boots: bootsOn(kernel, way), ...age });
}

/** Whoever was cut off, or has waited in vain, begins anew; a UDP socket stays the same. */
export function closeConnection(users: Client, { server, packet, slot = 0 }: Request): void {
  if (connectionIn(users, slot)?.server === server && packet.protocol === 'tcp') put(users, slot, null);
}

/** How often the machines of a way have been started: one that boots has forgotten the connections that it tracked. */
const bootsOn = ({ machines }: Kernel, { hops }: Way): number =>
  hops.reduce((sum, { place }) => sum + (machines.get(place)?.boots ?? 0), 0);

/** Whether the next packet of a kept connection still goes the way of its first one. */
function isTracked(kernel: Kernel, { way, server, boots, packet }: Connection): boolean {
  if (bootsOn(kernel, way) !== boots) return false;
  if (packet.protocol === 'udp') return !way.hops.some((hop) => isFlushed(kernel, hop));
  const machine = machineOf(way);
  // A process that ends closes its connections; a machine without power tells nobody.
  return !isOn(kernel, machine) || isServing(kernel, machine, server);
}

/**
 * UDP has no end, so kube-proxy deletes the entries that lead to what is no serving endpoint any more, when it writes
 * the rules; not those of a Service that has none left. Source: pkg/proxy/conntrack/cleanup.go
 */
function isFlushed(kernel: Kernel, { place, came, goes }: Hop): boolean {
  const filter = came.destination === goes.destination ? null : networkOf(kernel, place).state?.packetFilter;
  if (!filter) return false;
  const serving = filter.services
    .by('address', came.destination)
    .flatMap(({ service, slices }) => serviceFragments(service, slices, filter.node))
    .filter(({ port }) => port.protocol === 'udp' && port.port === came.port)
    .flatMap(({ port }) => port.endpoints.filter((endpoint) => endpoint.serving));
  return serving.length > 0 && !serving.some(({ key }) => key === `${goes.destination}:${goes.port}`);
}
