/** minikube with the docker driver on Linux. Source: kubernetes/minikube, cmd/minikube/cmd */

import type { MachineSpec } from '../../../model/cluster.ts';
import { VERSIONS } from '../../../model/versions/releases.ts';
import { standardClass } from '../../api/local-path-addon.ts';
import { LOCAL_PATH, MINIKUBE_HOST_PATH } from '../../api/volumes.ts';
import { modelledMinorOf } from '../../os/node/patch-releases.ts';
import { NotModelled, warn } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import { quoted } from '../../os/shell/state.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import { MANY, readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import type { Io, Run } from '../../os/shell/world.ts';
import { type Run as Calls, request } from '../laptop/program.ts';
import { NO_BUILDS } from '../laptop/programs/ssh.ts';
import { fail } from '../node-tools/tool.ts';
import {
  currentCluster,
  DEFAULT_ACCOUNT,
  type LocalCluster,
  machines,
  noteOtherRelease,
  replaceCluster,
  waitFor,
  waitForNodes,
  writeKubeconfig,
} from './cluster.ts';
import type { MachineSummary } from './machines.ts';
import { addons, dashboard, setAddon } from './minikube-addons.ts';
import { service, tunnel } from './minikube-services.ts';

const VERSION = 'v1.38.1';
const USAGE = `Usage:
  minikube start [--nodes N] [-p NAME] | status | stop | delete
  minikube ip | service NAME [--url] | service list | tunnel | dashboard
  minikube addons list | enable NAME | disable NAME
  minikube ssh [COMMAND] | kubectl -- ARGS`;
export const MINIKUBE: Usage = {
  options: 'p|profile= h|help',
  ignored: 'alsologtostderr logtostderr v=',
  commands: {
    'help|': {},
    version: { options: 'short' },
    start: {
      options: 'n|nodes= addons= d|driver|vm-driver= kubernetes-version= wait=',
      implied: 'force interactive',
      ignored: `cpus= memory|m= disk-size= c|container-runtime= cni= network-plugin= extra-config=
        feature-gates= insecure-registry= registry-mirror= image-repository= image-mirror-country= base-image= ports=
        listen-address= apiserver-ips= apiserver-names= apiserver-port= mount mount-string= embed-certs ha vm
        delete-on-failure no-vtx-check namespace= network= subnet= static-ip= service-cluster-ip-range= dns-domain=
        docker-env= wait-timeout= gpus= install-addons`,
    },
    status: {},
    stop: { options: 'all' },
    delete: { options: 'all', implied: 'purge' },
    ip: { options: 'n|node=' },
    ssh: { options: 'n|node=', operands: MANY },
    addons: { operands: 2 },
    service: { options: 'n|namespace= all url https', operands: MANY },
    dashboard: { options: 'port= url' },
    tunnel: { implied: 'c|cleanup', ignored: 'bind-address=' },
  },
};
const MOST_NODES = 100;

export function* minikube(argv: readonly string[], io: Io): Run {
  if (argv[1] === 'kubectl') return { script: quoted(['kubectl', ...argv.slice(argv[2] === '--' ? 3 : 2)]) };
  if (/^(image|docker-env|podman-env|cache)$/.test(argv[1] ?? '')) throw new Failure(NO_BUILDS);
  const options = readCommandLine(argv, io, MINIKUBE);
  const { command: verb, operands: args } = options;
  const profile = options.value('p', 'profile') ?? 'minikube';
  if (verb === 'version') return print(io, [options.has('short') ? VERSION : `minikube version: ${VERSION}`]);
  if (verb === 'help' || options.has('help', 'h')) return print(io, [USAGE]);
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
    const stopping = nodes.map(({ name }) => `✋  Stopping node "${name}"  ...`);
    return print(io, [...stopping, `🛑  ${nodes.length} node${nodes.length === 1 ? '' : 's'} stopped.`]);
  }
  if (verb === 'delete') {
    yield* replaceCluster(io, null);
    return print(io, [
      `🔥  Deleting "${profile}" in docker ...`,
      `💀  Removed all traces of the "${profile}" cluster.`,
    ]);
  }
  if (!first?.isOn)
    return fail(io, `🤷  The control-plane node ${first?.name} host is not running: state=Stopped\n${hint}`, 83);
  const node = options.value('node') ?? first.name;
  const chosen = nodes.find(({ name }) => name === node || name.endsWith(`-${node}`));
  if (chosen === undefined) return fail(io, `❌  Exiting due to GUEST_NODE_RETRIEVE: Could not find node ${node}`, 80);
  switch (verb) {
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
      return yield* tunnel(io, first);
  }
}

