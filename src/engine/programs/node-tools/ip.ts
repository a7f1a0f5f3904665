import { routeText } from '../../components/network/routes.ts';
import type { Sandbox } from '../../components/runtime/state.ts';
import { type MachineNetwork, networkOf } from '../../traffic/packets/machine-network.ts';
import { failure, lines, only, type Tool } from './tool.ts';

const vethOf = ({ id }: Sandbox): string => `veth${id.slice(0, 8)}`;
const netnsOf = ({ id }: Sandbox): string =>
  `cni-${id.slice(0, 32).replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}`;
const byNumbers = (text: string): string => text.replace(/\d+/g, (number) => number.padStart(3, '0'));

/** Shows a node's routes, its devices with their addresses, and the network namespaces of its pods. */
export const ip: Tool = ({ kernel, config }, [, ...args]) => {
  const [what = '?', ...rest] = args.filter((arg) => !arg.startsWith('-'));
  const [wanted = '', ...more] = rest.filter((word) => !['show', 'list', 'ls', 's', 'dev', 'type'].includes(word));
  const object = ['route', 'address', 'link', 'netns'].find((name) => name.startsWith(what));
  if (object === undefined || more.length > 0) return only('ip', 'route, address, link and netns, to look at');
  const machine = networkOf(kernel, config.name);
  const pods = machine.runtime?.sandboxes.by('ready', 'yes').filter((one) => one.ip !== '') ?? [];
  if (object === 'route') return lines(routesOf(machine, pods).filter((route) => route.includes(wanted)));
  if (object === 'netns') return lines(pods.map((pod, i) => `${netnsOf(pod)} (id: ${i + 1})`));
  const mac = machine.address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'));
  const devices = [
    ['lo', '127.0.0.1/8', 'loopback 00:00:00:00:00:00'],
    ['eth0', `${machine.address}/16`, `ether 02:42:${mac.join(':')}`],
    ...pods.map((pod) => [
      vethOf(pod),
      `${machine.gateway}/32`,
      `ether 0a${pod.id.slice(8, 18).replace(/../g, ':$&')} link-netns ${netnsOf(pod)}`,
    ]),
  ];
  const shown = devices.flatMap(([name = '', address, link], i) => {
    if (!name.startsWith(wanted)) return [];
    const [flags, mtu, state] = i === 0 ? ['LOOPBACK', 65_536, 'UNKNOWN'] : ['BROADCAST,MULTICAST', 1500, 'UP'];
    if (args.some((arg) => arg.startsWith('-br'))) return [`${name.padEnd(17)}${state.padEnd(15)}${address}`];
    const inet = object === 'address' ? [`    inet ${address} scope ${i === 0 ? 'host' : 'global'} ${name}`] : [];
    return [
      `${i + 1}: ${name}: <${flags},UP,LOWER_UP> mtu ${mtu} qdisc noqueue state ${state}`,
      `    link/${link}`,
      ...inet,
    ];
  });
  return shown.length > 0 || rest.includes('type') ? lines(shown) : failure(`Device "${wanted}" does not exist.`);
};

function routesOf({ address, state }: MachineNetwork, pods: readonly Sandbox[]): string[] {
  const network = address.split('.').slice(0, 2).join('.');
  const routes = [
    ...[...(state?.routes.values() ?? [])].map(routeText),
    ...pods.map((pod) => `${pod.ip} dev ${vethOf(pod)} scope host`),
    `${network}.0.0/16 dev eth0 proto kernel scope link src ${address}`,
  ].sort((a, b) => (byNumbers(a) < byNumbers(b) ? -1 : 1));
  return [`default via ${network}.0.1 dev eth0`, ...routes].map((route) => `${route} `);
}
