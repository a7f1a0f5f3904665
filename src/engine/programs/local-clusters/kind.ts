/** Source: kubernetes-sigs/kind, pkg/cmd/kind and pkg/cluster/internal/create */

import { durationMs } from '../../api/go-duration.ts';
import { part } from '../../kernel/parts.ts';
import { adminConfig, SERVER } from '../../os/node/credentials.ts';
import { StartError } from '../../os/node/flags.ts';
import { tagOf } from '../../os/node/patch-releases.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import { MANY, readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import type { Io } from '../../os/shell/world.ts';
import { OptionsError } from '../../setup/options.ts';
import { type Run, readFile } from '../laptop/program.ts';
import { fail } from '../node-tools/tool.ts';
import {
  contextOf,
  currentCluster,
  DEFAULT_ACCOUNT,
  machines,
  noteOtherRelease,
  replaceCluster,
  waitFor,
  waitForNodes,
  writeKubeconfig,
} from './cluster.ts';
import { type KindConfig, readKindConfig } from './kind-config.ts';
import { applyExtras } from './kind-extras.ts';

const USAGE = `Usage:
  kind create cluster [--name NAME] [--config FILE] [--wait 60s]
  kind get clusters|nodes|kubeconfig [--name NAME]
  kind export kubeconfig [--name NAME]
  kind load docker-image IMAGE... [--name NAME] [--nodes NODE,...]
  kind load image-archive FILE... [--name NAME] [--nodes NODE,...]
  kind delete cluster [--name NAME]`;

const LOAD: Usage = { options: 'n|name= nodes=', operands: MANY };

export const KIND: Usage = {
  options: 'h|help version',
  ignored: 'v|verbosity= q|quiet',
  commands: {
    'help|': {},
    version: {},
    create: { commands: { cluster: { options: 'n|name= config= image= wait= kubeconfig=', implied: 'retain' } } },
    get: {
      commands: { clusters: {}, nodes: { options: 'n|name= A|all-clusters' }, kubeconfig: { options: 'n|name=' } },
    },
    export: { commands: { kubeconfig: { options: 'n|name= kubeconfig=' } } },
    load: { commands: { 'docker-image': LOAD, 'image-archive': LOAD } },
    delete: {
      commands: {
        cluster: { options: 'n|name= kubeconfig=' },
        clusters: { options: 'A|all kubeconfig=', operands: MANY },
      },
    },
  },
};

export function* kind(argv: readonly string[], io: Io): Run {
  const options = readCommandLine(argv, io, KIND);
  const { command, operands: names } = options;
  const given = options.value('name', 'n') || io.get('KIND_CLUSTER_NAME');
  const name = given || 'kind';
  const found = yield* currentCluster();
  const cluster = found?.tool === 'minikube' ? null : found;
  const meant = cluster?.name === name || options.has('all-clusters') ? cluster : null;
  if (command === 'version' || options.has('version')) return print(io, ['kind v0.31.0 go1.25.5 linux/amd64']);
  if (command === 'help' || options.has('help')) return print(io, [USAGE]);
  switch (command) {
    case 'create cluster':
      return yield* create(io, options, given);
    case 'get clusters':
      return cluster ? print(io, [cluster.name]) : fail(io, 'No kind clusters found.', 0);
    case 'get nodes':
      if (!meant) return fail(io, `No kind nodes found for cluster "${name}".`, 0);
      return print(io, yield* nodeNames(io));
    case 'get kubeconfig':
    case 'export kubeconfig':
      if (!meant) return fail(io, `ERROR: could not locate any control plane nodes for cluster named '${name}'.`);
      if (command === 'get kubeconfig') return print(io, [adminConfig(SERVER, contextOf(meant)).trimEnd()]);
      yield* writeKubeconfig(io, meant, options.value('kubeconfig'));
      return fail(io, `Set kubectl context to "${contextOf(meant)}"`, 0);
    case 'load docker-image':
    case 'load image-archive':
      return yield* part('image-commands').loadDockerImages(io, options, name, meant !== null);
    case 'delete cluster':
      io.err(`Deleting cluster "${name}" ...`);
      return meant ? yield* remove(io, options) : 0;
    default:
      if (!cluster || !(options.has('all', 'A') || names.includes(cluster.name))) return 0;
      yield* remove(io, options);
      return fail(io, `Deleted clusters: ["${cluster.name}"]`, 0);
  }
}