function* start(io: Io, options: Options, name: string, existing: LocalCluster | undefined): Calls {
  const count = Number(options.value('nodes', 'n') ?? 1);
  if (!/^[a-z\d][-a-z\d]{0,50}[a-z\d]$/.test(name))
    return fail(io, `❌  Exiting due to MK_USAGE: Profile name '${name}' is not valid`, 14);
  if (!Number.isInteger(count) || count < 1 || count > MOST_NODES)
    return fail(io, `❌  Exiting due to MK_USAGE: --nodes has to be a number from 1 to ${MOST_NODES}`, 14);
  const driver = options.value('driver') ?? 'docker';
  if (driver !== 'docker') warn(io, `the driver ${driver}`, 'docker is used');
  if (/^(false|none)$/.test(options.value('wait') ?? ''))
    warn(io, 'a start without waiting', 'minikube waits until the nodes are ready');
  if (existing && options.has('nodes'))
    io.err('❗  You cannot change the number of nodes for an existing minikube cluster.');
  const cluster = existing ?? { tool: 'minikube', name };
  const wanted = wantedRelease(options.value('kubernetes-version'));
  const version = wanted && modelledMinorOf(wanted);
  const planned = { machines: specsOf(name, count), ...(version && { version }) };
  if (existing) yield* writeKubeconfig(io, cluster);
  else yield* replaceCluster(io, cluster, { options: planned, publishedPorts: {} });
  const nodes = yield* machines(io, true);
  const release = nodes[0]?.kubeletVersion ?? '';
  if (wanted && !`${release}.`.startsWith(`${wanted}.`)) {
    if (existing) warn(io, 'changing the version of an existing minikube cluster', 'it keeps its version');
    else noteOtherRelease(io, wanted, release);
  }
  print(io, [
    `😄  minikube ${VERSION} on Linux`,
    `✨  Using the docker driver based on ${existing ? 'existing profile' : 'user configuration'}`,
    `👍  Starting "${name}" primary control-plane node in "${name}" cluster`,
    existing ? `🔄  Restarting existing docker container for "${name}" ...` : '🔥  Creating docker container ...',
    `📦  Preparing Kubernetes ${release} on containerd ...`,
  ]);
  const isUp = yield* waitFor(io, DEFAULT_ACCOUNT);
  print(io, ['🔗  Configuring CNI (Container Networking Interface) ...', '🔎  Verifying Kubernetes components...']);
  if (!isUp || !(yield* waitForNodes(io, nodes.length, true)))
    return fail(io, '❌  Exiting due to GUEST_START: the nodes did not become ready', 80);
  if (!existing) yield* replaceStandardClass(io);
  const enabled = ['storage-provisioner', 'default-storageclass'];
  for (const addon of options.values('addons').flatMap((list) => list.split(',')))
    if ((yield* setAddon(io, addon, true, name)) === 0) enabled.push(addon);
  return print(io, [
    `🌟  Enabled addons: ${enabled.join(', ')}`,
    `🏄  Done! kubectl is now configured to use "${name}" cluster and "default" namespace by default`,
  ]);
}

/** What `--kubernetes-version` asks for. `stable` is the default, which is the laptop's version. */
function wantedRelease(text: string | undefined): string | undefined {
  if (text === 'latest' || text === 'newest') return `v${VERSIONS.at(-1)}`;
  return text === 'stable' ? undefined : text?.replace(/^(?=\d)/, 'v');
}

/** minikube's class binds a claim at once, where kind's waits for a pod. */
function* replaceStandardClass(io: Io): Calls<void> {
  const path = '/apis/storage.k8s.io/v1/storageclasses';
  yield* waitFor(io, `${path}/standard`);
  yield* request({ method: 'DELETE', path: `${path}/standard` });
  const body = { ...standardClass(LOCAL_PATH), provisioner: MINIKUBE_HOST_PATH, volumeBindingMode: 'Immediate' };
  yield* request({ method: 'POST', path, body });
}

const specsOf = (name: string, count: number): MachineSpec[] =>
  Array.from({ length: count }, (_, i) => ({
    name: i === 0 ? name : `${name}-m${String(i + 1).padStart(2, '0')}`,
    role: i === 0 ? 'control-plane' : 'worker',
    internalIP: `192.168.49.${i + 2}`,
    taints: [],
    labels: { 'minikube.k8s.io/name': name, 'minikube.k8s.io/primary': String(i === 0) },
  }));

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
