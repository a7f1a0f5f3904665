/** A user adds or removes a machine. */

import { goYaml } from '../../model/api/go-yaml.ts';
import { type MachineCommand, Refusal } from '../../model/protocol/act.ts';
import { applyMergePatch } from '../api/patch/merge-patch.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { hostOf } from '../kernel/types.ts';
import { certificatesIn } from '../os/node/certificates.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { documentsIn } from '../os/node/documents.ts';
import { StartError } from '../os/node/flags.ts';
import { KUBELET_CONFIG, kubeletConfiguration, kubeletFiles } from '../os/node/given-files.ts';
import { PKI } from '../os/node/manifests.ts';
import { issue, kubeletCredentialFiles, nodeSubject } from '../os/node/pki.ts';
import type { Site } from '../packets/site.ts';
import { bareAddress, nodeAddress } from '../setup/machines.ts';
import { Host } from './host.ts';
import { addMachine, configsOf, isNode, modelledOn, removeMachine, withClusterSettings } from './machines.ts';

/** As many as the dialog for a new cluster allows. */
const MOST_NODES = 1000;

export function changeMachines(site: Site, command: MachineCommand): { name: string; messageId: number } {
  const { kernel } = site;
  const nodes = configsOf(kernel).filter(isNode);
  if (nodes.some(({ isInCloud }) => isInCloud)) throw new Refusal('in a cloud, the provider adds and removes machines');
  const name = command.name ?? (command.do === 'remove' ? '' : freeName(kernel));
  const machine = command.do === 'remove' ? undefined : newMachine(kernel, nodes, name, command.do === 'addBare');
  const added = machine && command.do === 'add' ? withClusterSettings(site, machine) : machine;
  if (added === undefined) checkRemoval(nodes, name);
  const { id } = kernel.act(`machine@${name}`, { type: 'machineNews' }, () =>
    added ? addMachine(kernel, added) : removeMachine(kernel, name),
  );
  return { name, messageId: id };
}

function checkRemoval(nodes: readonly MachineConfig[], name: string): void {
  const node = nodes.find((one) => one.name === name);
  if (node === undefined) throw new Refusal(`no node is called "${name}"`);
  if (name === hostOf(node.apiServer) || nodes.length === 1)
    throw new Refusal(`the cluster cannot do without ${name}, but you can cut its power`);
}

function freeName(kernel: Kernel): string {
  for (let i = 1; ; i++) {
    const name = `kind-worker${i === 1 ? '' : i}`;
    if (!kernel.machines.has(name)) return name;
  }
}

/** It is like the last worker, without that one's labels and taints. */
function newMachine(kernel: Kernel, nodes: readonly MachineConfig[], name: string, isBare: boolean): MachineConfig {
  const model = nodes.findLast(({ role }) => role === 'worker') ?? nodes[0];
  if (model === undefined) throw new Refusal('the cluster has no node that a new one could be modelled on');
  if (!/^[a-z\d]([-a-z\d]{0,61}[a-z\d])?$/.test(name)) throw new Refusal(`"${name}" is not a valid host name`);
  if (kernel.machines.has(name)) throw new Refusal(`there is or was a machine called "${name}"`);
  if (nodes.length >= MOST_NODES) throw new Refusal(`a cluster has at most ${MOST_NODES} nodes here`);
  const taken = new Set(configsOf(kernel).map(({ internalIP }) => internalIP));
  const addressOf = nodes.every((one) => one.isBare) ? bareAddress : nodeAddress;
  let i = 0;
  while (taken.has(addressOf(i))) i++;
  const files = !isBare && nodes[0]?.isBare ? joinedFiles(kernel, model, name) : undefined;
  return {
    ...modelledOn(kernel, model, name, addressOf(i)),
    labels: {},
    taints: [],
    ...((isBare || files) && { isBare: true }),
    ...(files && { files }),
  };
}

export function withKubeletConfig(machine: MachineConfig, text: string): MachineConfig {
  const withFile = (content: string): MachineConfig => ({
    ...machine,
    files: { ...machine.files, [KUBELET_CONFIG]: content },
  });
  try {
    return withFile(goYaml(applyMergePatch(kubeletConfiguration(machine.serviceSubnet), documentsIn(text)[0] ?? {})));
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    // The kubelet will say in its journal what is wrong with the text.
    return withFile(text);
  }
}

/** What `kubeadm join` would write in a cluster that somebody has set up by hand. */
function joinedFiles(
  kernel: Kernel,
  { apiServer, serviceSubnet }: MachineConfig,
  name: string,
): Record<string, string> {
  const first = configsOf(kernel).find((one) => kernel.processes.has(`apiserver@${one.name}`));
  const [ca] = certificatesIn(first && Host.named(kernel, first.name)?.files.readFile(`${PKI}/ca.crt`));
  if (ca === undefined) throw new Refusal('there is no cluster to join: no API server runs');
  const issuing = { ca, key: `${name}/kubelet`, now: kernel.wallNow(first?.name ?? '') };
  const client = issue({ subject: nodeSubject(name), usages: ['client'] }, issuing);
  const { internalIP } = kernel.machine(hostOf(apiServer)).config as MachineConfig;
  const server = `https://${apiServer.startsWith('apiserver@') ? internalIP : hostOf(apiServer)}:6443`;
  return { ...kubeletFiles(serviceSubnet), ...kubeletCredentialFiles(server, ca, client) };
}
