/** What kind and minikube do to the machines: one cluster takes the place of another, and the laptop stays. */

import type { ActiveFault, ClusterOptions } from '../../../model/cluster.ts';
import { type KubernetesVersion, nearestVersion } from '../../../model/versions/releases.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Process } from '../../kernel/types.ts';
import type { GivenImages } from '../../os/cri/image-description.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { forgetEntry } from '../../packets/entry.ts';
import { forgetNetworks } from '../../packets/machine-network.ts';
import type { Site } from '../../packets/site.ts';
import { startKubeadm } from '../../setup/bootstrap.ts';
import { LAPTOP, planMachines } from '../../setup/machines.ts';
import { givenImagesOf } from '../../setup/options.ts';
import type { KubectlState } from '../api-client/state.ts';
import { DOCKERD } from '../laptop/program.ts';
import type { Answerers } from '../node-tools/index.ts';
import { asMinikubeNode, minikubeObjects, type Network } from './minikube-cluster.ts';

export interface ClusterPlan {
  readonly options: ClusterOptions;
  /** By machine: the ports of the laptop that lead to it. */
  readonly publishedPorts: Readonly<Record<string, NonNullable<MachineConfig['publishedPorts']>>>;
  /** Makes it a cluster of minikube. */
  readonly minikubeNetwork?: Network;
}

export interface MachineSummary extends Pick<MachineConfig, 'name' | 'role' | 'internalIP' | 'kubeletVersion'> {
  readonly isOn: boolean;
}

declare module '../../os/node/machine-requests.ts' {
  interface MachineQueries {
    /** Lists the machines, after switching them on or off if `power` is given. */
    readonly machines: { readonly asked: { readonly power?: boolean }; readonly result: readonly MachineSummary[] };
    /** What the options that the laptop passes on to every cluster say of images. */
    readonly givenImages: { readonly asked: object; readonly result: GivenImages };
    /** Without a plan there is no cluster afterwards. The result is the plan's version, or else the laptop's. */
    readonly replaceCluster: { readonly asked: { readonly plan?: ClusterPlan }; readonly result: KubernetesVersion };
  }
}

const KUBECTL = `kubectl@${LAPTOP}`;
const SYSTEM_NAMESPACE = /^(kube-|local-path-storage$)/;

export const ANSWERS: Answerers = {
  machines: ({ power }, { site: { kernel }, faults }) =>
    namesIn(kernel).flatMap((name) => {
      const machine = kernel.machine(name);
      const { role, internalIP, kubeletVersion, isRemoved } = machine.config as MachineConfig;
      if (isRemoved) return [];
      if (power) for (const { id } of powerFaultsOf(faults.active(), name)) faults.heal(id);
      if (power !== undefined) kernel[power ? 'powerOn' : 'powerOff'](name);
      return { name, role, internalIP, kubeletVersion, isOn: machine.powered };
    }),
  givenImages: (_, { site }) => givenImagesOf(laptopIn(site.kernel)),
  replaceCluster: ({ plan }, { site }) => {
    const { kernel } = site;
    const news = { type: 'machineNews', isNewData: true, replaced: hasWork(site) ? 'work' : 'nothing' } as const;
    removeMachines(kernel);
    kernel.post(KUBECTL, `machine@${LAPTOP}`, news, kernel.now, kernel.current, false);
    const laptop = laptopIn(kernel);
    const version = plan?.options.version ?? nearestVersion(laptop.version);
    const kept = { version, ...givenImagesOf(laptop) };
    if (plan) addMachines(kernel, { ...plan, options: { ...plan.options, ...kept } });
    return version;
  },
};

/** The faults that keep just this machine without power. */
export const powerFaultsOf = (faults: readonly ActiveFault[], name: string): ActiveFault[] =>
  faults.filter(({ fault }) => /^node-(power-off|reboot)$/.test(fault.kind) && [fault.target].flat()[0] === name);

const laptopIn = (kernel: Kernel): MachineConfig => kernel.machine(LAPTOP).config as MachineConfig;

const namesIn = (kernel: Kernel): string[] => [...kernel.machines.keys()].filter((name) => name !== LAPTOP);

/** Whether somebody has created something that they may want to go back to. */
const hasWork = (site: Site): boolean =>
  'Namespace Pod Deployment StatefulSet DaemonSet Job CronJob Service ConfigMap Secret PersistentVolumeClaim Role'
    .split(' ')
    .flatMap((kind) => site.list(kind))
    .some(
      ({ metadata: { name = '', namespace = name } }) =>
        !SYSTEM_NAMESPACE.test(namespace) && !['default', 'kubernetes', 'kube-root-ca.crt'].includes(name),
    );

function removeMachines(kernel: Kernel): void {
  kernel.cutWires = null;
  kernel.disturbances = null;
  kernel.failing.clear();
  const stays = (address: string): boolean => address === KUBECTL || address === DOCKERD;
  for (const process of [...kernel.processes.values()]) if (!stays(process.address)) kernel.endProcess(process);
  // Nothing of the old cluster may reach a new machine of the same name. Timers have ended with their processes.
  kernel.agenda.takeBack(({ to, body }) => !stays(to) && body.type !== 'timer');
  kernel.connections.hanging.clear();
  kernel.connections.dialling.clear();
  for (const name of namesIn(kernel)) kernel.machines.delete(name);
  forgetNetworks(kernel);
  forgetEntry(kernel);
}

function addMachines(kernel: Kernel, { options, publishedPorts, minikubeNetwork: network }: ClusterPlan): void {
  const layout = planMachines(options);
  const kubectl = kernel.processes.get(KUBECTL) as Process;
  const state = kubectl.state as KubectlState;
  kubectl.state = { ...state, client: { ...state.client, server: layout.server, dialled: 0 } };
  startKubeadm(kernel, layout, options, network && ((objects) => minikubeObjects(objects, network)));
  for (const machine of layout.machines)
    kernel.addMachine(machine.name, {
      ...(network ? asMinikubeNode(machine, network) : machine),
      publishedPorts: publishedPorts[machine.name] ?? {},
    });
  for (const { name } of layout.machines) kernel.powerOn(name);
}
