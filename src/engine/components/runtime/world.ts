import { part } from '../../kernel/parts.ts';
import type { Env } from '../../kernel/types.ts';
import { assumeOutput, NotModelled, warn } from '../../os/shell/assumptions.ts';
import { isTool } from '../../os/shell/builtins.ts';
import { Failure, InputPending } from '../../os/shell/failure.ts';
import { macOf } from '../../os/shell/network.ts';
import { quoted } from '../../os/shell/state.ts';
import { baseName, linesOf, print } from '../../os/shell/tools/io.ts';
import type { Assumption, Io, Outcome, Run } from '../../os/shell/world.ts';
import { hasCapability } from './capabilities.ts';
import { type EtcdToolWorld, etcdToolNamed, leadsToMachine } from './etcdctl.ts';
import { filesOf, userOf } from './files.ts';
import { isNamesake } from './image-content.ts';
import { codeFor, imageProgram, isInstalledNode, NODE } from './image-programs.ts';
import { kubectlVersionOf, softwareName } from './images.ts';
import { appendLog, filledIn } from './logs.ts';
import { pidOffsetOf, processTable, unlistedProcessesOf } from './process-table.ts';
import { neighboursOf, programsOf } from './processes.ts';
import { programFileIn } from './program-files.ts';
import {
  afterEntrypoint,
  environmentOf,
  hasProgram,
  INSTALLED_MARK,
  isBuiltUnseen,
  launchOf,
  softwareOf,
  TASK_MS,
} from './programs.ts';
import { type Behaviour, type Launch, option, unknown } from './software/behaviour.ts';
import { clientNamed, isClient } from './software/clients.ts';
import { smallServers } from './software/servers.ts';
import { writeData, writeLogFiles } from './software/startup.ts';
import type { Container, ContainerdState, Running, Sandbox } from './state.ts';
import { addressOf } from './system-files.ts';
import { slowed } from './work/start.ts';

/** A signal that a script has sent to a process. */
export interface Signal {
  readonly containerId: string;
  readonly pid: number;
  readonly signal: string;
}

