/** Source: moby/moby daemon/create.go, container.go and names.go */
import { asBuilt } from '../../../components/runtime/built/image.ts';
import { newId } from '../../../components/runtime/ids.ts';
import { storeImage } from '../../../components/runtime/image-store.ts';
import { imageFor } from '../../../components/runtime/images.ts';
import type { Container } from '../../../components/runtime/state.ts';
import { sha256Hex } from '../../../kernel/sha256.ts';
import type { NamedImage } from '../../../os/cri/built-image.ts';
import { type GivenImages, givenImage } from '../../../os/cri/image-description.ts';
import type { ContainerConfig, CreateContainerResponse, PodSandboxConfig } from '../../../os/cri/messages.ts';
import type { MachineConfig } from '../../../os/node/config.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import type { ContainerSpec } from '../container-spec.ts';
import type { LaptopContainer } from '../laptop-containers.ts';
import { randomName } from './names.ts';
import { tell } from './runtime.ts';
import { containerOf, containersOf, type Daemon, type Handler, keepContainers, update } from './state.ts';
import { prepareMounts } from './volumes.ts';

const LEAST_MEMORY_BYTES = 6 * 1_048_576;
/** Every list of them is copied for each change, and a loop in a script could make any number. */
const MOST_CONTAINERS = 200;

export const create: Handler<'create'> = (daemon, { spec, image }) => {
  const { env } = daemon;
  const { config: given } = asBuilt(image.content);
  const entrypoint = spec.entrypoint === undefined ? given.entrypoint : [spec.entrypoint].filter(Boolean);
  const cmd = spec.args.length > 0 || spec.entrypoint !== undefined ? spec.args : given.cmd;
  check(daemon, spec, image, [...entrypoint, ...cmd]);
  const name =
    spec.name === undefined
      ? randomName(
          () => env.random(),
          (one) => ownerOf(daemon, one) !== undefined,
        )
      : freeName(daemon, spec.name);
  const exposed = [...new Set([...given.exposedPorts, ...spec.exposed, ...spec.ports.map(({ port }) => port)])];
  const row = createInRuntime(daemon, name, image, configOf(name, spec, exposed));
  const container: LaptopContainer = {
    id: row.id,
    name,
    spec,
    imageId: image.id,
    entrypoint,
    cmd,
    labels: { ...given.labels, ...spec.labels },
    exposed,
    mounts: prepareMounts(daemon, row, spec.mounts, given.volumes),
    state: 'created',
    createdAt: env.wallNow,
    exitCode: 0,
    isOomKilled: false,
    error: '',
    restarts: 0,
    backoffMs: 0,
    published: [],
    addresses: { [spec.network]: '' },
  };
  keepContainers(daemon, [...containersOf(daemon), container]);
  return { id: row.id };
};

function check(daemon: Daemon, spec: ContainerSpec, { content }: NamedImage, argv: readonly string[]): void {
  const { workingDir = '/', memoryBytes } = spec;
  const software = imageFor({ image: typeof content === 'string' ? content : (content.base ?? 'scratch') });
  if (containersOf(daemon).length >= MOST_CONTAINERS)
    throw new NotModelled(`a laptop with more than ${MOST_CONTAINERS} containers`);
  if (!workingDir.startsWith('/'))
    throw new Failure(`the working directory '${workingDir}' is invalid, it needs to be an absolute path`);
  if (memoryBytes > 0 && memoryBytes < LEAST_MEMORY_BYTES) throw new Failure('Minimum memory limit allowed is 6MB');
  if (argv.length === 0 && (software.known || spec.entrypoint === '')) throw new Failure('no command specified');
  if (software.component !== undefined) throw new NotModelled(`a component of Kubernetes outside a cluster`);
  const targets = spec.mounts.map(({ target }) => target);
  const twice = targets.find((target, i) => targets.indexOf(target) < i);
  if (twice) throw new Failure(`Duplicate mount point: ${twice}`);
}

/** The id of the container that has a name. The nodes are containers too. */
function ownerOf(daemon: Daemon, name: string): string | undefined {
  const machines = (daemon.env.machineConfigs?.() ?? []) as MachineConfig[];
  const isNode = machines.some((one) => one.name === name && one.internalIP && !one.isInCloud && !one.isRemoved);
  return isNode ? sha256Hex(`container ${name}`) : containersOf(daemon).find((one) => one.name === name)?.id;
}

