import { createContainerd } from '../../../components/runtime/saved-state.ts';
import type { Container, ContainerdState } from '../../../components/runtime/state.ts';
import { type Effect, type Env, type Message, send } from '../../../kernel/types.ts';
import type { ContainerStatus } from '../../../os/cri/messages.ts';
import type { MachineConfig } from '../../../os/node/config.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { PUBLISHED_PORTS } from '../../laptop/ports.ts';
import type { Laptop } from '../../laptop/state.ts';
import { CONTAINERS, type LaptopContainer } from '../laptop-containers.ts';
import type { Asked, DockerCalls } from './messages.ts';

/** dockerd. What the `docker` command lists is among the laptop's notes, so that reading it takes no request. */
export interface DockerdState {
  /** During a step its disk is the laptop's, which is what makes a bind mount live in both directions. */
  readonly runtime: Omit<ContainerdState, 'files'> & { files: ContainerdState['files'] };
  /** The requests that are answered when a container ends. */
  waiters: readonly Waiter[];
  /** The port of the laptop that `-P` tries next. */
  nextPort: number;
}

export interface Waiter {
  readonly requestId: number;
  readonly containerId: string;
}

/** The daemon during one step. */
export interface Daemon {
  readonly state: DockerdState;
  readonly laptop: Laptop;
  readonly message: Message;
  readonly env: Env;
  readonly effects: Effect[];
  /** Called when the main process of a container has ended. */
  onExit(status: ContainerStatus): void;
}

/** Undefined means that the answer is sent later. A `Failure` is a refusal. */
export type Handler<Verb extends keyof DockerCalls> = (
  daemon: Daemon,
  asked: Asked<Verb>,
  requestId: number,
) => DockerCalls[Verb]['result'] | undefined;

export const CLIENT = 'kubectl@laptop';
/** The range from which Linux takes a port when any will do. */
export const FIRST_FREE_PORT = 32_768;
export const LAST_FREE_PORT = 60_999;

const MACHINE: MachineConfig = {
  name: 'laptop',
  role: 'outside',
  internalIP: '172.17.0.1',
  cpu: '8',
  memory: '16Gi',
  ephemeralStorage: '100Gi',
  pods: '0',
  apiServer: '',
  manifests: [],
  kubeletVersion: '',
  podSubnet: '172.17.0.0/16',
  serviceSubnet: '10.96.0.0/16',
};

export function createDockerd(): DockerdState {
  const runtime = createContainerd(MACHINE, undefined);
  runtime.images.clear();
  return { runtime, waiters: [], nextPort: FIRST_FREE_PORT };
}

export const containersOf = ({ laptop }: Daemon): readonly LaptopContainer[] =>
  (laptop.notes.get(CONTAINERS)?.value ?? []) as readonly LaptopContainer[];

export function containerOf(daemon: Daemon, id: string): LaptopContainer {
  const found = containersOf(daemon).find((one) => one.id === id);
  if (found === undefined) throw new Failure(`No such container: ${id}`);
  return found;
}

/** The same container as the runtime has it. */
export const rowOf = (daemon: Daemon, id: string): Container =>
  daemon.state.runtime.containers.get(containerOf(daemon, id).id) as Container;

export function keepContainers({ laptop }: Daemon, all: readonly LaptopContainer[]): void {
  laptop.notes.set(CONTAINERS, { value: all });
  const ports = all.flatMap(({ published }) => published.filter(({ port }) => port.endsWith('/tcp')));
  laptop.notes.set(PUBLISHED_PORTS, { value: ports.map(({ hostPort }) => hostPort) });
}

export function update(daemon: Daemon, id: string, change: Partial<LaptopContainer>): void {
  keepContainers(
    daemon,
    containersOf(daemon).map((one) => (one.id === id ? { ...one, ...change } : one)),
  );
}

export function respond({ effects }: Daemon, requestId: number, result: object, delayMs?: number): void {
  effects.push(send(CLIENT, { type: 'machineResponse', reply: true, requestId, result }, { delayMs, periodic: false }));
}
