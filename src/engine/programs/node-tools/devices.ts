import type { Sandbox } from '../../components/runtime/state.ts';
import { routeText } from '../../os/network/routes.ts';
import { macOf } from '../../os/shell/network.ts';
import type { Device } from '../../os/shell/world.ts';
import type { MachineNetwork } from '../../packets/machine-network.ts';

export const vethOf = ({ id }: Sandbox): string => `veth${id.slice(0, 8)}`;
const byNumbers = (text: string): string => text.replace(/\d+/g, (number) => number.padStart(3, '0'));
const podsOn = ({ runtime }: MachineNetwork): Sandbox[] =>
  runtime?.sandboxes.by('ready', 'yes').filter(({ ip }) => ip !== '') ?? [];

/** A node's own device, and its end of the wire to each pod. */
export const devicesOf = (machine: MachineNetwork): Device[] => [
  { name: 'eth0', address: `${machine.address}/16`, mac: macOf(machine.address) },
  ...podsOn(machine).map((pod) => ({
    name: vethOf(pod),
    address: `${machine.gateway}/32`,
    mac: `0a${pod.id.slice(8, 18).replace(/../g, ':$&')}`,
    peer: `cni-${pod.id.slice(0, 32).replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}`,
  })),
];

export function routesOf(machine: MachineNetwork): string[] {
  const { address, state } = machine;
  const network = address.split('.').slice(0, 2).join('.');
  const routes = [
    ...[...(state?.routes.values() ?? [])].map(routeText),
    ...podsOn(machine).map((pod) => `${pod.ip} dev ${vethOf(pod)} scope host`),
    `${network}.0.0/16 dev eth0 proto kernel scope link src ${address}`,
  ].sort((a, b) => (byNumbers(a) < byNumbers(b) ? -1 : 1));
  return [`default via ${network}.0.1 dev eth0`, ...routes];
}
