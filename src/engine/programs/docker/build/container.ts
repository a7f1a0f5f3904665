/** A step of a build works in a container of the nodes' runtime, which nothing else sees and which ends with the step. */
import { deepEqual } from '../../../api/share.ts';
import { filesOf } from '../../../components/runtime/files.ts';
import { UNKNOWN_IMAGE } from '../../../components/runtime/image.ts';
import { layerOf } from '../../../components/runtime/node-files.ts';
import { createContainerd } from '../../../components/runtime/saved-state.ts';
import { exits } from '../../../components/runtime/software/behaviour.ts';
import type { Container, ContainerdState } from '../../../components/runtime/state.ts';
import { NODE_DNS } from '../../../components/runtime/system-files.ts';
import type { BuiltImage, Layer } from '../../../os/cri/built-image.ts';
import type { MachineConfig } from '../../../os/node/config.ts';
import { type FileRow, putFile, removeTree } from '../../../os/shell/disk.ts';
import { type FileSystem, ROOT, type User } from '../../../os/shell/file-system.ts';

/** An image in the making. */
export type Draft = Pick<BuiltImage, 'base' | 'config' | 'layers'>;

export interface BuildContainer {
  readonly state: ContainerdState;
  readonly container: Container;
  readonly files: FileSystem;
  /** Writes files whoever the container's user is. */
  put(rows: Layer['files']): void;
  /** What differs from the image by now. */
  changes(): Layer['files'];
}

export interface Process {
  readonly user?: User;
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
  /** A file that is not there is assumed to be, because an unknown program may have made it. */
  readonly assumesFiles?: boolean;
}

const ID = '0'.repeat(64);
const NAME = 'buildkitsandbox';
const ADDRESS = '172.17.0.2';
const ROOT_KEY = layerOf(ID);
/** The runtime mounts these, so no layer has them. */
export const MOUNTED = /^\/(dev|proc|sys|etc\/(hosts|hostname|resolv\.conf))(\/|$)/;

const MACHINE: MachineConfig = {
  name: NAME,
  role: 'worker',
  internalIP: ADDRESS,
  cpu: '4',
  memory: '8Gi',
  ephemeralStorage: '100Gi',
  pods: '1',
  apiServer: '',
  manifests: [],
  kubeletVersion: '',
  podSubnet: '',
  serviceSubnet: '',
};

export function openContainer(image: Draft, now: number, process: Process = {}): BuildContainer {
  const state = createContainerd(MACHINE, undefined);
  state.sandboxes.set(ID, {
    id: ID,
    state: 'READY',
    createdAt: now,
    ip: ADDRESS,
    config: {
      name: NAME,
      namespace: '',
      uid: ID,
      attempt: 0,
      hostname: NAME,
      hostNetwork: false,
      labels: {},
      annotations: {},
      portMappings: [],
      dns: NODE_DNS,
    },
  });
  const container = containerOf(image, now, process);
  state.containers.set(ID, container);
  const put = (rows: Layer['files']): void => {
    for (const [path, row] of Object.entries(rows)) {
      if (row.isRemoved) removeTree(state.files, ROOT_KEY + path);
      putFile(state.files, ROOT_KEY + path, row);
    }
  };
  for (const layer of image.layers) put(layer.files);
  const before = rowsBelow(state, ROOT_KEY, new Map());
  return {
    state,
    container,
    files: filesOf(state, container, now),
    put,
    changes: () => differences(before, rowsBelow(state, ROOT_KEY, new Map())),
  };
}

function containerOf(
  image: Draft,
  now: number,
  { user = ROOT, env = {}, cwd = '', assumesFiles = false }: Process,
): Container {
  const { base = 'scratch' } = image;
  return {
    id: ID,
    podSandboxId: ID,
    podUid: ID,
    config: {
      name: NAME,
      attempt: 0,
      image: base,
      // The layers so far lie on its disk instead, where changes to them show.
      built: { ...image, id: ID, digest: ID, layers: [] },
      command: [],
      args: [],
      workingDir: cwd,
      envs: Object.entries(env).map(([key, value]) => ({ key, value })),
      mounts: [],
      ports: [],
      stopSignal: '',
      terminationMessagePath: '',
      terminationMessagePolicy: 'File',
      hash: '',
      security: { uid: user.uid, gid: user.gid, groups: user.groups },
      linux: { cpuRequestMillis: 0, cpuLimitMillis: 0, memoryRequestBytes: 0, memoryLimitBytes: 0, oomScoreAdj: 0 },
    },
    state: 'RUNNING',
    createdAt: now,
    startedAt: now,
    upSince: 0,
    finishedAt: 0,
    exitCode: 0,
    reason: '',
    message: '',
    image: base,
    imageRef: base,
    program: { ...exits({ image: UNKNOWN_IMAGE, argv: [] }, 0), isUnknown: assumesFiles },
    waits: 0,
  };
}

/** What a container has written over its image. */
export const writtenBy = (state: ContainerdState, id: string): Layer['files'] =>
  Object.fromEntries(rowsBelow(state, layerOf(id), new Map()));

type Rows = Map<string, FileRow>;

/** A directory comes before what is in it. */
function rowsBelow(state: ContainerdState, root: string, rows: Rows, directory = root): Rows {
  for (const key of [...state.files.keysBy('directory', directory)].sort()) {
    const path = key.slice(root.length);
    if (MOUNTED.test(path)) continue;
    rows.set(path, state.files.get(key) as FileRow);
    rowsBelow(state, root, rows, key);
  }
  return rows;
}

function differences(before: Rows, after: Rows): Layer['files'] {
  const isThere = (path: string): boolean => path === '' || (after.has(path) && !after.get(path)?.isRemoved);
  const removed = [...before.keys()].filter((path) => !after.has(path) && isThere(path.replace(/\/[^/]*$/, '')));
  return Object.fromEntries([
    ...removed.map((path) => [path, { isRemoved: true }]),
    ...[...after].filter(([path, row]) => !deepEqual(row, before.get(path))),
  ]);
}
