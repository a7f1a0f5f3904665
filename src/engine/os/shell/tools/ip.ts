import { NotModelled } from '../assumptions.ts';
import { Failure } from '../failure.ts';
import type { Device, Io } from '../world.ts';
import { print } from './io.ts';

const LOOPBACK: Device = { name: 'lo', address: '127.0.0.1/8', mac: '00:00:00:00:00:00' };

function devicesOf({ world }: Io): readonly Device[] {
  if (!world.devices) throw new NotModelled('the network configuration of this computer');
  return [LOOPBACK, ...world.devices()];
}

/** The last address of a network, whose prefix is whole bytes here. */
function broadcastOf(address: string): string {
  const [host = '', length] = address.split('/');
  return host
    .split('.')
    .map((part, n) => (n < Number(length) / 8 ? part : '255'))
    .join('.');
}

/** Shows the routes, the devices with their addresses, and the network namespaces. */
export function ip([, ...args]: readonly string[], io: Io): number {
  const [what = '?', ...rest] = args.filter((arg) => !arg.startsWith('-'));
  const [wanted = '', ...more] = rest.filter((word) => !['show', 'list', 'ls', 's', 'dev', 'type'].includes(word));
  const object = ['route', 'address', 'link', 'netns'].find((name) => name.startsWith(what));
  const isOther = args.some((arg) => /^-(?!(4|br(ief)?|c(olor)?(=\w+)?)$)/.test(arg));
  if (/^(add|del|delete|set|change|replace|flush)$/.test(wanted) && io.world.can?.('NET_ADMIN') === false)
    throw new Failure('RTNETLINK answers: Operation not permitted', 2);
  const isListing = object === 'route' ? /^(default$|\d|lo$|eth|veth|$)/.test(wanted) : object !== 'netns' || !wanted;
  if (object === undefined || more.length > 0 || isOther || !isListing) throw new NotModelled(`ip ${args.join(' ')}`);
  const devices = devicesOf(io);
  if (object === 'route')
    return print(
      io,
      (io.world.routes?.() ?? []).filter((route) => route.includes(wanted)).map((route) => `${route} `),
    );
  if (object === 'netns')
    return print(
      io,
      devices.flatMap(({ peer }) => peer ?? []).map((peer, i) => `${peer} (id: ${i + 1})`),
    );
  const shown = devices.flatMap((device, i) => {
    const { name, address, mac } = device;
    if (!name.startsWith(wanted)) return [];
    if (args.some((arg) => arg.startsWith('-br')))
      return [`${name.padEnd(17)}${(i === 0 ? 'UNKNOWN' : 'UP').padEnd(15)}${object === 'link' ? mac : address}`];
    return described(device, i, object === 'address', io.world.isBusybox === true);
  });
  if (shown.length > 0 || rest.includes('type')) return print(io, shown);
  io.err(`Device "${wanted}" does not exist.`);
  return 1;
}

function described(
  { name, address, mac, peer }: Device,
  index: number,
  withAddress: boolean,
  isBusybox: boolean,
): string[] {
  const isLoopback = index === 0;
  const [flags, mtu, state] = isLoopback ? ['LOOPBACK', 65_536, 'UNKNOWN'] : ['BROADCAST,MULTICAST', 1500, 'UP'];
  const status = isBusybox ? '' : ` state ${state} ${withAddress ? '' : 'mode DEFAULT '}group default`;
  const broadcast = isLoopback || address.endsWith('/32') ? '' : ` brd ${broadcastOf(address)}`;
  const link = [
    `${index + 1}: ${name}: <${flags},UP,LOWER_UP> mtu ${mtu} qdisc noqueue${status}`,
    `    link/${isLoopback ? `loopback ${mac} brd ${mac}` : `ether ${mac} brd ff:ff:ff:ff:ff:ff`}${peer ? ` link-netns ${peer}` : ''}`,
  ];
  const inet = `    inet ${address}${broadcast} scope ${isLoopback ? 'host' : 'global'} ${name}`;
  return withAddress ? [...link, inet, '       valid_lft forever preferred_lft forever'] : link;
}

export function ifconfig([, wanted = '', ...more]: readonly string[], io: Io): number {
  if (/^-(?!a$)/.test(wanted)) throw new NotModelled(`the option ${wanted} of ifconfig`);
  if (more.length > 0) throw new NotModelled('changing a network device');
  const shown = devicesOf(io).filter(({ name }) => /^(-a)?$/.test(wanted) || name === wanted);
  const blocks = shown.toReversed().flatMap(({ name, address, mac }) => {
    const mask = broadcastOf(`0.0.0.0/${address.split('/')[1]}`).replace(/\d+/g, (part) => String(255 - Number(part)));
    const kind = name === 'lo' ? 'Local Loopback' : `Ethernet  HWaddr ${mac.toUpperCase()}`;
    return [`${name.padEnd(10)}Link encap:${kind}`, `          inet addr:${address.split('/')[0]}  Mask:${mask}`, ''];
  });
  return print(io, blocks) || (shown.length > 0 ? 0 : 1);
}