function freeName(daemon: Daemon, wanted: string): string {
  const name = wanted.replace(/^\//, '');
  if (!/^[a-zA-Z0-9][a-zA-Z0-9_.-]+$/.test(name))
    throw new Failure(`Invalid container name (${wanted}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`);
  const owner = ownerOf(daemon, name);
  if (owner === undefined) return name;
  throw new Failure(
    `Conflict. The container name "/${name}" is already in use by container "${owner}". You have to remove (or rename) that container to be able to reuse that name.`,
  );
}

export const rename: Handler<'rename'> = (daemon, { id, name }) => {
  if (containerOf(daemon, id).name === name)
    throw new Failure('Renaming a container with the same name as its current name');
  update(daemon, id, { name: freeName(daemon, name) });
  return {};
};

function configOf(name: string, spec: ContainerSpec, exposed: readonly string[]): Omit<ContainerConfig, 'image'> {
  const { entrypoint, args, isInteractive, hasTty, isDetached, memoryBytes, cpuMillis } = spec;
  const variables = Object.entries({ ...(hasTty && { TERM: 'xterm' }), ...spec.env });
  // A program that the model does not know is taken to end if somebody waits for it and publishes no port of it.
  const isTask = !isDetached && args.length > 0 && spec.ports.length === 0 && !spec.publishesAll;
  return {
    name,
    attempt: 0,
    command: entrypoint === undefined ? [] : [entrypoint, ...args].slice(entrypoint === '' ? 1 : 0),
    args: entrypoint === undefined ? args : [],
    workingDir: spec.workingDir ?? '',
    envs: variables.map(([key, value]) => ({ key, value })),
    mounts: [],
    ports: exposed.map((port) => Number.parseInt(port, 10)),
    stopSignal: spec.stopSignal ?? '',
    terminationMessagePath: '',
    terminationMessagePolicy: 'File',
    hash: '',
    ...((isInteractive || hasTty) && { stdin: isInteractive && !isDetached ? 'once' : 'open' }),
    ...(isInteractive && !hasTty && { isPipe: true }),
    ...(isTask && { isTask }),
    // The number of `--user` is looked up at each start. Until then, any number keeps the image's own user out.
    security: { ...(spec.isReadOnly && { isReadOnly: true }), ...(spec.user && { uid: 0 }) },
    linux: {
      cpuRequestMillis: 0,
      cpuLimitMillis: cpuMillis,
      memoryRequestBytes: 0,
      memoryLimitBytes: memoryBytes,
      oomScoreAdj: 0,
    },
  };
}

/** Docker gives a container its address and its host name itself, so the sandbox needs no network plugin. */
function createInRuntime(
  daemon: Daemon,
  name: string,
  { id, names, content }: NamedImage,
  config: Omit<ContainerConfig, 'image'>,
): Container {
  const { state, env } = daemon;
  const { runtime } = state;
  const uid = newId(env);
  const pod: PodSandboxConfig = {
    name,
    namespace: 'moby',
    uid,
    attempt: 0,
    hostname: '',
    hostNetwork: false,
    labels: {},
    annotations: {},
    portMappings: [],
  };
  runtime.sandboxes.set(uid, { id: uid, config: pod, state: 'READY', createdAt: env.wallNow, ip: '' });
  const image = typeof content === 'string' ? content : (names[0] ?? `docker.io/library/${id.slice(7, 19)}:latest`);
  const laptop = env.machineAt?.(env.host)?.config as GivenImages;
  const description = givenImage(laptop, image) || undefined;
  if (typeof content === 'string') storeImage(runtime.images, image, description);
  else tell(daemon, { type: 'changeImages', add: [{ id, names: [image], content }] });
  const whole = { ...config, image, ...(typeof content === 'string' && description && { description }) };
  const request = { type: 'createContainer', requestId: 0, podSandboxId: uid, config: whole } as const;
  const { containerId, error } = tell(daemon, request) as CreateContainerResponse;
  // The container keeps what it needs of its image, and the laptop's images are in local-images.ts.
  runtime.images.clear();
  delete runtime.contents;
  if (error === undefined) return runtime.containers.get(containerId) as Container;
  runtime.sandboxes.delete(uid);
  const user = typeof content === 'string' ? '' : content.config.user;
  throw new Failure(
    error.endsWith('no users found') ? `unable to find user ${user}: no matching entries in passwd file` : error,
  );
}
