/** Containers that are started alike do the same, so a thousand replicas read their image's configuration once. */
import { agreeIn } from '../../api/share.ts';
import type { ContainerConfig, Mount } from '../../os/cri/messages.ts';
import { HAS_LINKS } from '../../os/shell/disk.ts';
import { filesOf, isFromImage } from './files.ts';
import { freeDiskBytes } from './node-files.ts';
import { neighboursOf, programsOf } from './processes.ts';
import { findProgram, launchOf, variableOf } from './programs.ts';
import type { Behaviour } from './software/behaviour.ts';
import type { Container, ContainerdState, Running } from './state.ts';

interface KnownProgram {
  readonly config: ContainerConfig;
  /** The variables that the program has read. */
  readonly variables: readonly (readonly [name: string, value: string | undefined])[];
  readonly program: Behaviour;
}

/** By image, the newest first. This only saves time. */
const known = new Map<string, readonly KnownProgram[]>();
const MAX_IMAGES = 500;
const MAX_OF_IMAGE = 8;

/** What the container's own process does; a string says why it cannot be started. */
export function programOf(state: ContainerdState, container: Container): Behaviour | string {
  const { config } = container;
  const isUsualDisk = freeDiskBytes(state) > 0 && !state.files.has(HAS_LINKS);
  const earlier = known.get(config.image) ?? [];
  if (isUsualDisk)
    for (const one of earlier)
      if (isStartedAlike(one, config) && isUndisturbed(state, container, one.program)) return one.program;

  let isGeneral = isUsualDisk;
  const variables = new Map<string, string | undefined>();
  const files = filesOf(state, container, 0, (path) => {
    isGeneral &&= isFromImage(container, path);
  });
  const launch = launchOf(state, container, files);
  const program = findProgram(state, container, files, {
    ...launch,
    chance: () => {
      isGeneral = false;
      return launch.chance();
    },
    env: (name) => {
      variables.set(name, launch.env(name));
      return variables.get(name);
    },
  });
  if (isGeneral && typeof program !== 'string' && isUndisturbed(state, container, program)) {
    if (known.size >= MAX_IMAGES) known.clear();
    known.set(config.image, [{ config, variables: [...variables], program }, ...earlier].slice(0, MAX_OF_IMAGE));
  }
  return program;
}

/** Whether no neighbour has a port that the program wants. One that exits may do so for that very reason. */
function isUndisturbed(state: ContainerdState, container: Container, { component, kind, ports }: Behaviour): boolean {
  if (kind !== 'exit' && (component !== undefined || ports.length === 0)) return true;
  const isOnHost = state.sandboxes.get(container.podSandboxId)?.config.hostNetwork;
  if (!isOnHost && !state.containers.hasAny('sandbox', container.podSandboxId)) return true;
  const isInTheWay = ({ program }: Running): boolean =>
    kind === 'exit' || ports.some((port) => program.ports.includes(port));
  return !neighboursOf(state, container).some((other) => programsOf(other).some(isInTheWay));
}

const READ_AT_START = [
  'description',
  'built',
  'workingDir',
  'isTask',
  'terminationMessagePath',
  'command',
  'args',
  'ports',
  'onlyProbedPorts',
  'security',
  'stdin',
  'isPipe',
] as const;

function isStartedAlike({ config: a, variables }: KnownProgram, b: ContainerConfig): boolean {
  return (
    agreeIn(READ_AT_START, a, b) &&
    a.linux.memoryLimitBytes === b.linux.memoryLimitBytes &&
    a.mounts.length === b.mounts.length &&
    a.mounts.every((mount, i) => coversAlike(mount, b.mounts[i] as Mount)) &&
    (a.envs === b.envs || variables.every(([name, value]) => variableOf(b, name) === value))
  );
}

const coversAlike = (a: Mount, b: Mount): boolean =>
  a.containerPath === b.containerPath &&
  !a.files === !b.files &&
  (a.files?.[''] === undefined) === (b.files?.[''] === undefined);
