/** The `prune` of containers, volumes and networks. Source: docker/cli cli/command/{container,volume,network}/prune.go */
import { print } from '../../../os/shell/tools/io.ts';
import type { CommandLine } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import type { Run, TerminalWorld } from '../../laptop/program.ts';
import { confirm } from '../../node-tools/confirm.ts';
import { fail } from '../../node-tools/tool.ts';
import { isAnonymous } from '../daemon/volumes.ts';
import { humanSize } from '../format.ts';
import { addressIn, createdNetworks, laptopContainers } from '../laptop-containers.ts';
import { askDaemon } from './client.ts';
import { unusedVolumes } from './volumes.ts';

/** The result is the space that it has freed. */
type Pruning = (io: Io, line: CommandLine) => Run;

function* pruneContainers(io: Io): Run {
  const stopped = (yield* laptopContainers()).filter(({ state }) => state === 'created' || state === 'exited');
  let freed = 0;
  for (const { id } of stopped) freed += (yield* askDaemon('remove', { id })).bytes;
  report(
    io,
    'Containers',
    stopped.map(({ id }) => id),
  );
  return freed;
}

function* pruneVolumes(io: Io, { has }: CommandLine): Run {
  const names = (yield* unusedVolumes(io)).filter((name) => has('all') || isAnonymous(name));
  let freed = 0;
  for (const name of names) freed += (yield* askDaemon('removeVolume', { name })).bytes;
  report(io, 'Volumes', names);
  return freed;
}

function* pruneNetworks(io: Io): Run {
  const containers = yield* laptopContainers();
  const names = (yield* createdNetworks())
    .map(({ name }) => name)
    .filter((name) => !containers.some(({ addresses }) => addressIn(addresses, name)));
  for (const name of names) yield* askDaemon('removeNetwork', { name });
  report(io, 'Networks', names);
  return 0;
}

function report(io: Io, what: string, deleted: readonly string[]): void {
  if (deleted.length > 0) print(io, [`Deleted ${what}:`, ...deleted, '']);
}

const PRUNINGS: Readonly<Record<string, Pruning>> = {
  'container prune': pruneContainers,
  'volume prune': pruneVolumes,
  'network prune': pruneNetworks,
};

function warningOf({ command, has }: CommandLine): string {
  if (command === 'container prune') return 'all stopped containers';
  if (command === 'network prune') return 'all custom networks not used by at least one container';
  return `${has('all') ? 'all' : 'anonymous'} local volumes not used by at least one container`;
}

export function* prune(io: Io<TerminalWorld>, line: CommandLine): Run {
  const { command, has } = line;
  const question = `WARNING! This will remove ${warningOf(line)}.\nAre you sure you want to continue? [y/N] `;
  if (!has('force') && !(yield* confirm(io, question))) return fail(io, `${command} has been cancelled`);
  const freed = yield* (PRUNINGS[command] as Pruning)(io, line);
  return command === 'network prune' ? 0 : print(io, [`Total reclaimed space: ${humanSize(freed)}`]);
}
