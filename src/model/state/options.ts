import type { NodeStatus, Pod } from '../api/generated/types.ts';
import type { KubernetesVersion } from '../versions/releases.ts';

/** `etcd`: only an etcd member runs there; `outside`: not a part of the cluster (the load balancer, a hosted control plane). */
export type MachineRole = 'control-plane' | 'worker' | 'etcd' | 'outside';

/** A machine instead of a count; see `ClusterOptions.machines`. */
export interface MachineSpec {
  readonly name: string;
  readonly role: 'control-plane' | 'worker';
  readonly internalIP?: string;
  readonly zone?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly { readonly key: string; readonly value?: string; readonly effect: string }[];
  /** Quantities, for example `8` and `16Gi`. */
  readonly cpu?: string;
  readonly memory?: string;
  readonly ephemeralStorage?: string;
  /** How many pods the kubelet accepts. */
  readonly pods?: string;
  /** Present in the copy of a real cluster. */
  readonly copied?: CopiedNode;
}

/** What a real node has reported of itself, and the manifests of its static pods other than the control plane's. */
export interface CopiedNode {
  readonly status: Pick<NodeStatus, 'capacity' | 'allocatable' | 'nodeInfo'>;
  readonly staticPods: readonly Pod[];
}

/** Workers that are alike and in the same zone form a node group. The limits hold for each group. */
export interface NodeAutoscalerOptions {
  /** Default: the size that the group begins with. */
  readonly min?: number;
  /** Default: three more than that. */
  readonly max?: number;
  /** Further flags of Cluster Autoscaler, such as `--scale-down-unneeded-time=1m`. */
  readonly flags?: readonly string[];
}

export interface ClusterOptions {
  readonly seed?: number;
  /** The version of Kubernetes that the cluster begins with. Default: 1.35. */
  readonly version?: KubernetesVersion;
  readonly profile?: 'kind' | 'ha' | 'cloud';
  /** 0: the control plane is hosted outside the cluster's nodes, as managed clusters do; it has no Node. */
  readonly controlPlanes?: number;
  readonly workers?: number;
  /** 1 to 7; on control-plane nodes first, further ones on machines of their own. Default: 3 in `ha`, else one per control-plane node. */
  readonly etcdMembers?: number;
  readonly zones?: readonly string[];
  /** False, in profile `cloud`: nobody has installed a cloud controller manager, so nodes keep their taint. */
  readonly cloudController?: boolean;
  /** In profile `cloud`: Cluster Autoscaler runs, and adds and removes workers. */
  readonly nodeAutoscaler?: boolean | NodeAutoscalerOptions;
  /** CoreDNS, kube-proxy and kindnet pods; default true. */
  readonly addons?: boolean;
  /** False: no network plugin is installed, so the nodes are NotReady until somebody installs one. */
  readonly networkPlugin?: boolean;
  /** False: kube-proxy is not installed, so the addresses of Services lead nowhere. */
  readonly kubeProxy?: boolean;
  /** False: the requests of users do not depend on the calls between apps, unless those users say `followsCalls: true`. */
  readonly followsCalls?: boolean;
  /**
   * What holds for images in all namespaces, by their names with or without a tag. False: it cannot be pulled. An
   * object describes it, as an entry of the ConfigMap `orrery-images` does.
   */
  readonly images?: Readonly<Record<string, false | object>>;
  /** True: registries have only the images that Orrery knows or that are described, so that a typo fails to pull. */
  readonly knownImagesOnly?: boolean;
  /**
   * Registries have only these images, besides those that Orrery knows or that are described. A name without a tag
   * stands for all of its tags. A lesson's cluster gets the images that the lesson names.
   */
  readonly namedImages?: readonly string[];
  readonly machines?: readonly MachineSpec[];
  /** Size of every machine that `machines` does not describe; quantities. */
  readonly nodeResources?: { readonly cpu?: string; readonly memory?: string; readonly pods?: string };
  readonly podSubnet?: string;
  readonly serviceSubnet?: string;
  /** Overrides what the version does by default. */
  readonly featureGates?: { readonly MaxUnavailableStatefulSet?: boolean };
  readonly schedulerConfig?: object;
  /** A KubeProxyConfiguration, for example `{ mode: 'nftables' }`. */
  readonly proxyConfig?: object;
  /** The machines have containerd, kubeadm, the kubelet and kubectl, and no cluster until somebody runs `kubeadm init`. */
  readonly bare?: boolean;
  /**
   * False: every heartbeat, Event and pod status is sent as a message, also when the cluster is quiet or very busy.
   * Default: true in a program, and in the page only above 50 workers.
   */
  readonly shortcuts?: boolean;
  /** The objects of a real cluster with these `machines`, as a JSON list. The import of a dump writes it. */
  readonly copy?: string;
  /** True (default): already bootstrapped and settled at now = 0. */
  readonly ready?: boolean;
}
