/** `docker exec` and `logs` for a node, which they reach without its network, and `docker cp`. */
import { toRFC3339 } from '../../api/time.ts';
import { part } from '../../kernel/parts.ts';
import { NotModelled, warn } from '../../os/shell/assumptions.ts';
import { sizeOf } from '../../os/shell/bulk.ts';
import { Failure } from '../../os/shell/failure.ts';
import { absolute } from '../../os/shell/paths.ts';
import { quoted } from '../../os/shell/state.ts';
import { baseName, print } from '../../os/shell/tools/io.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import type { Io } from '../../os/shell/world.ts';
import { askMachine, bypassesNetwork, type Run, remember } from '../laptop/program.ts';
import { isLogin, runOnMachine } from '../laptop/programs/ssh.ts';
import { type Copied, type CopyRequest, transfer } from '../node-tools/copied-files.ts';
import { type AnyContainer, containerNamed, DaemonError, isOwn, type NodeContainer } from './containers.ts';
import { isConnected } from './describe.ts';
import { humanSize } from './format.ts';

/** `all` are the containers. Its first operand names one of them, and the others are the command. */
export function* exec(io: Io, { operands, has, value, values }: Options, all: readonly NodeContainer[]): Run {
  const [wanted = '', ...words] = operands;
  const one = containerNamed(all, wanted);
  if (one.state === 'exited') throw new DaemonError(`container ${one.id} is not running`);
  if (one.state === 'paused') throw new DaemonError(`Container ${wanted} is paused, unpause the container before exec`);
  if (!/^(root|0)(:(root|0))?$/.test(value('user') ?? 'root'))
    throw new NotModelled('a user other than root on a node');
  yield* enter(io, one);
  const command = words.length > 1 ? quoted(words) : words.join();
  const input = has('interactive') && io.isPiped ? io.input() : undefined;
  if (isLogin(command) && input === undefined) {
    if (has('env', 'workdir')) warn(io, '--env or --workdir for an interactive shell', 'it has no effect');
    return yield* runOnMachine(io, one.name, '', undefined);
  }
  const variables = values('env').map((entry) => (entry.includes('=') ? entry : `${entry}=${io.get(entry) ?? ''}`));
  const steps = [
    `${quoted(['cd', value('workdir') ?? '/'])} || exit 127`,
    ...variables.map((entry) => quoted(['export', entry])),
    isLogin(command) ? input : command,
  ];
  return yield* runOnMachine(io, one.name, steps.join('\n'), isLogin(command) ? undefined : input);
}

/** From now on, the tools of a node that has no network are run without one. */
function* enter(io: Io, one: NodeContainer): Run<void> {
  const isCutOff = !isConnected(one) || one.state === 'paused';
  yield* remember(bypassesNetwork(one.name), isCutOff);
  if (isCutOff || (yield* askMachine(io.world.wallNow, { kind: 'find', name: one.name }, one.name))) return;
  yield* remember(bypassesNetwork(one.name), true);
}

interface Place {
  readonly container?: AnyContainer;
  readonly path: string;
}

export function* copy(io: Io, { operands, has }: Options, all: readonly AnyContainer[]): Run {
  if (operands.includes('-')) throw new NotModelled('an archive on the standard input or output of docker cp');
  const [source, target] = operands.map((operand): Place => {
    const [, name, path = ''] = /^([^/.:][^/:]*):(.*)/.exec(operand) ?? [];
    return name ? { container: containerNamed(all, name), path: absolute('/', path) } : { path: io.path(operand) };
  }) as [Place, Place];
  const container = source.container ?? target.container;
  if (source.container && target.container) throw new Failure('copying between containers is not supported');
  if (container === undefined) throw new Failure('must specify at least one container source');
  if (!isOwn(container)) {
    if (container.state === 'exited') throw new NotModelled('reading or writing the files of a stopped node');
    yield* enter(io, container);
  }
  const files = yield* at(io, source);
  // A source that ends in `/.` stands for what is in the directory.
  const name = operands[0]?.endsWith('/.') ? '.' : baseName(source.path);
  yield* at(io, target, { name, files });
  const bytes = Object.values(files).reduce((sum, text) => sum + sizeOf(text), 0);
  const where = target.container ? `${container.name}:${target.path}` : target.path;
  if (!has('quiet') && !io.isCaptured) io.err(`Successfully copied ${humanSize(bytes, 3)} to ${where}`);
  return 0;
}

function* at(io: Io, { container, path }: Place, put?: CopyRequest['put']): Run<Copied> {
  const asked = { path, ...(put && { put }) };
  const result = container ? yield* transferIn(io, container, asked) : transfer(io.world, asked);
  if (typeof result === 'object') return result;
  throw container
    ? new DaemonError(`Could not find the file ${path} in container ${container.name}`)
    : new Failure(`lstat ${path}: no such file or directory`);
}

function* transferIn(io: Io, container: AnyContainer, asked: CopyRequest): Run<Copied | string | undefined> {
  if (isOwn(container)) return (yield* part('docker-run').askDaemon('copy', { id: container.id, ...asked })).files;
  return yield* askMachine(io.world.wallNow, { kind: 'scp', ...asked }, container.name);
}

const BOOT_LINES = ['INFO: starting init', 'Welcome to Debian GNU/Linux 12 (bookworm)!'];

/** A node's log has only its boot. What its services say is in its journal. */
export function logs(io: Io, { has, value }: Options, { name, role, startedAt, createdAt }: NodeContainer): number {
  if (role === 'outside') throw new NotModelled("the log of kind's load balancer");
  const tail = value('tail') ?? 'all';
  if (!/^(all|\d+)$/.test(tail)) throw new Failure(`invalid argument "${tail}" for "-n, --tail" flag`, 125);
  warn(io, "most of a node's boot log", `docker exec ${name} journalctl -u kubelet shows what the kubelet says`);
  const lines = BOOT_LINES.slice(tail === 'all' ? 0 : Math.max(0, BOOT_LINES.length - Number(tail)));
  return print(
    io,
    lines.map((line) => (has('timestamps') ? `${toRFC3339(startedAt ?? createdAt)} ${line}` : line)),
  );
}
