import { placeOnNode } from '../../../os/node/node-files.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { isTool } from '../../../os/shell/builtins.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { fileSystem } from '../../../os/shell/file-system.ts';
import { runShell, type ShellResult } from '../../../os/shell/run.ts';
import { type ShellState, startShell } from '../../../os/shell/state.ts';
import { APART, ERROR_MARK } from '../../../os/shell/streams.ts';
import { baseName } from '../../../os/shell/tools/io.ts';
import { readOptions } from '../../../os/shell/tools/options.ts';
import type { Answer, Io, Program, Run, ShellWorld } from '../../../os/shell/world.ts';
import type { Container, ContainerdState } from '../state.ts';
import { resolved } from '../volumes.ts';

/** A script that runs on the node's files, between two of its waits. */
export interface OnNode {
  readonly shell: ShellState;
  readonly isReadOnly: boolean;
  readonly answer?: Answer;
}

type World = ShellWorld & { runOnNode(script: OnNode): ShellResult | undefined };

/** Runs a script of the container with the node's files in the place of its own, until it waits or ends. */
export function runOnNode(
  state: ContainerdState,
  world: ShellWorld,
  { shell, isReadOnly, answer }: OnNode,
): ShellResult {
  const { user, wallNow: now } = world;
  const place = (path: string) => ({ ...placeOnNode(state, path, now), isReadOnly });
  const files = fileSystem({ disk: state.files, user, now, place, isRestricted: user.uid !== 0 });
  const find = ([name = '']: readonly string[]): Program | undefined =>
    isTool(name)
      ? undefined
      : () => {
          throw new NotModelled(`running the node's ${name} from a container`);
        };
  return runShell(shell, { ...world, ...files, find, has: isTool, isBusybox: false, isUnknownImage: false }, answer);
}

/** `chroot` into a mount of the node's root, and `nsenter` into the mount namespace of its first process. */
export const enterNode = (state: ContainerdState, container: Container): Program<World> =>
  function* (argv, io): Run {
    const script = (io.carried as OnNode | undefined) ?? start(state, container, argv, io);
    const { state: shell, wait, lines } = io.world.runOnNode(script) as ShellResult;
    const text = lines.map((line) => `${line}\n`).join('') + shell.partial;
    const written = wait.for === 'exit' && wait.lacksLineEnd ? text.slice(0, -1) : text;
    for (const line of written.split(/(?<=\n)/)) {
      const [out = '', ...errors] = line.split(ERROR_MARK);
      io.out(out);
      io.errText(errors.join(''));
    }
    if (wait.for === 'exit') return wait.code;
    const reply = yield wait.for === 'line' ? { prompt: '# ', ...wait } : wait;
    const answer = { for: wait.for, ...(reply !== undefined && { reply }) };
    return { again: { ...script, shell: { ...shell, partial: '' }, answer } };
  };

function start(state: ContainerdState, container: Container, argv: readonly string[], io: Io): OnNode {
  const { command, isReadOnly } = (baseName(argv[0] ?? '') === 'chroot' ? chroot : nsenter)(state, container, argv, io);
  const env = Object.fromEntries(io.env().map((entry) => entry.split(/=(.*)/s, 2)));
  const shell = startShell(command.length > 0 ? command : ['sh'], env);
  return { shell: { ...shell, outs: [APART], inputs: io.isPiped ? [io.input()] : [] }, isReadOnly };
}

type Entrance = (
  state: ContainerdState,
  container: Container,
  argv: readonly string[],
  io: Io,
) => { command: readonly string[]; isReadOnly: boolean };

const chroot: Entrance = (_state, { config }, [, root = '', ...command], io) => {
  if (root === '') throw new Failure('missing operand', 125);
  const mount = config.mounts.find((one) => one.hostPath === '/' && resolved(one.containerPath) === io.path(root));
  if (mount === undefined) throw new NotModelled(`chroot into ${root}, which is not the node's root,`);
  if (!io.world.can?.('SYS_CHROOT'))
    throw new Failure(`can't change root directory to '${root}': Operation not permitted`, 125);
  return { command, isReadOnly: mount.readonly };
};

const nsenter: Entrance = (state, { config, podSandboxId }, argv, io) => {
  const { operands, has, value } = readOptions(argv, 't target', true);
  const hasNodesProcesses = state.sandboxes.get(podSandboxId)?.config.hostPID === true;
  const files = config.mounts.flatMap(({ hostPath, containerPath }) =>
    /^\/(proc)?$/.test(hostPath) ? `${resolved(containerPath)}${hostPath === '/' ? '/proc' : ''}/1/ns/mnt` : [],
  );
  const file = value('mount') || `/proc/${value('t', 'target')}/ns/mnt`;
  if (!has('m', 'mount', 'a', 'all') || ![...files, ...(hasNodesProcesses ? ['/proc/1/ns/mnt'] : [])].includes(file))
    throw new NotModelled("nsenter into any namespace but that of the node's mounts");
  if (!io.world.can?.('SYS_ADMIN')) throw new Failure(`cannot open ${file}: Permission denied`);
  return { command: operands[0] === '--' ? operands.slice(1) : operands, isReadOnly: false };
};
