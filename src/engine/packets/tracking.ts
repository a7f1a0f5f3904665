/** What connections leave in the connection tables of the machines on their way. */

import type { Packet, Way } from '../../model/views/packet.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { addEntries, isTableFull, keepEntry, type Timeout, timeoutOf } from '../os/network/conntrack.ts';
import { type MachineNetwork, networkOf } from './machine-network.ts';
import { resumeProbesOn } from './steady-probes.ts';

/** A TCP connection is taken to be closed at once. One that nobody has answered waits for its handshake. */
function timeoutFor({ protocol }: Packet, isAnswered: boolean): Timeout {
  if (protocol === 'udp') return 'udp_timeout';
  if (protocol === 'icmp') return 'icmp_timeout';
  return isAnswered ? 'tcp_timeout_time_wait' : 'tcp_timeout_syn_sent';
}

/** Counts connections that have passed a machine's filter. */
export function track(kernel: Kernel, machine: MachineNetwork, packet: Packet, isAnswered: boolean, count = 1): void {
  const node = machine.tracker;
  if (!node?.connectionTable) return;
  addEntries(node.connectionTable, count, timeoutOf(node, timeoutFor(packet, isAnswered)), kernel.now);
  // A probe needs an entry too, so none may be skipped now.
  if (isTableFull(node, kernel.now)) resumeProbesOn(kernel, machine.name);
}

const machinesOn = (kernel: Kernel, { hops }: Way): MachineNetwork[] =>
  hops.flatMap(({ place }) => (kernel.machines.has(place) ? networkOf(kernel, place) : []));

/** Tracks `count` further connections along the same path. */
export function trackAlong(kernel: Kernel, way: Way, packet: Packet, count: number): void {
  for (const machine of machinesOn(kernel, way)) track(kernel, machine, packet, true, count);
}

/** A kept connection was opened or used. */
export function trackKept(kernel: Kernel, way: Way, packet: Packet, isNew: boolean): void {
  const flow = `${packet.source}:${packet.sourcePort}`;
  for (const { tracker: node } of machinesOn(kernel, way))
    if (node?.connectionTable)
      keepEntry(node.connectionTable, flow, isNew, timeoutOf(node, timeoutFor(packet, true)), kernel.now);
}
