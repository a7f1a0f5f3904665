import { type KubernetesVersion, minorOf } from './releases.ts';

/**
 * Every difference between the modelled versions, with the first version that has it. A feature has the name of its
 * feature gate where Kubernetes has one. The comments become docs/reference/versions.md.
 */
export const FEATURES = {
  // API server

  /** A StatefulSet keeps and honours its `maxUnavailable`. */
  MaxUnavailableStatefulSet: '1.37',
  /** MutatingAdmissionPolicies and their bindings are served, and change objects with CEL. */
  MutatingAdmissionPolicy: '1.36',
  /** ClusterTrustBundles are stored, with a warning that nothing acts on them. */
  ClusterTrustBundle: '1.37',
  /** PodCertificateRequests are stored, with a warning that nothing acts on them. */
  PodCertificateRequest: '1.37',
  /** DeviceTaintRules are stored, with a warning that nothing acts on them. */
  DRADeviceTaintRules: '1.37',
  /** StorageVersionMigrations are stored, with a warning that nothing acts on them. */
  StorageVersionMigrator: '1.37',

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

  /** `kubeadm config validate` checks an UpgradeConfiguration, and warns of `v1beta3` without `--allow-deprecated-api`. */
  KubeadmStricterValidation: '1.36',
  /** The control plane accepts `--tls-curve-preferences`, which has no effect in Orrery. */
  TLSCurvePreferencesFlag: '1.36',
  /** The controller manager accepts `--concurrent-resourceclaim-syncs`, which has no effect in Orrery. */
  ResourceClaimSyncsFlag: '1.36',
  /** The controller manager accepts `--concurrent-disruption-syncs`, which has no effect in Orrery. */
  DisruptionSyncsFlag: '1.37',
  /** kubeadm refuses configuration files of `v1beta3`. */
  KubeadmWithoutV1beta3: '1.37',
  /** kubeadm sets an empty `mode` of kube-proxy to `iptables`, and warns about `ipvs`. */
  KubeadmExplicitProxyMode: '1.37',

  // kubectl
} as const satisfies Record<string, KubernetesVersion>;

export type Feature = keyof typeof FEATURES;

/** Whether a program of this version, such as `v1.36.3`, has the feature. A component passes `env.version`. */
export const hasFeature = (version: string | undefined, feature: Feature): boolean =>
  version !== undefined && minorOf(version) >= minorOf(FEATURES[feature]);
