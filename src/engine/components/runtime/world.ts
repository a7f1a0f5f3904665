import type { Env } from '../../kernel/types.ts';
import { assumeOutput, warn } from '../../programs/shell/assumptions.ts';
import { isTool } from '../../programs/shell/builtins.ts';
import { Failure } from '../../programs/shell/failure.ts';
import { quoted } from '../../programs/shell/state.ts';
import { baseName, linesOf, print } from '../../programs/shell/tools/io.ts';
import type { Assumption, Io, Outcome, ShellWorld } from '../../programs/shell/world.ts';
import { filesOf, userOf } from './files.ts';
import { isNamesake } from './image-content.ts';
import { appendLog, filledIn } from './logs.ts';
import { processTable } from './process-table.ts';
import { listenerOf, neighboursOf } from './processes.ts';
import { afterEntrypoint, hasProgram, INSTALLED_MARK, launchOf, softwareOf, TASK_MS } from './programs.ts';
import { isClient, runClient } from './software/clients.ts';
import { inspect } from './software/inspect.ts';
import { type Launch, option } from './software/program.ts';
import type { Container, ContainerdState, Running } from './state.ts';

/** A signal that a script has sent to a process. */
export interface Signal {
  readonly containerId: string;
  readonly pid: number;
  readonly signal: string;
}

/** A script at work in a container: its own, or one beside that. */
export interface Stay {
  readonly state: ContainerdState;
  readonly container: Container;
  /** 1 for the container's own. */
  readonly pid: number;
  readonly hasOpenInput: boolean;
  /** A person has typed it: what the model cannot run fails, and is not assumed to work. */
  readonly isTyped: boolean;
  /** Is filled with what it sends. */
  readonly signals: Signal[];
}

/** The container as a script sees it. `assumptions` is filled with what is taken for granted. */
export function worldOf(stay: Stay, env: Env, assumptions: Assumption[]): ShellWorld {
  const { state, container, pid, hasOpenInput, signals } = stay;
  const { linux, image } = container.config;
  const files = filesOf(state, container, env.wallNow);
  const launch = launchOf(state, container);
  const isBusybox = launch.image.system === 'busybox' || launch.image.system === 'alpine';
  return {
    ...files,
    ...{ now: env.now, wallNow: env.wallNow, startedAt: container.upSince, pid, hasOpenInput, isBusybox },
    ...(linux.memoryLimitBytes > 0 && { memoryMax: linux.memoryLimitBytes }),
    user: userOf(container),
    isUnknownImage: !launch.image.known,
    ...(!stay.isTyped && { assume: (assumption) => void assumptions.push(assumption) }),
    random: () => env.random(),
    hostname: state.sandboxes.get(container.podSandboxId)?.config.hostname ?? '',
    searchesShortNamesOnly: isBusybox && !/busybox:1\.2[0-8]|k8s.*busybox/.test(image),
    writeFile: (path, text, append) => {
      if (!/^\/proc\/1\/fd\/[12]$/.test(path)) return files.writeFile(path, text, append);
      appendLog(state, container.id, env.wallNow, linesOf(text));
      return true;
    },
    has: (name) => hasProgram(files, launch, name),
    processes: () => processTable(state, container),
    signal: (target, signal) => {
      const found = processTable(state, container).find((one) => one.pid === target);
      if (found) signals.push({ containerId: found.containerId, pid: found.ownPid, signal });
      return found !== undefined;
    },
    start: (argv, io, isLast) => {
      const [path = ''] = argv;
      if (isTool(path) && !/n(c|cat|etcat)$/.test(path) && !isNamesake(launch.image, path)) return undefined;
      const taskMs = pid !== 1 ? 0 : container.config.isTask || !(isLast() || io.get(DETACHED)) ? TASK_MS : undefined;
      const given = { ...launch, argv, cwd: io.cwd, env: io.get, taskMs, ...(io.isPiped && { input: io.input() }) };
      return hasProgram(files, given, path) ? run(stay, afterEntrypoint(given), io) : undefined;
    },
  };
}

const PACKAGE_MANAGER = /^(\S*\/)?(apk|apt|apt-get|yum|dnf|pip3?|npm|go) (.* )?(add|install|update|upgrade|clean)\b/;
const NGINX_SIGNALS: Readonly<Record<string, string>> = { reload: 'HUP', reopen: 'USR1' };
/** Set for a server that has gone into the background already. */
const DETACHED = '_DETACHED';

/** Runs a program that is not one of the shell's own tools. */
function run({ state, container, pid: own, signals }: Stay, launch: Launch, io: Io): Outcome | undefined {
  const { argv } = launch;
  const { world } = io;
  const name = baseName(argv[0] ?? '');
  if (isClient(name))
    return runClient(
      name,
      argv,
      io,
      (port) => listenerOf(neighboursOf(state, container), port, world.now, true) !== undefined,
    );
  if (name === 'nginx' && argv.includes('-s')) {
    const pid = container.processes?.find(({ running }) => running?.program.sites)?.pid ?? 1;
    signals.push({ containerId: container.id, pid, signal: NGINX_SIGNALS[option(argv, 's') ?? ''] ?? 'TERM' });
    return 0;
  }
  if (PACKAGE_MANAGER.test(argv.join(' '))) return install(argv, io);
  const program = softwareOf(state, container, launch);
  if (program === undefined) {
    if (launch.isPrepared) return { script: quoted(argv) };
    return isTool(name) ? undefined : inspect(state, container, argv, io);
  }
  // After `service x start; tail -f log` something serves.
  const startsServer =
    program.isUnknown &&
    program.kind === 'exit' &&
    own === 1 &&
    !container.config.isTask &&
    (argv.includes('start') || name.startsWith('start'));
  if ((program.isDaemon || startsServer) && !io.get(DETACHED))
    return { script: `${DETACHED}=1 ${quoted(argv)} & sleep ${program.startMs / 1000}` };
  const say = (lines: readonly string[] = []): number => print(io, filledIn(state, container, lines, world.wallNow));
  const running: Running = { program, since: world.now };
  if (!io.resumed && program.assumption) assumeOutput(io, program.assumption.unknown, program.assumption.outcome);
  if (!io.resumed) say(program.logs);
  if (program.kind === 'serve') return { for: 'signal', running };
  if (!io.resumed && program.afterMs > 0) return { for: 'time', until: world.now + program.afterMs, running };
  return say(program.lastWords) || program.exitCode;
}

/** People need their tools, so this works also when it is typed. */
function install(argv: readonly string[], io: Io): number {
  const installs = argv.includes('add') || argv.includes('install');
  if (installs && !io.world.writeFile(INSTALLED_MARK, '', false)) throw new Failure('Read-only file system');
  warn(io, 'downloading packages', 'their programs are assumed to be installed');
  return 0;
}
