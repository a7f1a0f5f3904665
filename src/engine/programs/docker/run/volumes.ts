/** `docker volume`. Source: docker/cli cli/command/volume at v29 */
import { toRFC3339 } from '../../../api/time.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { print } from '../../../os/shell/tools/io.ts';
import type { CommandLine } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import { type Dict, Struct } from '../../go-template/values.ts';
import type { Run } from '../../laptop/program.ts';
import { DaemonError, forEach } from '../containers.ts';
import { dataOf, isAnonymous, VOLUMES } from '../daemon/volumes.ts';
import { listed, printInspected } from '../format.ts';
import { laptopContainers } from '../laptop-containers.ts';
import { askDaemon } from './client.ts';
import { checkVolumeName } from './mount-options.ts';

export const volumeNames = (io: Io): readonly string[] => io.world.list(VOLUMES) ?? [];

/** Those that no container has, whether it runs or not. */
export function* unusedVolumes(io: Io): Run<string[]> {
  const mounts = (yield* laptopContainers()).flatMap((one) => one.mounts);
  return volumeNames(io).filter((name) => !mounts.some(({ type, source }) => type === 'volume' && source === name));
}

export function* createVolume(io: Io, { operands, value }: CommandLine): Run {
  const wanted = operands[0] ?? value('name') ?? '';
  if (wanted !== '') checkVolumeName(wanted);
  const { name } = yield* askDaemon('createVolume', { name: wanted });
  return print(io, [name]);
}

export const removeVolumes = (io: Io, { operands, has }: CommandLine): Run =>
  forEach(io, operands, function* (name) {
    if (volumeNames(io).includes(name)) yield* askDaemon('removeVolume', { name });
    else if (!has('force')) throw new DaemonError(`get ${name}: no such volume`);
    return print(io, [name]);
  });

export function* listVolumes(io: Io, { has, value, values }: CommandLine): Run {
  const unused = yield* unusedVolumes(io);
  const tests = values('filter').map((filter) => {
    const [key, wanted = ''] = filter.split(/=(.*)/s);
    if (key === 'name') return (name: string): boolean => name.includes(wanted);
    if (key === 'dangling') return (name: string): boolean => unused.includes(name) === /^(true|1)$/.test(wanted);
    throw new NotModelled(`the filter ${key} of docker volume ls`);
  });
  const row = (Driver: string, Name: string, Mountpoint: string, Scope: string): Struct =>
    new Struct('*formatter.volumeContext', { fields: { Driver, Mountpoint, Name, Scope } });
  const rows = volumeNames(io)
    .filter((name) => tests.every((passes) => passes(name)))
    .map((name) => row('local', name, dataOf(name), 'local'));
  const format = has('quiet') ? '{{.Name}}' : (value('format') ?? 'table');
  const titles = row('DRIVER', 'VOLUME NAME', 'MOUNTPOINT', 'SCOPE');
  io.out(listed(format === 'table' ? 'table {{.Driver}}\t{{.Name}}' : format, titles, rows));
  return 0;
}

export function describeVolume(io: Io, name: string): Dict | undefined {
  if (!volumeNames(io).includes(name)) return undefined;
  return {
    CreatedAt: toRFC3339(io.world.stat(`${VOLUMES}/${name}`).at),
    Driver: 'local',
    Labels: isAnonymous(name) ? { 'com.docker.volume.anonymous': '' } : null,
    Mountpoint: dataOf(name),
    Name: name,
    Options: null,
    Scope: 'local',
  };
}

export function inspectVolumes(io: Io, { operands, value }: CommandLine): number {
  const found = operands.map((name) => describeVolume(io, name));
  printInspected(io, found, value('format'));
  for (const [i, name] of operands.entries())
    if (!found[i]) io.err(`Error response from daemon: get ${name}: no such volume`);
  return Number(found.includes(undefined));
}
