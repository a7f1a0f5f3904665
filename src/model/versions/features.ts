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

  // Controllers

  // kubelet

  // kube-proxy

  // kubeadm

  // kubectl
} as const satisfies Record<string, KubernetesVersion>;

export type Feature = keyof typeof FEATURES;

/** Whether a program of this version, such as `v1.36.3`, has the feature. A component passes `env.version`. */
export const hasFeature = (version: string | undefined, feature: Feature): boolean =>
  version !== undefined && minorOf(version) >= minorOf(FEATURES[feature]);
