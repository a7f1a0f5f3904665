/** The commands for all containers, whether they are nodes or the laptop's own. Source: docker/cli cli/command at v29 */

import { part } from '../../kernel/parts.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import { print } from '../../os/shell/tools/io.ts';
import { announceIgnored, dashed } from '../../os/shell/tools/options.ts';
import { type CommandLine, MANY, readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import type { Io } from '../../os/shell/world.ts';
import type { Dict } from '../go-template/values.ts';
import type { Run, TerminalWorld } from '../laptop/program.ts';
import { currentCluster } from '../local-clusters/cluster.ts';
import { fail } from '../node-tools/tool.ts';
import { type AnyContainer, containerNamed, containers, forEach, isOwn, OF_APPS } from './containers.ts';
import { allIn, bindingsOf, type DockerHost, describeContainer, placeOf, portsOf } from './describe.ts';
import { printInspected } from './format.ts';
import { copy, exec, logs } from './inside.ts';
import { createdNetworks, laptopContainers } from './laptop-containers.ts';
import { CHANGES } from './lifecycle.ts';
import { list } from './list.ts';
import { findImage, localImages } from './local-images.ts';
import { changeMembership, describeNetwork, findNetwork, listNetworks } from './networks.ts';
import { info, version } from './system.ts';

const PS: Usage = { options: 'a|all q|quiet f|filter= format= no-trunc l|latest n|last=' };
const STOP: Usage = { options: 't|timeout|time= s|signal=', operands: MANY };
const INSPECT: Usage = { options: 'f|format=', operands: MANY };
const FORMATTED: Usage = { options: 'f|format=' };

const CONTAINER_COMMANDS: Usage['commands'] = {
  exec: {
    options: 'i|interactive t|tty d|detach e|env= env-file= u|user= w|workdir=',
    implied: 'privileged',
    endsAtOperand: true,
  },
  start: { options: 'a|attach i|interactive', operands: MANY },
  stop: STOP,
  restart: STOP,
  kill: { options: 's|signal=', operands: MANY },
  'rm|remove': { options: 'f|force v|volumes', operands: MANY },
  pause: { operands: MANY },
  unpause: { operands: MANY },
  logs: { options: 'n|tail= t|timestamps f|follow since= until=', ignored: 'details', operands: 1 },
  cp: { options: 'q|quiet', implied: 'L|follow-link', ignored: 'a|archive', operands: 2 },
  port: { operands: 2 },
  attach: { operands: 1 },
  wait: { operands: MANY },
  rename: { operands: 2 },
  commit: { options: 'c|change=', implied: 'p|pause no-pause', ignored: 'a|author= m|message=', operands: 2 },
  top: { endsAtOperand: true },
  stats: { options: 'a|all no-stream no-trunc format=', operands: MANY },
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
    version: FORMATTED,
    info: FORMATTED,
  },
};

/** The commands that index.ts hands to other parts. */
const ELSEWHERE = 'build, run, create, volume, images, image, pull, push, tag, rmi, history, save, load, login, logout';

function checkCommand(wanted = ''): void {
  const commands = Object.keys(DOCKER.commands ?? {}).map((names) => names.split('|'));
  const isHelp = /^(|help|--help)$/.test(wanted);
  if (!isHelp && (wanted.startsWith('-') || commands.flat().includes(wanted))) return;
  const value = [ELSEWHERE, ...commands.map(([name]) => name)].join(', ');
  throw new Failure(`this model has only ${value}.`, isHelp ? 0 : 1);
}

function leastOperands(command: string): number {
  if (/^(ps|ls|network ls|version|info|stats)$/.test(command)) return 0;
  return /^(exec|cp|rename|network \w*connect)$/.test(command) ? 2 : 1;
}

export function* runCommand(argv: readonly string[], io: Io<TerminalWorld>): Run {
  checkCommand(argv[1]);
  const line = readCommandLine(argv, io, DOCKER);
  const command = line.command.replace(/^container /, '');
  const [first = '', second = ''] = line.operands;
  const least = leastOperands(command);
  if (line.operands.length < least)
    throw new Failure(`'docker ${line.command}' requires at least ${least} argument${least > 1 ? 's' : ''}`);
  if (command === 'version') return version(io, line);
  const host = yield* hostFor(io, command, line.operands);
  switch (command) {
    case 'ps':
    case 'ls':
      return yield* list(io, line, host);
    case 'info':
      return yield* info(io, line, host);
    case 'inspect':
    case 'network inspect':
      return yield* inspect(io, line, host);
    case 'cp':
      return yield* copy(io, line, allIn(host));
    case 'port':
      return port(io, containerNamed(allIn(host), first), second);
    case 'network ls':
      return listNetworks(io, line, host);
    case 'network connect':
    case 'network disconnect':
      return yield* changeMembership(io, line, host);
    case 'stats':
      return yield* part('docker-run').stats(io, line, host);
    case 'commit':
    case 'top':
    case 'exec':
    case 'rename':
      return yield* onContainer(io, command, line, host, first);
    default:
      return yield* forEach(io, line.operands, function* (name) {
        return yield* onContainer(io, command, line, name === first ? host : yield* hostFor(io, command, []), name);
      });
  }
}

