import { part } from '../../kernel/parts.ts';
import { NotModelled, warn } from '../../os/shell/assumptions.ts';
import { quoted } from '../../os/shell/state.ts';
import { print } from '../../os/shell/tools/io.ts';
import { MANY, readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import type { Io, Run } from '../../os/shell/world.ts';
import type { TerminalWorld } from '../laptop/program.ts';
import { type Run as Calls, recall, remember, request } from '../laptop/program.ts';
import { fail } from '../node-tools/tool.ts';
import { currentCluster, machines, replaceCluster, writeKubeconfig } from './cluster.ts';
import { dockerEnv } from './docker-env.ts';
import { MINIKUBE_HOME } from './kubeconfig.ts';
import type { MachineSummary } from './machines.ts';
import { addons, dashboard } from './minikube-addons.ts';
import { SERVICE_SUBNET, VERSION } from './minikube-cluster.ts';
import { service, tunnel } from './minikube-services.ts';
import { START, start } from './minikube-start.ts';

const USAGE = `Usage:
  minikube start [--nodes N] [-p NAME] | status | stop | delete
  minikube ip | service NAME [--url] | service list | tunnel | dashboard
  minikube addons list | enable NAME | disable NAME
  minikube image load | ls | rm | pull | push | tag | build
  minikube docker-env [--unset]
  minikube ssh [COMMAND] | kubectl -- ARGS`;
export const MINIKUBE: Usage = {
  options: 'p|profile= h|help',
  ignored: 'alsologtostderr logtostderr v=',
  commands: {
    'help|': {},
    version: { options: 'short' },
    start: START,
    status: {},
    stop: { options: 'all keep-context-active' },
    delete: { options: 'all purge' },
    ip: { options: 'n|node=' },
    ssh: { options: 'n|node=', operands: MANY },
    addons: { operands: 2 },
    service: { options: 'n|namespace= all url https', operands: MANY },
    dashboard: { options: 'port= url' },
    'docker-env': { options: 'u|unset shell=' },
    image: {
      commands: {
        load: { options: 'daemon remote pull', ignored: 'overwrite', operands: MANY },
        'ls|list': { options: 'format=' },
        'rm|remove|unload': { operands: MANY },
        pull: { operands: MANY },
        push: { operands: MANY },
        tag: { operands: 2 },
        build: { options: 't|tag= f|file= n|node= all push build-opt=', ignored: 'build-env=', operands: 1 },
      },
    },
    tunnel: { implied: 'c|cleanup', ignored: 'bind-address=' },
  },
};

const TOLD = 'told that the cluster is not of minikube';

export function* minikube(argv: readonly string[], io: Io<TerminalWorld>): Run {
  if (argv[1] === 'kubectl') return { script: quoted(['kubectl', ...argv.slice(argv[2] === '--' ? 3 : 2)]) };
  const options = readCommandLine(argv, io, MINIKUBE);
  const { command: verb, operands: args } = options;
  const profile = options.value('p', 'profile') ?? 'minikube';
  if (verb === 'version') return print(io, [options.has('short') ? VERSION : `minikube version: ${VERSION}`]);
  if (verb === 'help' || options.has('help', 'h')) return print(io, [USAGE]);
  if (verb === 'docker-env' && options.has('unset')) return dockerEnv(io, options, profile, undefined);
  const found = yield* currentCluster();
  const isOwn = found?.tool === 'minikube' && (found.name === profile || options.has('all'));
  if (verb === 'start') return yield* start(io, options, profile, isOwn ? found : undefined);
  const hint = `👉  To start a cluster, run: "minikube start"`;
  // The cluster that was there from the beginning stands for the default profile, and for no other.
  const isDefault = found?.tool === undefined && (profile === 'minikube' || options.has('all'));
  if (!found || !(isOwn || isDefault)) {
    if (verb === 'delete') return print(io, [`🙄  "${profile}" profile does not exist, trying anyways.`]);
    return fail(
      io,
      `🤷  Profile "${profile}" not found. Run "minikube profile list" to view all profiles.\n${hint}`,
      85,
    );
  }
  const nodes = (yield* machines(io)).filter(({ role }) => role === 'control-plane' || role === 'worker');
  const [first] = nodes;
  if (verb === 'status') return yield* status(io, nodes);
  if (verb === 'stop') {
    yield* machines(io, false);
    if (found.minikube && !options.has('keep-context-active')) yield* writeKubeconfig(io, null, undefined, found);
    const stopping = nodes.map(({ name }) => `✋  Stopping node "${name}"  ...`);
    return print(io, [...stopping, `🛑  ${nodes.length} node${nodes.length === 1 ? '' : 's'} stopped.`]);
  }
  if (verb === 'delete') {
    yield* replaceCluster(io, null);
    const name = isOwn ? found.name : profile;
    io.world.remove(options.has('purge') ? MINIKUBE_HOME : `${MINIKUBE_HOME}/profiles/${name}`);
    return print(io, [`🔥  Deleting "${name}" in docker ...`, `💀  Removed all traces of the "${name}" cluster.`]);
  }
  if (!first?.isOn)
    return fail(io, `🤷  The control-plane node ${first?.name} host is not running: state=Stopped\n${hint}`, 83);
  if (found.tool === undefined && !(yield* recall(TOLD))) {
    yield* remember(TOLD, true);
    warn(io, 'a cluster of minikube without minikube start', 'this one has the nodes, storage and kubeconfig of kind');
  }
  const node = options.value('node') ?? first.name;
  const chosen = nodes.find(({ name }) => name === node || name.endsWith(`-${node}`));
  if (chosen === undefined) return fail(io, `❌  Exiting due to GUEST_NODE_RETRIEVE: Could not find node ${node}`, 80);
  // People who have not started minikube expect a cluster of one node, so every node gets what they build.
  const isAsOne = found.tool === undefined || nodes.length === 1;
  if (verb.startsWith('image ')) {
    const running = nodes.flatMap(({ name, isOn }) => (isOn ? name : []));
    const builders = isAsOne && !options.has('node') ? running : [chosen.name];
    return yield* part('image-commands').minikubeImage(io, options, running, builders);
  }
  switch (verb) {
    case 'docker-env':
      return dockerEnv(io, options, profile, isAsOne ? first.internalIP : undefined);
    case 'ip':
      return print(io, [chosen.internalIP]);
    case 'ssh':
      return { script: quoted(['ssh', chosen.name, ...args]) };
    case 'addons':
      if (args[0] === 'list' && args.length > 1)
        throw new NotModelled(`the argument "${args[1]}" of minikube addons list`);
      return yield* addons(io, args, found, first.name);
    case 'service':
      return yield* service(io, options, first.internalIP);
    case 'dashboard':
      return yield* dashboard(io, options, first.name);
    default:
      return yield* tunnel(io, first, found.minikube ? SERVICE_SUBNET : '10.96.0.0/16');
  }
}

function* status(io: Io, nodes: readonly MachineSummary[]): Calls {
  const areOn = nodes.every(({ isOn }) => isOn);
  const isUp = nodes[0]?.isOn && (yield* request({ method: 'GET', path: '/version' }, undefined, 5_000)).status === 200;
  const state = (isRunning: unknown): string => (isRunning ? 'Running' : 'Stopped');
  for (const { name, role, isOn } of nodes) {
    const more =
      role === 'worker' ? [] : [`apiserver: ${state(isUp)}`, `kubeconfig: ${isOn ? 'Configured' : 'Stopped'}`];
    const type = role === 'worker' ? 'Worker' : 'Control Plane';
    print(io, [name, `type: ${type}`, `host: ${state(isOn)}`, `kubelet: ${state(isOn)}`, ...more, '']);
  }
  return areOn ? (isUp ? 0 : 2) : 7;
}
