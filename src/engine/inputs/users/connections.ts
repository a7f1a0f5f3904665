import type { Hop, Way } from '../../../model/packet.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { serviceFragments } from '../../os/network/fragments.ts';
import { networkOf } from '../../packets/machine-network.ts';
import { isServing } from '../../packets/servers.ts';
import { machineOf } from '../../packets/way.ts';
import { isOn } from '../../packets/wires.ts';
import type { Connection } from './state.ts';

/** How often the machines of a way have been started: one that boots has forgotten the connections that it tracked. */
export const bootsOn = ({ machines }: Kernel, { hops }: Way): number =>
  hops.reduce((sum, { place }) => sum + (machines.get(place)?.boots ?? 0), 0);

/** Whether the next packet of a kept connection still goes the way of its first one. */
export function isTracked(kernel: Kernel, { way, server, boots, packet }: Connection): boolean {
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