function* nodeNames(io: Io): Run<string[]> {
  return (yield* machines(io)).map(({ name }) => name);
}

function* remove(io: Io, options: Options): Run {
  const names = yield* nodeNames(io);
  yield* replaceCluster(io, null, undefined, options.value('kubeconfig'));
  return fail(io, `Deleted nodes: [${names.map((name) => `"${name}"`).join(' ')}]`, 0);
}

const FAILED = 'ERROR: failed to create cluster: ';

function* create(io: Io, options: Options, givenName: string | undefined): Run {
  const wait = options.value('wait') ?? '0s';
  const waitMs = durationMs(wait);
  if (waitMs === undefined) return fail(io, `ERROR: invalid argument "${wait}" for "--wait" flag`);
  const path = options.value('config');
  const text = path === '-' ? io.input() : path ? yield* readFile(io.path(path)) : undefined;
  if (path && text === undefined)
    return fail(io, `${FAILED}error reading file: open ${path}: no such file or directory`);
  let config: KindConfig;
  try {
    config = readKindConfig(text, givenName, options.value('image'));
  } catch (error) {
    if (!(error instanceof OptionsError || error instanceof StartError)) throw error;
    return fail(io, FAILED + error.message);
  }
  const { name, plan, extras, images, ignored } = config;
  const old = yield* currentCluster();
  if (old?.tool === 'kind' && old.name === name)
    return fail(io, `${FAILED}node(s) already exist for a cluster with the name "${name}"`);
  if (ignored.length > 0) io.err(`Orrery ignores ${ignored.join(', ')}.`);
  if (extras.some(({ mounts }) => mounts.length > 0))
    io.err('Orrery copies the files of extraMounts to the nodes once; later changes are not shared.');
  const cluster = { tool: 'kind', name } as const;
  const release = yield* replaceCluster(io, cluster, plan, options.value('kubeconfig'));
  for (const image of images) if (tagOf(image) !== release) noteOtherRelease(io, `the image ${image}`, release);
  const nodes = plan.options.machines ?? [];
  const controlPlanes = nodes.filter(({ role }) => role === 'control-plane').length;
  const done = (...steps: (string | false)[]): void => {
    for (const step of steps) if (step) io.err(` ✓ ${step}`);
  };
  io.err(`Creating cluster "${name}" ...`);
  done(`Ensuring node image (kindest/node:${release}) 🖼`, `Preparing nodes ${'📦 '.repeat(nodes.length)}`);
  done(controlPlanes > 1 && 'Configuring the external load balancer ⚖️', 'Writing configuration 📜');
  if (!(yield* waitFor(io, DEFAULT_ACCOUNT))) return fail(io, `${FAILED}failed to init node with kubeadm`);
  done(
    'Starting control-plane 🕹️',
    plan.options.networkPlugin !== false && 'Installing CNI 🔌',
    'Installing StorageClass 💾',
  );
  if (!(yield* waitForNodes(io, nodes.length, false))) return fail(io, `${FAILED}failed to join node with kubeadm`);
  for (const node of extras)
    if (!(yield* applyExtras(io, node)))
      return fail(
        io,
        `${FAILED}the control plane does not start with kubeadmConfigPatches; crictl logs on ${node.host} says why`,
      );
  done(controlPlanes > 1 && 'Joining more control-plane nodes 🎮');
  done(nodes.length > controlPlanes && 'Joining worker nodes 🚜');
  if (waitMs > 0) {
    const step = `Waiting ≤ ${wait} for control-plane = Ready ⏳`;
    if (yield* waitForNodes(io, nodes.length, true, waitMs)) done(step);
    else io.err(` ✗ ${step}\n • WARNING: Timed out waiting for Ready ⚠️`);
  }
  const context = contextOf(cluster);
  io.err(`Set kubectl context to "${context}"\nYou can now use your cluster with:\n`);
  return fail(io, `kubectl cluster-info --context ${context}\n\nHave a nice day! 👋`, 0);
}
