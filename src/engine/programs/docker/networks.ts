/** `docker network ls`, `inspect`, `connect` and `disconnect`. Source: docker/cli cli/command/network at v29 */
import { part } from '../../kernel/parts.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { macOf } from '../../os/shell/network.ts';
import type { CommandLine } from '../../os/shell/tools/usage.ts';
import type { Io } from '../../os/shell/world.ts';
import { type Dict, Struct } from '../go-template/values.ts';
import type { Run } from '../laptop/program.ts';
import { containerNamed, DaemonError, isOwn } from './containers.ts';
import { allIn, type DockerHost, describeNodesNetwork, networkIdOf, networkOf } from './describe.ts';
import { listed } from './format.ts';
import { addressIn, type Network, predefinedNetworks } from './laptop-containers.ts';
import { connect, disconnect } from './lifecycle.ts';

const networksOf = (host: DockerHost): Network[] =>
  [...predefinedNetworks(), ...host.networks, { id: networkIdOf(host), name: networkOf(host), driver: 'bridge' }].sort(
    (a, b) => (a.name < b.name ? -1 : 1),
  );

/** By its name, or by the beginning of its id. */
export const findNetwork = (host: DockerHost, wanted: string): Network | undefined =>
  networksOf(host).find(({ name }) => name === wanted) ??
  networksOf(host).find(({ id }) => wanted !== '' && id.startsWith(wanted));

export function listNetworks(io: Io, { has, value }: CommandLine, host: DockerHost): number {
  const row = (ID: string, Name: string, Driver: string, Scope: string): Struct =>
    new Struct('*network.networkContext', { fields: { Driver, ID, Name, Scope } });
  const format = has('quiet') ? '{{.ID}}' : (value('format') ?? 'table');
  const rows = networksOf(host).map(({ id, name, driver }) =>
    row(has('no-trunc') ? id : id.slice(0, 12), name, driver, 'local'),
  );
  const table = 'table {{.ID}}\t{{.Name}}\t{{.Driver}}\t{{.Scope}}';
  io.out(listed(format === 'table' ? table : format, row('NETWORK ID', 'NAME', 'DRIVER', 'SCOPE'), rows));
  return 0;
}

export function describeNetwork(host: DockerHost, { id, name, driver, prefix }: Network): Dict {
  if (id === networkIdOf(host)) return describeNodesNetwork(host);
  const members = host.own.flatMap((one) => {
    const address = addressIn(one.addresses, name);
    return address ? [[one.id, { Name: one.name, MacAddress: macOf(address), IPv4Address: `${address}/16` }]] : [];
  });
  return {
    Name: name,
    Id: id,
    Scope: 'local',
    Driver: driver,
    IPAM: { Driver: 'default', Config: prefix ? [{ Subnet: `${prefix}.0.0/16`, Gateway: `${prefix}.0.1` }] : null },
    Containers: Object.fromEntries(members),
  };
}

export function* changeMembership(io: Io, { command, operands, has, value }: CommandLine, host: DockerHost): Run {
  const [wanted = '', container = ''] = operands;
  const one = containerNamed(allIn(host), container);
  const network = findNetwork(host, wanted)?.name;
  const joins = command === 'network connect';
  if (network === undefined) throw new DaemonError(`network ${wanted} not found`);
  if (isOwn(one) === (network === networkOf(host))) throw new NotModelled(`a container in the network ${network}`);
  if (!isOwn(one)) yield* joins ? connect(io, one, network, value('ip')) : disconnect(io, one, network);
  else if (has('ip')) throw new NotModelled(`the option --ip of docker ${command}`);
  else yield* part('docker-run').askDaemon(joins ? 'join' : 'leave', { id: one.id, network });
  return 0;
}
