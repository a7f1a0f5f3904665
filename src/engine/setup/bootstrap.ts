import type { KubernetesObject } from '../../model/api/object.ts';
import type { ClusterOptions } from '../../model/cluster.ts';
import { COPIED_AT_MS } from '../../model/dump/cluster-copy.ts';
import type { SavedChoices } from '../../model/protocol/choices.ts';
import { isLarge } from '../../model/runs/sizes.ts';
import { localPathAddon } from '../api/local-path-addon.ts';
import type { revisionOf } from '../components/controllers/history.ts';
import { Backlog } from '../kernel/backlog.ts';
import { Choices } from '../kernel/choices.ts';
import { Heartbeats } from '../kernel/heartbeats.ts';
import { Kernel } from '../kernel/kernel.ts';
import { part } from '../kernel/parts.ts';
import type { Definitions } from '../kernel/types.ts';
import { dnsAddress } from '../os/network/machine-names.ts';
import { accounts, addons, cloudAccounts } from '../os/node/addons.ts';
import { configMaps } from './config-maps.ts';
import { LAPTOP, type MachineLayout } from './machines.ts';
import { autoscalerAddon } from './node-autoscaler.ts';
import { givenImagesOf, installedVersion } from './options.ts';

/** Virtual time that bootstrapping takes at most before now = 0: a minute or two, and more for many nodes. */
const lead = (nodes: number, withAddons: boolean): number => 120_000 + nodes * (withAddons ? 160 : 20);

/** By then an API server answers. */
const CONTROL_PLANE_MS = 5_000;

/**
 * Builds the machines and switches them on; kubeadm creates the addons as soon as the API server answers. The cluster
 * lives through this before now = 0. With `ready: false` the power comes on at 0.
 */
export function bootstrap(...given: Parameters<typeof switchOn>): Kernel {
  const kernel = switchOn(...given);
  if (kernel.now < 0) bootInSteps(kernel, given[2])();
  return kernel;
}

/** Something that is done to a cluster at a certain time of its boot. */
export interface BootStage {
  readonly at: number;
  run(): void;
}

declare module '../kernel/parts.ts' {
  interface Parts {
    'cluster-copy': {
      stagesOfCopy(kernel: Kernel, copy: string, version?: string): BootStage[];
      storable(object: KubernetesObject, version?: string): KubernetesObject | string;
      toRFC3339(ms: number): string;
      readonly revisionOf: typeof revisionOf;
      readonly addons: typeof addons;
      readonly diskDriver: string;
    };
  }
}

/** Each call of the result boots on until `stop` says true, and says whether time 0 has been reached. */
export function bootInSteps(kernel: Kernel, { copy, version }: ClusterOptions): (stop?: () => boolean) => boolean {
  const stages = copy === undefined ? [] : part('cluster-copy').stagesOfCopy(kernel, copy, version);
  return (stop) => {
    while (stages[0] !== undefined) {
      if (!kernel.advanceTo(stages[0].at, stop)) return false;
      stages.shift()?.run();
    }
    return kernel.advanceTo(0, stop);
  };
}

/** Tests put a function here that copies a cluster which has booted before: src/engine/testing/kept-boots.ts. */
export const booting = { boot: bootstrap };

/** The cluster at the moment at which the last of its machines get power. */
export function switchOn(
  definitions: Definitions,
  layout: MachineLayout,
  options: ClusterOptions,
  saved?: SavedChoices,
): Kernel {
  const ready = options.ready ?? true;
  const withAddons = options.addons ?? true;
  const isCopy = options.copy !== undefined;
  const start = ready ? (isCopy ? COPIED_AT_MS : 0) - lead(layout.machines.length, withAddons) : 0;
  const kernel = new Kernel(definitions, options.seed ?? 1, start);
  kernel.choices = new Choices(kernel, saved);
  const { server } = layout;
  const laptop = {
    name: LAPTOP,
    role: 'outside',
    ...installedVersion(options),
    ...givenImagesOf(options),
  };
  kernel.addMachine(LAPTOP, laptop).powered = true;
  kernel.spawn('kubectl', LAPTOP, { server }, undefined, '');
  if (!options.bare) startKubeadm(kernel, layout, options);
  for (const machine of layout.machines) kernel.addMachine(machine.name, machine);
  if ((isLarge(options) || isCopy) && options.shortcuts !== false) takeShortcuts(kernel, null);
  if (ready && isLarge(options)) {
    // Hundreds of workers would spend a tenth of their start on requests that nobody answers yet.
    for (const { name, role } of layout.machines) if (role !== 'worker') kernel.powerOn(name);
    kernel.advanceTo(start + CONTROL_PLANE_MS);
  }
  for (const machine of layout.machines) kernel.powerOn(machine.name);
  return kernel;
}

/**
 * From now on the cluster skips healthy heartbeats when it is quiet, and defers Events when it is busy. A small cluster
 * does neither while it boots, so that it is the same at time 0 with and without shortcuts.
 */
export function takeShortcuts(kernel: Kernel, interruptedAt: number | null = kernel.now): void {
  kernel.heartbeats ??= new Heartbeats(kernel, { interruptedAt });
  kernel.backlog ??= new Backlog(kernel);
}

/** The addons and ConfigMaps of a new cluster. In a cloud, volumes come from its disk driver. */
function installed(layout: MachineLayout, options: ClusterOptions): KubernetesObject[] {
  const { server, podSubnet, serviceSubnet, machines } = layout;
  const { version } = installedVersion(options);
  const dnsIP = dnsAddress(serviceSubnet);
  const endpoint = `${server.split('@')[1]}:6443`;
  const isWanted = ({ metadata: { name } }: KubernetesObject): boolean =>
    (name !== 'kindnet' || options.networkPlugin !== false) && (name !== 'kube-proxy' || options.kubeProxy !== false);
  return [
    ...addons(podSubnet, dnsIP, { endpoint, config: options.proxyConfig }, version).filter(isWanted),
    ...configMaps({ endpoint, podSubnet, serviceSubnet, dnsIP, version }),
    ...(options.profile === 'cloud' ? autoscalerAddon(machines, options) : localPathAddon()),
  ];
}

/** `adapt` changes what is installed, for a tool other than kind. */
export function startKubeadm(
  kernel: Kernel,
  layout: MachineLayout,
  options: ClusterOptions,
  adapt = (objects: KubernetesObject[]): KubernetesObject[] => objects,
): void {
  const pods = (options.addons ?? true) ? installed(layout, options) : [];
  const objects = [...accounts(), ...(options.profile === 'cloud' ? cloudAccounts() : []), ...pods];
  kernel.spawn('kubeadm', LAPTOP, { server: layout.server, objects: adapt(objects) }, undefined, '');
}