function* hostFor(io: Io<TerminalWorld>, command: string, operands: readonly string[]): Run<DockerHost> {
  const machines = yield* containers(io);
  // Courses enter their nodes with `docker exec`, wherever those are.
  const hasNodes = command === 'exec' || !machines.some(({ isInCloud }) => isInCloud);
  if (!hasNodes && machines.some(({ name }) => operands.includes(name)))
    /** @translate notes */
    throw new Failure(`the nodes of this cluster are virtual machines in a cloud, and no containers. ${OF_APPS}`);
  return {
    cluster: (yield* currentCluster()) ?? { name: 'kind' },
    containers: hasNodes ? machines : [],
    own: io.world.host === undefined ? yield* laptopContainers() : [],
    networks: yield* createdNetworks(),
  };
}

/** By command, the options that do nothing to a node. */
const IGNORED_FOR_NODES: Readonly<Record<string, readonly string[]>> = {
  exec: ['detach', 'env-file'],
  logs: ['follow', 'since', 'until'],
  start: ['attach', 'interactive'],
  stop: ['timeout', 'signal'],
  restart: ['timeout', 'signal'],
};

const isNamed = ({ name, id }: AnyContainer, wanted: string): boolean =>
  name === wanted.replace(/^\//, '') || (wanted !== '' && id.startsWith(wanted));

function* onContainer(io: Io<TerminalWorld>, command: string, line: CommandLine, host: DockerHost, name: string): Run {
  if (command === 'rm' && line.has('force') && !allIn(host).some((one) => isNamed(one, name))) return 0;
  const one = containerNamed(allIn(host), name);
  if (isOwn(one)) {
    const run = part('docker-run').commands[command];
    if (run === undefined) throw new NotModelled(`docker ${command} for a container of docker run`);
    return yield* run(io, one, line, name);
  }
  announceIgnored(
    io,
    `docker ${line.command}`,
    (IGNORED_FOR_NODES[command] ?? []).filter((option) => line.has(option)).map(dashed),
  );
  if (command === 'exec') return yield* exec(io, line, host.containers);
  if (command === 'logs') return logs(io, line, one);
  const change = CHANGES[command];
  if (change === undefined) throw new NotModelled(`docker ${command} for a node`);
  yield* change(io, one, line);
  return print(io, [name]);
}

function* inspect(io: Io, { command, operands, value }: CommandLine, host: DockerHost): Run {
  const type = value('type') ?? command.replace(/ ?inspect/, '');
  if (!/^(container|image|network|volume|)$/.test(type)) throw new NotModelled(`docker inspect --type ${type}`);
  const mayBe = (kind: string): boolean => type === kind || type === '';
  function* describe(wanted: string): Run<Dict | undefined> {
    const isContainer = mayBe('container') && allIn(host).some((one) => isNamed(one, wanted));
    const one = isContainer ? containerNamed(allIn(host), wanted) : undefined;
    if (one)
      return isOwn(one) ? yield* part('docker-run').askDaemon('inspect', { id: one.id }) : describeContainer(host, one);
    const image = mayBe('image') ? findImage(yield* localImages(), wanted) : undefined;
    if (image) return part('image-commands').describeImage(image);
    const network = mayBe('network') ? findNetwork(host, wanted) : undefined;
    if (network) return describeNetwork(host, network);
    return mayBe('volume') && io.world.list('/var/lib/docker')
      ? part('docker-run').describeVolume(io, wanted)
      : undefined;
  }
  const found: (Dict | undefined)[] = [];
  for (const wanted of operands) found.push(yield* describe(wanted));
  printInspected(io, found, value('format'));
  for (const [i, wanted] of operands.entries()) if (!found[i]) io.err(`error: no such object: ${wanted}`);
  return Number(found.includes(undefined));
}

function port(io: Io, one: AnyContainer, wanted: string): number {
  const lines = (isOwn(one) ? bindingsOf(one.published) : portsOf(one)).flatMap((binding) => {
    if (wanted === '') return `${binding.port} -> ${placeOf(binding)}`;
    return binding.port === wanted || binding.port === `${wanted}/tcp` ? placeOf(binding) : [];
  });
  return wanted && lines.length === 0
    ? fail(io, `no public port '${wanted}' published for ${one.name}`)
    : print(io, lines);
}

declare module '../../kernel/parts.ts' {
  interface Parts {
    'docker-run': Pick<typeof import('./run/client.ts'), 'askDaemon' | 'askPublishedPort'> &
      Pick<typeof import('./run/activity.ts'), 'stats'> &
      Pick<typeof import('./run/index.ts'), 'runOwnCommand'> &
      Pick<typeof import('./run/volumes.ts'), 'describeVolume'> & {
        readonly commands: typeof import('./run/commands.ts').COMMANDS;
        readonly definitions: readonly { readonly component: string }[];
      };
  }
}
