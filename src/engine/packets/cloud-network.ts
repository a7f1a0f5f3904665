import { cidrContains } from '../../model/api/cidr.ts';
import type { BalancerTrouble, Obstacle, Packet } from '../../model/views/packet.ts';
import { CLOUD, CLOUD_HOST } from '../api/client/cloud-api.ts';
import { PUBLIC_PREFIX } from '../components/cloud/operations.ts';
import { type CloudState, healthOf, outageOf } from '../components/cloud/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { hash32, mix } from '../kernel/random.ts';
import { prefixOf } from '../os/network/routes.ts';

/** The cloud of a cluster that has one. */
export const cloudOf = (kernel: Kernel): CloudState | undefined => kernel.state<CloudState>(CLOUD);

/** Whether the world sends packets for that address to the cloud. */
export function isPublic(kernel: Kernel, address: string): boolean {
  const cloud = cloudOf(kernel);
  return (
    cloud !== undefined && (address.startsWith(PUBLIC_PREFIX) || cloud.instances.keysBy('address', address).size > 0)
  );
}

/** Where the cloud's network takes a packet that a machine has no route of its own for. */
export function cloudRouteTo(kernel: Kernel, address: string): string | undefined {
  const [route] = cloudOf(kernel)?.routes.by('prefix', prefixOf(address)) ?? [];
  if (route?.isReady) return route.machine;
  return isPublic(kernel, address) ? CLOUD_HOST : undefined;
}

/** What stops every packet for a public address, those of open connections too. */
export function outageAt(kernel: Kernel, address: string): Obstacle | undefined {
  const cloud = cloudOf(kernel);
  if (cloud?.instances.keysBy('address', address).size) return undefined;
  const [balancer] = cloud?.balancers.by('address', address) ?? [];
  if (cloud === undefined || balancer === undefined || balancer.phase === 'creating')
    return { because: 'nobody-there', machine: CLOUD_HOST, address };
  return outageOf(cloud, balancer) && stoppedBy(balancer.service, 'stopped');
}

/**
 * The first packet of a connection at the cloud's edge. A machine's public address becomes its private one; a load
 * balancer leaves the packet as it is, and gives it to one of its healthy machines by a hash of where it comes from.
 */
export function passCloud(kernel: Kernel, goes: Packet): { goes: Packet; to?: string; obstacle?: Obstacle } {
  const { protocol, source, sourcePort, destination, port } = goes;
  const cloud = cloudOf(kernel);
  const [instance] = cloud?.instances.by('address', destination) ?? [];
  if (instance !== undefined) return { goes: { ...goes, destination: instance.privateIP }, to: instance.name };
  const [balancer] = cloud?.balancers.by('address', destination) ?? [];
  const obstacle = outageAt(kernel, destination);
  if (obstacle !== undefined || cloud === undefined || balancer === undefined) return { goes, obstacle };
  const { service, spec } = balancer;
  if (!spec.ports.some((one) => one.port === port && one.protocol === protocol))
    return { goes, obstacle: stoppedBy(service, 'port') };
  if (spec.sourceRanges.length > 0 && !spec.sourceRanges.some((range) => cidrContains(range, source)))
    return { goes, obstacle: stoppedBy(service, 'source') };
  const healthy = spec.machines.filter((machine) => healthOf(cloud, balancer, machine) === 'healthy');
  const to = healthy[Math.floor(mix(hash32(source, port) + (spec.isSticky ? 0 : sourcePort)) * healthy.length)];
  return to === undefined ? { goes, obstacle: stoppedBy(service, 'no-node') } : { goes, to };
}

const stoppedBy = (service: string, why: BalancerTrouble): Obstacle => ({
  because: 'balancer',
  machine: CLOUD_HOST,
  service,
  why,
});
