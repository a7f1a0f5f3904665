/** Docker's bridges, and the addresses and names of containers in them. Source: moby/moby daemon/network.go and libnetwork */
import { newId } from '../../../components/runtime/ids.ts';
import { layerOf } from '../../../components/runtime/node-files.ts';
import type { Sandbox } from '../../../components/runtime/state.ts';
import { LOCAL_HOSTS } from '../../../components/runtime/system-files.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { putFile } from '../../../os/shell/disk.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { addressIn, NETWORKS, type Network, predefinedNetworks } from '../laptop-containers.ts';
import { containerOf, containersOf, type Daemon, type Handler, rowOf, update } from './state.ts';

/** 172.18.0.0/16 is kind's. */
const PREFIXES = Array.from({ length: 13 }, (_, i) => `172.${19 + i}`);
/** Docker's own name server, which only the containers of a user's network have. */
export const EMBEDDED_DNS = '127.0.0.11';
/** The laptop's name server, as Docker Desktop passes it on. */
export const LAPTOP_DNS = '192.168.65.7';

const createdNetworks = ({ laptop }: Daemon): readonly Network[] =>
  (laptop.notes.get(NETWORKS)?.value ?? []) as readonly Network[];

export const networksOf = (daemon: Daemon): Network[] => [...predefinedNetworks(), ...createdNetworks(daemon)];

const isPredefined = (name: string): boolean => /^(bridge|host|none|default)$/.test(name);

function networkNamed(daemon: Daemon, name: string, prefix = ''): Network {
  const found = networksOf(daemon).find((one) => one.name === name);
  if (found === undefined) throw new Failure(`${prefix}network ${name} not found`);
  return found;
}

export const createNetwork: Handler<'createNetwork'> = (daemon, { name }) => {
  const all = createdNetworks(daemon);
  if (isPredefined(name)) throw new Failure(`operation is not permitted on predefined ${name} network`);
  if (all.some((one) => one.name === name)) throw new Failure(`network with name ${name} already exists`);
  const prefix = PREFIXES.find((free) => all.every((one) => one.prefix !== free));
  if (prefix === undefined) throw new NotModelled(`a laptop with more than ${PREFIXES.length} networks`);
  const id = newId(daemon.env);
  daemon.laptop.notes.set(NETWORKS, { value: [...all, { id, name, driver: 'bridge', prefix }] });
  return { id };
};

export const removeNetwork: Handler<'removeNetwork'> = (daemon, { name }) => {
  const network = networkNamed(daemon, name);
  if (isPredefined(name)) throw new Failure(`${name} is a pre-defined network and cannot be removed`);
  const members = containersOf(daemon).filter(({ addresses }) => addressIn(addresses, name));
  const endpoints = members.map((one) => `name:"${one.name}" id:"${one.id.slice(0, 12)}"`).join(', ');
  if (endpoints) throw new Failure(`error while removing network: network ${name} has active endpoints (${endpoints})`);
  daemon.laptop.notes.set(NETWORKS, { value: createdNetworks(daemon).filter((one) => one !== network) });
  return {};
};

export const join: Handler<'join'> = (daemon, { id, network }) => {
  const { name, addresses, state } = containerOf(daemon, id);
  if (networkNamed(daemon, network).prefix === undefined || Object.hasOwn(addresses, 'none'))
    throw new Failure(
      'container cannot be connected to multiple networks with one of the networks in private (none) mode',
    );
  if (Object.hasOwn(addresses, network))
    throw new Failure(`endpoint with name ${name} already exists in network ${network}`);
  update(daemon, id, { addresses: { ...addresses, [network]: '' } });
  if (state === 'running') plugIn(daemon, id);
  return {};
};

export const leave: Handler<'leave'> = (daemon, { id, network }) => {
  const { addresses, state } = containerOf(daemon, id);
  if (!Object.hasOwn(addresses, network)) throw new Failure(`container ${id} is not connected to network ${network}`);
  update(daemon, id, { addresses: Object.fromEntries(Object.entries(addresses).filter(([name]) => name !== network)) });
  if (state === 'running') plugIn(daemon, id);
  return {};
};

/** Gives a container an address in each of its networks, and the files that go with them. */
export function plugIn(daemon: Daemon, id: string): void {
  const { spec, addresses: before } = containerOf(daemon, id);
  const pairs = Object.entries(before).map(([name, address]): [string, string] => {
    const { prefix } = networkNamed(daemon, name, 'failed to set up container networking: ');
    return [name, address || (prefix === undefined ? '' : freeAddress(daemon, name, prefix))];
  });
  update(daemon, id, { addresses: Object.fromEntries(pairs) });
  const own = pairs.map(([, address]) => address).filter(Boolean);
  const hostname = spec.hostname ?? id.slice(0, 12);
  const dns = pairs.some(([name]) => !isPredefined(name))
    ? { servers: [EMBEDDED_DNS], searches: [], options: ['ndots:0'] }
    : { servers: [LAPTOP_DNS], searches: [], options: [] };
  const { sandboxes, files } = daemon.state.runtime;
  const sandbox = sandboxes.get(rowOf(daemon, id).podSandboxId) as Sandbox;
  sandboxes.set(sandbox.id, { ...sandbox, ip: own[0] ?? '127.0.0.1', config: { ...sandbox.config, hostname, dns } });
  const lines = [...spec.hosts, ...own.map((address) => `${address}\t${hostname}`)];
  putFile(files, `${layerOf(id)}/etc/hosts`, { text: LOCAL_HOSTS + lines.map((line) => `${line}\n`).join('') });
}

function freeAddress(daemon: Daemon, network: string, prefix: string): string {
  const taken = new Set(containersOf(daemon).map(({ addresses }) => addressIn(addresses, network)));
  let last = 2;
  while (taken.has(`${prefix}.0.${last}`)) last++;
  return `${prefix}.0.${last}`;
}

export function unplug(daemon: Daemon, id: string): void {
  const names = Object.keys(containerOf(daemon, id).addresses);
  update(daemon, id, { addresses: Object.fromEntries(names.map((name) => [name, ''])) });
}
