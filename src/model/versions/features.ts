import { type KubernetesVersion, minorOf } from './releases.ts';

/**
 * Every difference between the modelled versions, with the first version that has it. A feature has the name of its
 * feature gate where Kubernetes has one. The comments become docs/reference/versions.md.
 */
export const FEATURES = {
  // API server

  /** A StatefulSet keeps and honours its `maxUnavailable`. */
  MaxUnavailableStatefulSet: '1.37',

  // Admission and authorization

  // Scheduler

  /** NodeResourcesBalancedAllocation scores how much a pod improves a node's balance, so pods may land on other nodes. */
  BalanceImprovementScore: '1.36',
  /** ImageLocality also prefers nodes that have the images of a pod's image volumes. */
  ImageVolumeLocality: '1.36',
  /** Nodes declare their features, and a pod that needs one is placed only on a node that declares it. */
  NodeDeclaredFeatures: '1.36',
  /** ImageLocality gives an image volume no more weight than a container's image. */
  ImageVolumeLocalityWeight: '1.37',
  /** `FailedScheduling` names the node and counts the victims of a preemption, and no longer mentions claims to deallocate. */
  PreemptionMessage: '1.37',

  // Controllers

  // kubelet

  /** `PodReadyToStartContainers` turns true as soon as the sandbox is ready, before any image is pulled. */
  SandboxReadyBeforePull: '1.36',
  /** The kubelet reports a container as soon as it has started it, instead of up to a second later. */
  PLEGOnDemandRelist: '1.36',

  // kube-proxy

  // kubeadm

  // kubectl
} as const satisfies Record<string, KubernetesVersion>;

export type Feature = keyof typeof FEATURES;

/** Whether a program of this version, such as `v1.36.3`, has the feature. A component passes `env.version`. */
export const hasFeature = (version: string | undefined, feature: Feature): boolean =>
  version !== undefined && minorOf(version) >= minorOf(FEATURES[feature]);
