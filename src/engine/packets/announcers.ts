import type { SpeakerState } from '../components/metallb/speaker.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { networkOf } from './machine-network.ts';

/**
 * The node that answers ARP requests for a load balancer's address: one with a speaker of MetalLB, or with the proxy of
 * a Gateway that has its address from Orrery's own controller. Another node takes over at once when that one fails.
 */
export function announcerOf(kernel: Kernel, address: string): string | undefined {
  const speakerOn = (node: string): SpeakerState | undefined => kernel.state(`metallb-speaker@${node}`);
  const hasProxy = (node: string): boolean =>
    networkOf(kernel, node)
      .runtime?.sandboxes.by('ready', 'yes')
      .some(({ proxy }) => proxy?.address === address) ?? false;
  return [...kernel.machines.values()].find(
    ({ name, powered }) =>
      powered && (speakerOn(name)?.candidates.get(address)?.find(speakerOn) === name || hasProxy(name)),
  )?.name;
}
