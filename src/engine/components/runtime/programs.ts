import { agreeIn } from '../../api/share.ts';
import { part } from '../../kernel/parts.ts';
import type { ContainerConfig } from '../../os/cri/messages.ts';
import { isTool } from '../../os/shell/builtins.ts';
import type { FileSystem } from '../../os/shell/file-system.ts';
import { isBinary } from '../../os/shell/program-files.ts';
import { DEFAULT_PATH } from '../../os/shell/state.ts';
import { absolute } from '../../os/shell/streams.ts';
import { baseName } from '../../os/shell/tools/io.ts';
import { interpreterOf, scriptFile } from '../../os/shell/tools/sh.ts';
import { filesOf, isFromImage, keyOnDisk } from './files.ts';
import { canHave, isNamesake, isOfAnotherType, isOwn, isUtility } from './image-content.ts';
import { codeFor, isInstalledNode } from './image-programs.ts';
import { imageFor, softwareName, versionOf } from './images.ts';
import { neighboursOf, programsOf, statedPortsOf } from './processes.ts';
import {
  type Behaviour,
  type Behaviours,
  exits,
  type Launch,
  LEAST_BYTES,
  serves,
  unknown,
} from './software/behaviour.ts';
import { isClient } from './software/clients.ts';
import { server, servers, smallServers } from './software/servers.ts';
import { started } from './software/startup.ts';
import { workers } from './software/workers.ts';
import type { Container, ContainerdState } from './state.ts';

/** How long an init container or a Job works whose program nobody has described. */
export const TASK_MS = 2_000;
/** A package manager has been here: from now on any program may be. */
export const INSTALLED_MARK = '/tmp/.installed';

/** The variables that a process of the container begins with. */
export function environmentOf(state: ContainerdState, { config, podSandboxId }: Container): Record<string, string> {
  const all = { ...commonEnvironment(config) };
  if (all.HOSTNAME === POD_NAME) all.HOSTNAME = state.sandboxes.get(podSandboxId)?.config.hostname ?? '';
  return all;
}

/** No variable can have this value. */
const POD_NAME = '\0';
/** Replicas share their list of variables, which has seven for each Service. This only saves time. */
const environments = new WeakMap<object, { config: ContainerConfig; all: Record<string, string> }>();

function commonEnvironment(config: ContainerConfig): Record<string, string> {
  const known = environments.get(config.envs);
  if (known && agreeIn(['image', 'description', 'built', 'security'], known.config, config)) return known.all;
  const image = imageFor(config);
  const all = new Map([
    ['PATH', DEFAULT_PATH],
    ['HOSTNAME', POD_NAME],
  ]);
  for (const [key, value] of Object.entries(image.env))
    all.set(key, value.replace('{version}', versionOf(image, softwareName(config).split(':')[1] ?? '')));
  for (const { key, value } of config.envs) all.set(key, value);
  if (!all.has('HOME')) all.set('HOME', config.security?.uid ? '/' : '/root');
  environments.set(config.envs, { config, all: Object.fromEntries(all) });
  return commonEnvironment(config);
}

export const variableOf = ({ envs }: Container['config'], name: string): string | undefined =>
  envs.findLast(({ key }) => key === name)?.value;

/** Somebody waits at `kubectl run -it` for a tool of an image that has no server. */
const isToolAtTerminal = ({ config }: Container, { known, entrypoint, cmd }: Launch['image']): boolean =>
  config.stdin === 'once' &&
  known &&
  entrypoint.length === 0 &&
  /^(\/bin\/)?(ba|z)?sh$/.test(cmd.join(' ')) &&
  !statedPortsOf(config)?.length;

/** The start of the container's own process, with the image's defaults for what the pod leaves out. */
export function launchOf(state: ContainerdState, container: Container, files = filesOf(state, container)): Launch {
  const { command, args, workingDir, isTask, linux, security } = container.config;
  const image = imageFor(container.config);
  const { readFile: read, list, refusal, mayHave } = files;
  return {
    image,
    argv: command.length === 0 ? [...image.entrypoint, ...(args.length > 0 ? args : image.cmd)] : [...command, ...args],
    cwd: workingDir || '/',
    declaredPorts: statedPortsOf(container.config),
    hasOpenInput: container.config.stdin !== undefined,
    taskMs: isTask || isToolAtTerminal(container, image) ? TASK_MS : undefined,
    memoryLimit: linux.memoryLimitBytes,
    security,
    chance: () => Number.parseInt(container.id.slice(0, 8), 16) / 2 ** 32,
    env: (name) => variableOf(container.config, name),
    read,
    list: (path) => (list(path) ?? []).filter((name) => !name.startsWith('..')),
    refusal,
    mayHave,
    stat: (path) => ((list(path) ?? read(path)) === undefined ? undefined : files.stat(path)),
    isMounted: (path) => !isFromImage(container, path),
    isInUse: (directory) =>
      !isFromImage(container, directory) &&
      state.containers
        .by('running', 'yes')
        .some(
          (other) =>
            other.id !== container.id &&
            programsOf(other).some(
              ({ program: { data } }) =>
                data && keyOnDisk(state, other, data.directory) === keyOnDisk(state, container, directory),
            ),
        ),
  };
}

