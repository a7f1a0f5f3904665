import type { Pod } from '../../../model/api/generated/types.ts';
import type { MachineRole } from '../../../model/cluster.ts';
import type { CopiedNode } from '../../../model/state/options.ts';
import type { Address } from '../../kernel/types.ts';
import type { GivenImages } from '../cri/image-description.ts';

/** A computer of the cluster, as its boot parameters and /etc describe it. Shared with containerd and the kubelet. */
export interface MachineConfig extends GivenImages {
  readonly name: string;
  readonly role: MachineRole;
  readonly internalIP: string;
  readonly zone?: string;
  readonly region?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly { readonly key: string; readonly value?: string; readonly effect: string }[];
  /** Quantities. */
  readonly cpu: string;
  readonly memory: string;
  readonly ephemeralStorage: string;
  readonly pods: string;
  /** Where this node finds the API server: the load balancer, if there is one. */
  readonly apiServer: Address;
  /** Machines by their address: /etc/hosts, and who answers on the nodes' own network. */
  readonly hosts?: Readonly<Record<string, string>>;
  /** Files in /etc/kubernetes/manifests: the kubelet's static pods. */
  readonly manifests: readonly Pod[];
  /** The release that it was set up with, such as `v1.36.3`, unless that is the default. */
  readonly version?: string;
  /** Empty on a machine without a kubelet. */
  readonly kubeletVersion: string;
  /** The cluster is so large that kindnet does not watch all nodes. */
  readonly manyNodes?: boolean;
  /** A virtual machine: its kubelet has `--cloud-provider=external`, and the cloud routes between the pods of nodes. */
  readonly isInCloud?: true;
  readonly podSubnet: string;
  readonly serviceSubnet: string;
  /** KubeProxyConfiguration, which kubeadm puts into a ConfigMap. */
  readonly proxyConfig?: object;
  readonly featureGates?: Readonly<Record<string, boolean>>;
  readonly schedulerConfig?: object;
  /** Components that run as services instead of pods: in clusters without addons, and on machines that are not nodes. */
  readonly agents?: readonly { readonly component: string; readonly config: object }[];
  /** It has the packages, and nobody had run kubeadm on it when it was first switched on. */
  readonly isBare?: true;
  /** Files that it has from the beginning, in addition to those of the packages. */
  readonly files?: Readonly<Record<string, string>>;
  /** Other control-plane nodes have joined, although there is no load balancer. */
  readonly hasPeers?: true;
  /** It was taken out of the cluster, and is not shown any more. */
  readonly isRemoved?: true;
  /** For each port of the laptop that leads here, the port of this machine. Only what kind or minikube has made has it. */
  readonly publishedPorts?: Readonly<Record<number, number>>;
  /** minikube has made it, with this network plugin. */
  readonly minikubeNetwork?: string;
  /** It is the copy of a real node, whose files the model does not know. */
  readonly copied?: CopiedNode;
  /** How often it has been started, this time included. */
  readonly boots?: number;
}