/** A script at work in a container: its own, or one beside that. */
export interface ScriptContext {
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

/** What the programs of an image need beside what every world has. */
export interface ContainerWorld extends EtcdToolWorld {
  /** What a program does; a number or a script if that is over at once. */
  launch(argv: readonly string[], io: Started): Outcome | Behaviour;
  /** Fills in the lines that a program prints. */
  filled(lines: readonly string[]): readonly string[];
  /** The programs that run on the pod's address, with their ports. */
  neighbours(): readonly Behaviour[];
  /** For `chroot` and `nsenter` (procfs/enter-node.ts). */
  runOnNode(script: never): unknown;
  /** Starts or continues a Node.js process (programs/node/drive.ts). Absent where no runtime would run it. */
  driveNode?: (order: never) => unknown;
  /** Whether an unknown program may have made this missing file while the image was built. */
  isBuiltUnseen(path: string): boolean;
  /** Signals the container's nginx. */
  signalServer(signal: string): void;
}

/** How a program was started. */
interface Started {
  readonly cwd: string;
  readonly env: readonly string[];
  readonly input: string | undefined;
  readonly isLast: boolean;
}

/** The container as a script sees it. `assumptions` is filled with what is taken for granted. */
export function worldOf(
  context: ScriptContext,
  env: Pick<Env, 'now' | 'wallNow' | 'random'>,
  assumptions: Assumption[],
): ContainerWorld {
  const { state, container, pid, hasOpenInput, signals } = context;
  const { linux } = container.config;
  const image = softwareName(container.config);
  const files = filesOf(state, container, env.wallNow);
  const launch = launchOf(state, container, files);
  const isBusybox = launch.image.system === 'busybox' || launch.image.system === 'alpine';
  const address = (): string => addressOf(state, state.sandboxes.get(container.podSandboxId) as Sandbox);
  const world: ContainerWorld = {
    pid,
    // With a leading spread, each world would have a hidden class of its own.
    ...files,
    now: env.now,
    wallNow: env.wallNow,
    startedAt: container.upSince,
    hasOpenInput,
    hasOpenPipe: pid === 1 && container.config.isPipe === true,
    isBusybox,
    memoryMax: linux.memoryLimitBytes || undefined,
    user: userOf(container),
    keepsCarriageReturns: true,
    isUnknownImage: !launch.image.known,
    assume: context.isTyped ? undefined : (assumption) => void assumptions.push(assumption),
    random: () => env.random(),
    kubectlVersion: () => kubectlVersionOf(image) ?? state.config.version,
    hostname: state.sandboxes.get(container.podSandboxId)?.config.hostname ?? '',
    searchesShortNamesOnly: isBusybox && !/busybox:1\.2[0-8]|(k8s|google).*busybox/.test(image),
    writeFile: (path, text, append) => {
      if (!/^\/proc\/1\/fd\/[12]$/.test(path)) return files.writeFile(path, text, append);
      appendLog(state, container.id, env.wallNow, linesOf(text));
      return true;
    },
    can: (capability) => userOf(container).uid === 0 && hasCapability(container.config.security, capability),
    has: (name) => hasProgram(files, launch, name),
    isBuiltUnseen: (path) => isBuiltUnseen(launch, path),
    programFile: (command, searchPath) => programFileIn(state, container, files, command, searchPath),
    pidOffset: () => pidOffsetOf(state, container),
    unlistedProcesses: () => unlistedProcessesOf(state, container),
    processes: () => processTable(state, container),
    signal: (target, signal) => {
      const found = processTable(state, container).find((one) => one.pid === target);
      if (found) signals.push({ containerId: found.containerId, pid: found.ownPid, signal });
      return found !== undefined;
    },
    devices: () => [{ name: 'eth0', address: `${address()}/24`, mac: macOf(address()) }],
    routes: () => [`default via ${address().replace(/\d+$/, '1')} dev eth0`],
    listeners: () => part('procfs').listeners(state, container),
    find: (argv) => {
      const [path = ''] = argv;
      const name = baseName(path);
      const code = codeFor(launch.image, name);
      if (code) return imageProgram(code).run;
      const listens = Object.hasOwn(smallServers, name) && smallServers[name]?.({ ...launch, argv }) !== undefined;
      if ((isTool(path) && !listens && !isNamesake(launch.image, path)) || !hasProgram(files, launch, path))
        return undefined;
      if (isInstalledNode(launch.image, name)) return part('node').run;
      const etcdTool = etcdToolNamed(name, container);
      if (etcdTool) return etcdTool;
      if (JSON_TOOL.test(argv.join(' '))) return part('utilities').jsonTool;
      if (isClient(name, argv)) return clientNamed(name);
      if (PACKAGE_MANAGER.test(argv.join(' '))) return install;
      const isSoftware = softwareOf(state, container, afterEntrypoint({ ...launch, argv })) !== undefined;
      return isSoftware || afterEntrypoint({ ...launch, argv }).isPrepared
        ? runSoftware
        : part('procfs').tool(state, container, name);
    },
    launch: (argv, started) => launched(context, launch, argv, started, env.now),
    filled: (lines) => filledIn(state, container, lines, env.wallNow),
    neighbours: () => neighboursOf(state, container).flatMap((one) => programsOf(one).map(({ program }) => program)),
    leadsToMachine: (host) => leadsToMachine(state, container, host),
    signalServer: (signal) => {
      const target = container.processes?.find(({ running }) => running?.program.sites)?.pid ?? 1;
      signals.push({ containerId: container.id, pid: target, signal });
    },
    runOnNode: (script) => part('procfs').runOnNode(state, world, script),
  };
  return world;
}

const PACKAGE_MANAGER = /^(\S*\/)?(apk|apt|apt-get|yum|dnf|pip3?|npm|go) (.* )?(add|install|update|upgrade|clean)\b/;
const JSON_TOOL = /^(\S*\/)?python[\d.]* -m ?json\.tool( |$)/;
const NGINX_SIGNALS: Readonly<Record<string, string>> = { reload: 'HUP', reopen: 'USR1' };
/** Set for a server that has gone into the background already. */
const DETACHED = '_DETACHED';

function launched(
  { state, container, pid, hasOpenInput }: ScriptContext,
  usual: Launch,
  argv: readonly string[],
  started: Started,
  now: number,
): Outcome | Behaviour {
  const { cwd, input, isLast } = started;
  const env = (name: string): string | undefined =>
    started.env.find((one) => one.startsWith(`${name}=`))?.slice(name.length + 1);
  const { isTask } = container.config;
  const taskMs = pid !== 1 ? 0 : isTask || !(isLast || env(DETACHED)) ? TASK_MS : undefined;
  const launch = afterEntrypoint({
    ...usual,
    argv,
    cwd,
    env,
    taskMs,
    isInScript: true,
    hasOpenInput,
    ...(input !== undefined && { input }),
  });
  // Node.js comes here only with an app whose files are not known.
  const isNode = codeFor(launch.image, baseName(argv[0] ?? '')) === NODE;
  const found = isNode ? unknown(launch, argv.join(' ')) : softwareOf(state, container, launch);
  const inherited = environmentOf(state, container);
  const own = started.env
    .map((one) => one.split(/=(.*)/s, 2))
    .filter(([name = '', value]) => inherited[name] !== value);
  const program = found && {
    ...slowed(state, found, container, now),
    ...(found.routes && { env: Object.fromEntries(own) }),
  };
  if (program === undefined && !launch.isPrepared) throw new NotModelled(`the program ${argv[0]}`);
  if (program === undefined) return { script: quoted(launch.argv) };
  // After `service x start; tail -f log` something serves.
  const isStart = argv.includes('start') || baseName(argv[0] ?? '').startsWith('start');
  const startsServer = program.isUnknown && program.kind === 'exit' && pid === 1 && !isTask && isStart;
  if ((program.isDaemon || startsServer) && !env(DETACHED))
    return { script: `${DETACHED}=1 ${quoted(argv)} & sleep ${program.startMs / 1000}` };
  return program;
}

/** Runs a server, an interpreter or a program that nobody has described, as its description says. */
export function* runSoftware(argv: readonly string[], io: Io<ContainerWorld>): Run {
  const { world } = io;
  if (baseName(argv[0] ?? '') === 'nginx' && argv.includes('-s')) {
    world.signalServer(NGINX_SIGNALS[option(argv, 's') ?? ''] ?? 'TERM');
    return 0;
  }
  const launch = (): Outcome | Behaviour =>
    world.launch(argv, { cwd: io.cwd, env: io.env(), input: io.isPiped ? io.input() : undefined, isLast: io.isLast() });
  const found = launch();
  if (typeof found === 'number' || !('kind' in found)) return found;
  // The shell then starts it again, with all that the pipe has brought.
  if (found.readsInput && world.hasOpenPipe) throw new InputPending();
  const program = yield* resolved(io, found);
  if (program === undefined) return 1;
  if (program.assumption) assumeOutput(io, program.assumption.unknown, program.assumption.outcome);
  writeData(world, program);
  writeLogFiles(world, program, (lines) => world.filled(lines));
  let running: Running = { program, since: world.now };
  print(io, world.filled(program.logs));
  // nginx reads its configuration again on SIGHUP, and keeps the old one if the new one is wrong.
  while (program.kind === 'serve' && (yield { for: 'signal', running }) === 'HUP') {
    const read = launch() as Behaviour;
    const next = read.sites ? yield* resolved(io, read, running) : undefined;
    print(io, read.lastWords ?? []);
    if (next) running = { ...running, program: next };
  }
  if (program.afterMs > 0) yield { for: 'time', until: world.now + program.afterMs, running };
  return print(io, world.filled(program.lastWords ?? [])) || program.exitCode;
}

function* resolved(io: Io, program: Behaviour, running?: Running): Run<Behaviour | undefined> {
  return program.upstreams ? yield* part('server-startup').resolveUpstreams(io, program, running) : program;
}

/** People need their tools, so this works also when it is typed. */
function install(argv: readonly string[], io: Io): number {
  const installs = argv.includes('add') || argv.includes('install');
  // In a built image the mark may be there already, and another user's.
  const isMarked = !installs || io.world.writeFile(INSTALLED_MARK, '', false);
  if (!isMarked && io.world.refusal(INSTALLED_MARK) !== 'Permission denied') throw new Failure('Read-only file system');
  warn(io, 'downloading packages', 'their programs are assumed to be installed');
  return 0;
}