/** Whether the container has a program of this name: from its image, a package manager or a volume. */
export function hasProgram(files: FileSystem, launch: Launch, name: string): boolean {
  const { image, cwd } = launch;
  // No package brings the `./server` that a Dockerfile has not copied.
  const mayBeInstalled = !image.base || /bin\/|^[^/]*$/.test(name);
  if (canHave(image, name) || (mayBeInstalled && files.readFile(INSTALLED_MARK) !== undefined)) return true;
  const path = absolute(cwd, name);
  if (isBuiltProgram(launch, name)) return true;
  if (!/^\S*\/\S+$/.test(name)) return image.base !== undefined && fileOf(launch, name) !== undefined;
  return files.readFile(path) !== undefined || (files.mayHave(path) && !/^(\/usr)?\/s?bin\//.test(path));
}

/** Whether a missing file may be the work of a program that the image's build could not run, such as a compiler. */
export const isBuiltUnseen = ({ image, isMounted }: Launch, path: string): boolean =>
  image.layers?.mayBeBuilt(path) === true && !isMounted(path);

/** Among the system's programs only those count that the image's own command names, or else every typo would run. */
function isBuiltProgram(launch: Launch, name: string): boolean {
  const { entrypoint, cmd, layers } = launch.image;
  if (layers === undefined || name === '') return false;
  const path = absolute(name.includes('/') ? launch.cwd : '/usr/local/bin', name);
  const isNamed = (): boolean => [...entrypoint, ...cmd].some((word) => word.split(/\s+/).includes(name));
  return isBuiltUnseen(launch, path) && (!/^(\/usr(\/local)?)?\/s?bin\//.test(path) || isNamed());
}

/** The program's file, if the model knows what is in it. */
function fileOf({ argv, env, read, cwd }: Launch, name = argv[0] ?? ''): string | undefined {
  const found = scriptFile(name, env('PATH') ?? '/usr/local/bin:/usr/bin:/bin', (path) => read(absolute(cwd, path)));
  return found && absolute(cwd, found);
}

function scriptOf(launch: Launch): string | undefined {
  const file = fileOf(launch);
  return file && !isBinary(launch.read(file)) ? file : undefined;
}

/** Why runc cannot start a process. Source: opencontainers/runc libcontainer/init_linux.go. */
export function startProblem(files: FileSystem, launch: Launch): string | undefined {
  const [name = ''] = launch.argv;
  if (name.includes('/') && files.list(absolute(launch.cwd, name))) return `exec: "${name}": is a directory`;
  const file = launch.image.base ? fileOf(launch) : scriptOf(launch);
  if (file) return files.stat(file).mode & 0o111 ? undefined : `exec: "${name}": permission denied`;
  return hasProgram(files, launch, name) ? undefined : cannotExecute(name, 'missing');
}

/** A search of `$PATH` passes over a file that is not executable. */
export function cannotExecute(name: string, file: 'missing' | 'denied'): string {
  if (!name.includes('/')) return `exec: "${name}": executable file not found in $PATH`;
  return `exec: "${name}": ${file === 'denied' ? 'permission denied' : `stat ${name}: no such file or directory`}`;
}

/** What the container's own process does; a string says why it cannot be started. */
export function findProgram(
  state: ContainerdState,
  container: Container,
  files: FileSystem,
  given: Launch,
): Behaviour | string {
  if (given.image.isAssumedHealthy) return shared(unknown(given, 'the command of this container'));
  const misfit = container.config.mounts.find((mount) => isOfAnotherType(mount, given.image));
  if (misfit) return `error mounting "${misfit.hostPath}" to rootfs at "${misfit.containerPath}": not a directory`;
  // Arguments are for an entry point that nobody knows, unless they are plainly a command.
  const { command } = container.config;
  const isForEntrypoint = !given.image.known && command.length === 0 && !(given.image.base && given.argv.length > 0);
  if (
    isForEntrypoint &&
    !(given.image.hasShell && /^(\/\S*\/)?((ba)?sh|sleep|tail|echo|kubectl)$/.test(given.argv[0] ?? ''))
  )
    return shared(started(given, unknown(given, `the program of the image ${container.config.image}`)));
  const problem = startProblem(files, given);
  if (problem) return problem;
  const launch = scriptOf(given) ? given : afterEntrypoint(given);
  const script = scriptOf(launch);
  const [interpreter] = (script && interpreterOf(launch.read(script) ?? '')) || [];
  if (script && launch === given && !(interpreter && hasProgram(files, launch, interpreter)))
    return exits(launch, 255, [`exec ${script}: ${interpreter ? 'no such file or directory' : 'exec format error'}`]);
  const program =
    script || !hasProgram(files, launch, launch.argv[0] ?? '') ? undefined : softwareOf(state, container, launch);
  const waits = program?.upstreams || (program?.readsInput && container.config.isPipe);
  if (program && !waits) return program.isDaemon ? exits(launch, 0, program.logs) : shared(program);
  // A program that looks up names or reads a pipe has to wait, so a shell runs it, from its entry point on.
  return shared({ ...serves(program ? given : launch), kind: 'shell', startMs: 0, memoryBytes: LEAST_BYTES });
}

/** An entry point script runs what it is given, or the image's program with these options. */
export function afterEntrypoint(launch: Launch): Launch {
  const [first = '', ...rest] = launch.argv;
  const image = launch.image.base ?? launch.image;
  if (!first.includes('entrypoint') || baseName(image.entrypoint[0] ?? '') !== baseName(first)) return launch;
  const isOption = /^-|\.conf$|:\/\//.test(rest[0] ?? '-');
  return { ...launch, argv: isOption ? [...image.cmd.slice(0, 1), ...rest] : rest, isPrepared: true };
}

/** What a program of the container does; undefined for a tool, which its shell runs. */
export function softwareOf(state: ContainerdState, container: Container, launch: Launch): Behaviour | undefined {
  const name = baseName(launch.argv[0] ?? '');
  const app = helloApp(launch, name);
  if (!app && isNamesake(launch.image, launch.argv[0] ?? '')) return unknown(launch);
  if (codeFor(launch.image, name) || isInstalledNode(launch.image, name) || /^etcd(ctl|utl)$/.test(name))
    return undefined;
  const from = (table: Behaviours): Behaviour | undefined =>
    Object.hasOwn(table, name) ? table[name]?.(launch) : undefined;
  // An image without a shell has no tool of that name: `whoami` is a web server there.
  const isMain =
    isOwn(launch.image, name) && !(launch.image.hasShell && isTool(name)) && !launch.image.tools.includes(name);
  if (isMain && launch.argv.some((word) => /^--(version|help)$/.test(word)))
    return unknown({ ...launch, taskMs: 0 }, launch.argv.join(' '));
  const program =
    app ?? from(workers) ?? (isMain ? started(launch, from(servers) ?? server(launch)) : from(smallServers));
  if (program === undefined)
    return isTool(name) || isUtility(name) || isClient(name, launch.argv) ? undefined : unknown(launch);
  if (program.component !== undefined || program.isProxy || program.ports.length === 0) return program;
  // nginx keeps its ports when it reads its configuration again.
  const others = neighboursOf(state, container).flatMap((one) =>
    programsOf(one).filter(
      (other) => !(one === container && other.program.sites && other.program.argv.join() === launch.argv.join()),
    ),
  );
  const taken = program.ports.find((port) => others.some((other) => other.program.ports.includes(port)));
  if (taken === undefined) return program;
  // nginx tries five times, half a second apart.
  const tries = Array<string>(5).fill(`nginx: [emerg] bind() to 0.0.0.0:${taken} failed (98: Address already in use)`);
  if (name.startsWith('nginx')) return exits(launch, 1, [...tries, 'nginx: [emerg] still could not bind()'], 2500);
  return exits(launch, 1, [`${name}: listen tcp :${taken}: bind: address already in use`], program.startMs);
}

/** The Go or Python app of a built image. */
function helloApp(launch: Launch, name: string): Behaviour | undefined {
  if (!launch.image.base) return undefined;
  const file = fileOf(launch);
  const binary = file && isBinary(launch.read(file)) ? file : undefined;
  return binary || /^(python[\d.]*|flask|gunicorn|go)$/.test(name)
    ? part('hello-apps').helloApp(launch, binary)
    : undefined;
}

declare module '../../kernel/parts.ts' {
  interface Parts {
    'hello-apps': { helloApp(launch: Launch, binary: string | undefined): Behaviour | undefined };
  }
}

const programs = new Map<string, Behaviour>();
const PROGRAMS_MAX = 500;

/** Replicas run the same: one object for all of them. */
function shared(program: Behaviour): Behaviour {
  const key = JSON.stringify(program);
  const found = programs.get(key) ?? program;
  if (programs.size >= PROGRAMS_MAX) programs.clear();
  programs.set(key, found);
  return found;
}
