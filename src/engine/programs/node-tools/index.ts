import { type Access, writing } from '../../../model/protocol/access.ts';
import { filesOf } from '../../components/runtime/files.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { part } from '../../kernel/parts.ts';
import { hostOf, type Message } from '../../kernel/types.ts';
import { machineFor } from '../../os/network/machine-names.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import type { MachineQueries, MachineQuery, MachineRequest, MachineResponse } from '../../os/node/machine-requests.ts';
import { nodeFiles } from '../../os/node/node-files.ts';
import type { Disk } from '../../os/shell/disk.ts';
import type { FileSystem } from '../../os/shell/file-system.ts';
import { networkOf } from '../../packets/machine-network.ts';
import type { Site } from '../../packets/site.ts';
import type { TypedRequest } from '../../packets/target.ts';
import { laptopFiles } from '../laptop/files.ts';
import type { FaultControls, FilePlace, Installer } from '../laptop/part.ts';
import { type Laptop, newLaptop } from '../laptop/state.ts';
import { askFrom, machineNamed } from './network.ts';

/** A request as it arrives at a machine. */
export interface Arrival {
  readonly site: Site;
  readonly message: Message<MachineRequest>;
  readonly laptop: Laptop;
  readonly faults: FaultControls;
  /** Hands a request to the network, which answers the message when that is over. */
  readonly send: (request: TypedRequest) => void;
}

/** How each kind of query is answered. Undefined means that the answer is sent later. */
export type Answerers = {
  [Kind in keyof MachineQueries]?: (
    query: MachineQueries[Kind]['asked'],
    arrival: Arrival,
  ) => MachineQueries[Kind]['result'] | undefined;
};

declare module '../../os/node/administration.ts' {
  interface Administration {
    readonly answerers: Answerers;
  }
}

declare module '../../kernel/parts.ts' {
  interface Parts {
    'workshop-tools': Installer;
    'local-clusters': Installer & { readonly answerers: Answerers };
  }
}

function answerersOf(kind: MachineQuery['kind']): Answerers {
  if (kind in ANSWERERS) return ANSWERERS;
  return part(
    ['machines', 'replaceCluster', 'nodeImages', 'givenImages', 'docker'].includes(kind)
      ? 'local-clusters'
      : 'administration',
  ).answerers;
}

const ANSWERERS: Answerers = {
  find: ({ name }, { site }) => machineNamed(site, name)?.name ?? null,
  network: ({ question }, { site, message, send }) => {
    const asked = askFrom(site, message.from === message.to ? undefined : hostOf(message.to), question);
    return 'target' in asked ? void send(asked) : asked;
  },
  apiServer: ({ name }, { site, message, laptop }) => {
    const { kernel } = site;
    const here = message.from === message.to ? undefined : hostOf(message.to);
    const near =
      here && machineFor(kernel.machine(here).config as MachineConfig, name, filesOn(site, here, laptop.files));
    const machine = machineNamed(site, near ?? name)?.name;
    if (machine === undefined) return null;
    return ['apiserver', 'load-balancer'].some((one) => kernel.processes.has(`${one}@${machine}`))
      ? 'server'
      : 'machine';
  },
};

/** Answers a request that has arrived at a machine. `laptop` is absent until somebody has typed. */
export function answerMachineRequest(
  site: Site,
  delivered: Message,
  send: Arrival['send'],
  faults: FaultControls,
  laptop = newLaptop(),
): void {
  const { host } = delivered.body as MachineRequest;
  const message = (host ? { ...delivered, to: `machine@${host}` } : delivered) as Message<MachineRequest>;
  if (!site.kernel.processes.has(message.to)) return;
  const { query } = message.body;
  const answer = answerersOf(query.kind)[query.kind] as
    | ((query: MachineQuery, arrival: Arrival) => unknown)
    | undefined;
  const changesOf = (): number => (query.kind === 'tool' ? changesOn(site, hostOf(message.to), laptop) : 0);
  const before = changesOf();
  const result = answer?.(query, { site, message, laptop, faults, send });
  const access = changesOf() === before ? undefined : writing('machines');
  if (result !== undefined) respondTo(site.kernel, message, result, access);
}

/** Grows when a tool changes its machine, which it does by writing a file or by sending a message to a process. */
function changesOn({ kernel }: Site, host: string, laptop: Laptop): number {
  const disk = networkOf(kernel, host).runtime?.files ?? laptop.files;
  return disk.changes + kernel.nextMessageId;
}

export function respondTo(kernel: Kernel, request: Message<MachineRequest>, result: unknown, access?: Access): void {
  const { from, to, body } = request;
  const { requestId, caller } = body;
  const done: MachineResponse = {
    type: 'machineResponse',
    reply: true,
    requestId,
    result,
    ...(caller && { caller }),
    ...(access && { forDisplay: access }),
  };
  const sender = body.host ? from : to;
  kernel.post(sender, from, done, kernel.arrival(sender, from, kernel.now), kernel.current, false);
}

/** A machine without containers keeps its files on the laptop's disk. */
export function filesOn({ kernel }: Site, host: string, spare: Disk): FileSystem {
  const config = kernel.machine(host).config as MachineConfig;
  const { runtime } = networkOf(kernel, host);
  return nodeFiles(runtime ? { ...runtime, config } : { config, files: spare }, kernel.now, runtime ? '' : `${host}:`);
}

/** The files of the computer that a terminal is logged in to, for somebody who only looks. */
export function filesSeenAt(laptop: Laptop, terminal: string, site: Site): FileSystem {
  const host = laptop.shells.get(terminal)?.host;
  return host === undefined ? laptopFiles(laptop) : filesOn(site, host, laptop.files);
}

export function nodeFile(
  site: Site,
  laptop: Laptop | undefined,
  path: string,
  { node, container }: FilePlace,
): string | undefined {
  const { kernel } = site;
  if (!kernel.machines.has(node)) return undefined;
  if (container === undefined) return filesOn(site, node, (laptop ?? newLaptop()).files).readFile(path);
  const { runtime } = networkOf(kernel, node);
  const running = [...(runtime?.containers.values() ?? [])].find(
    ({ podUid, config, state }) => podUid === container.podUid && config.name === container.name && state === 'RUNNING',
  );
  return runtime && running && filesOf(runtime, running, kernel.now).readFile(path);
}
