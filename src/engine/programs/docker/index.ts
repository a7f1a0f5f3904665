/** Docker on the laptop, whose only containers are the cluster's machines. Source: docker/cli cli/command at v29 */

import { part } from '../../kernel/parts.ts';
import { NotModelled, OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import { print } from '../../os/shell/tools/io.ts';
import { type CommandLine, MANY, readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import type { Io } from '../../os/shell/world.ts';
import { type Dict, Struct } from '../go-template/values.ts';
import type { Run, TerminalWorld } from '../laptop/program.ts';
import { NO_BUILDS } from '../laptop/programs/ssh.ts';
import { currentCluster } from '../local-clusters/cluster.ts';
import { fail } from '../node-tools/tool.ts';
import { containerNamed, containers, DaemonError } from './containers.ts';
import { type DockerHost, describeContainer, describeNetwork, networkIdOf, networkOf, portsOf } from './describe.ts';
import { filled, listed } from './format.ts';
import { copy, exec, logs } from './inside.ts';
import { CHANGES, connect, disconnect } from './lifecycle.ts';
import { list } from './list.ts';

const PS: Usage = { options: 'a|all q|quiet f|filter= format= no-trunc l|latest n|last=' };
const STOP: Usage = { ignored: 't|timeout|time= s|signal=', operands: MANY };
const INSPECT: Usage = { options: 'f|format=', operands: MANY };

const CONTAINER_COMMANDS: Usage['commands'] = {
  exec: { options: 'i|interactive e|env= u|user= w|workdir=', implied: 't|tty privileged', endsAtOperand: true },
  start: { operands: MANY },
  stop: STOP,
  restart: STOP,
  kill: { options: 's|signal=', operands: MANY },
  'rm|remove': { options: 'f|force', implied: 'v|volumes', operands: MANY },
  pause: { operands: MANY },
  unpause: { operands: MANY },
  logs: { options: 'n|tail= t|timestamps', ignored: 'f|follow since= until= details', operands: 1 },
  cp: { options: 'q|quiet', implied: 'L|follow-link', ignored: 'a|archive', operands: 2 },
  port: { operands: 2 },
};

export const DOCKER: Usage = {
  commands: {
    ps: PS,
    inspect: { ...INSPECT, options: 'f|format= type=' },
    ...CONTAINER_COMMANDS,
    container: { commands: { 'ls|list|ps': PS, inspect: INSPECT, ...CONTAINER_COMMANDS } },
    network: {
      commands: {
        'ls|list': { options: 'q|quiet format= no-trunc' },
        inspect: INSPECT,
        connect: { options: 'ip=', operands: 2 },
        disconnect: { implied: 'f|force', operands: 2 },
      },
    },
  },
};

/** It gets the whole command line, from `docker` on. */
type Subcommand = (argv: readonly string[], io: Io<TerminalWorld>) => Run;

/** The commands that read their own command lines, each by the first word after `docker`. */
const SUBCOMMANDS: readonly (readonly [verbs: RegExp, run: Subcommand])[] = [
  // Building images.
  [/^(build|buildx|builder)$/, (argv, io) => part('docker-build').dockerBuild(argv, io)],
  // Naming and moving images.
  // Running containers.
];

/** @translate notes */
const OF_APPS = 'Your containers run in the cluster, so ask kubectl. `kubectl get pods` lists them.';

/**
 * What a reader can do instead of the commands that need images of their own.
 * @translate notes
 */
const WITHOUT_IMAGES: readonly (readonly [verbs: RegExp, advice: string])[] = [
  [/^(run|create)$/, 'the cluster runs your containers. Use `kubectl run NAME --image=IMAGE`.'],
  [/^(commit|tag|push|save|load|rmi|history|image)$/, NO_BUILDS],
  [/^pull$/, 'the nodes pull an image when a pod needs it, so you can skip this step.'],
  [/^images$/, 'only the nodes have images in this model. `ssh NODE crictl images` lists them.'],
  [/^log(in|out)$/, 'this model has no registry to log in to. For a pod, use `kubectl create secret docker-registry`.'],
  [
    /^compose$/,
    'Compose is not part of this model. Run each service with `kubectl create deployment NAME --image=IMAGE`.',
  ],
];

const VERSION = 'Docker version 29.0.0 (a model of it, whose only containers are the nodes)';

export function* docker(argv: readonly string[], io: Io<TerminalWorld>): Run {
  const verb = argv[argv[1] === 'container' ? 2 : 1] ?? '';
  const first = argv[1] === 'image' && argv[2] === 'build' ? 'build' : (argv[1] ?? '');
  const [, subcommand] = SUBCOMMANDS.find(([verbs]) => verbs.test(first)) ?? [];
  if (subcommand && io.world.host === undefined) return yield* subcommand(argv, io);
  const [, advice] = WITHOUT_IMAGES.find(([verbs]) => verbs.test(verb)) ?? [];
  if (advice) throw new Failure(advice);
  if (io.world.host !== undefined && verb !== 'exec')
    /** @translate notes */
    throw new Failure(
      "a node runs its containers with containerd: use crictl. The laptop's docker has the nodes.",
      127,
    );
  if (/^(version|--version|-v)$/.test(argv.slice(1).join(' '))) return print(io, [VERSION]);
  const line = readCommandLine(argv, io, DOCKER);
  const command = line.command.replace(/^container /, '');
  const least = /^(ps|ls|network ls)$/.test(command) ? 0 : /^(exec|cp|network \w*connect)$/.test(command) ? 2 : 1;
  if (line.operands.length < least)
    throw new Failure(`'docker ${line.command}' requires at least ${least} argument${least > 1 ? 's' : ''}`);
  const all = yield* containers(io);
  if (command === 'exec') return yield* reporting(io, exec(io, line, all));
  if (all.some(({ isInCloud }) => isInCloud))
    /** @translate notes */
    throw new Failure(`the nodes of this cluster are virtual machines in a cloud, and no containers. ${OF_APPS}`);
  const host = { cluster: (yield* currentCluster()) ?? { name: 'kind' }, containers: all };
  return yield* reporting(io, run(io, command, line, host));
}

/** Prints what the daemon refuses as Docker does. */
function* reporting(io: Io, work: Run): Run {
  try {
    return yield* work;
  } catch (error) {
    if (!(error instanceof DaemonError)) throw error;
    io.err(error.message);
    if (error.message.includes('No such container'))
      io.err(`${OWN_PREFIX}Docker has only the nodes, which docker ps -a lists. ${OF_APPS}`);
    return 1;
  }
}

function* run(io: Io, command: string, line: CommandLine, host: DockerHost): Run {
  const [first = '', second = ''] = line.operands;
  switch (command) {
    case 'ps':
    case 'ls':
      return list(io, line, host);
    case 'inspect':
    case 'network inspect':
      return inspect(io, line, host);
    case 'cp':
      return yield* copy(io, line, host.containers);
    case 'logs':
      return logs(io, line, containerNamed(host.containers, first));
    case 'port':
      return port(io, host, first, second);
    case 'network ls':
      return listNetworks(io, line, host);
    case 'network connect':
    case 'network disconnect': {
      const one = containerNamed(host.containers, second);
      if (!isNetwork(host, first)) throw new DaemonError(`network ${first} not found`);
      const network = networkOf(host);
      yield* command === 'network connect' ? connect(io, one, network, line.value('ip')) : disconnect(io, one, network);
      return 0;
    }
    default:
      return yield* changeEach(io, command, line);
  }
}

function* changeEach(io: Io, command: string, line: CommandLine): Run {
  function* change(name: string): Run {
    const all = yield* containers(io);
    const isGone = !all.some((one) => one.name === name || one.id.startsWith(name));
    if (command === 'rm' && line.has('force') && isGone) return 0;
    const one = containerNamed(all, name);
    yield* (CHANGES[command] as (typeof CHANGES)[string])(io, one, line);
    return print(io, [name]);
  }
  let code = 0;
  for (const name of line.operands) code = (yield* reporting(io, change(name))) || code;
  return code;
}

const isNetwork = (host: DockerHost, wanted: string): boolean =>
  wanted === networkOf(host) || (wanted !== '' && networkIdOf(host).startsWith(wanted));

function inspect(io: Io, { command, operands, value }: CommandLine, host: DockerHost): number {
  const type = value('type') ?? command.replace(/ ?inspect/, '');
  if (!/^(container|network|)$/.test(type)) throw new NotModelled(`docker inspect --type ${type}`);
  const describe = (wanted: string): Dict | undefined => {
    const one = host.containers.find(({ name, id }) => name === wanted || (wanted !== '' && id.startsWith(wanted)));
    if (one && type !== 'network') return describeContainer(host, one);
    return type !== 'container' && isNetwork(host, wanted) ? describeNetwork(host) : undefined;
  };
  const found = operands.map(describe).filter((one) => one !== undefined);
  const format = value('format');
  if (format && format !== 'json') for (const one of found) print(io, [filled(format, one)]);
  else print(io, [JSON.stringify(found, null, format ? undefined : 4)]);
  for (const wanted of operands) if (!describe(wanted)) io.err(`error: no such object: ${wanted}`);
  return Number(found.length < operands.length);
}

function port(io: Io, host: DockerHost, name: string, wanted: string): number {
  const bindings = portsOf(containerNamed(host.containers, name));
  const lines = bindings.flatMap(({ port, HostIp, HostPort }) => {
    if (wanted === '') return `${port} -> ${HostIp}:${HostPort}`;
    return port === wanted || port === `${wanted}/tcp` ? `${HostIp}:${HostPort}` : [];
  });
  return wanted && lines.length === 0 ? fail(io, `no public port '${wanted}' published for ${name}`) : print(io, lines);
}

function listNetworks(io: Io, { has, value }: CommandLine, host: DockerHost): number {
  const row = (ID: string, Name: string, Driver: string, Scope: string): Struct =>
    new Struct('*network.networkContext', { fields: { Driver, ID, Name, Scope } });
  const format = has('quiet') ? '{{.ID}}' : (value('format') ?? 'table');
  const own = row(networkIdOf(host).slice(0, has('no-trunc') ? undefined : 12), networkOf(host), 'bridge', 'local');
  const table = 'table {{.ID}}\t{{.Name}}\t{{.Driver}}\t{{.Scope}}';
  io.out(listed(format === 'table' ? table : format, row('NETWORK ID', 'NAME', 'DRIVER', 'SCOPE'), [own]));
  return 0;
}
