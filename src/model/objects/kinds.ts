import type { KindName } from '../api/generated/types.ts';

/** What the page needs to know about a kind to list it, draw it and offer actions for it. */
export interface KindTraits {
  /** The controller that the diagram shows at work on objects of this kind. */
  readonly controller?: string;
  /** For a workload: how it runs its pods, directly or through another workload. */
  readonly pods?: 'replicas' | 'per-node' | 'to-completion';
  /** People set its number of replicas themselves. */
  readonly isScaled?: true;
  /** A change of its template replaces its pods, and `kubectl rollout` works on it. */
  readonly hasRollouts?: true;
}

/** Every built-in kind, in the order of the page's lists. An owner comes before the kinds that it creates. */
const KINDS: Readonly<Record<KindName, KindTraits>> = {
  Deployment: { controller: 'deployment-controller', pods: 'replicas', isScaled: true, hasRollouts: true },
  ReplicaSet: { controller: 'replicaset-controller', pods: 'replicas' },
  StatefulSet: { controller: 'statefulset-controller', pods: 'replicas', isScaled: true, hasRollouts: true },
  DaemonSet: { controller: 'daemon-set-controller', pods: 'per-node', hasRollouts: true },
  CronJob: { controller: 'cronjob-controller', pods: 'to-completion' },
  Job: { controller: 'job-controller', pods: 'to-completion' },
  ReplicationController: { controller: 'replicationcontroller-controller', pods: 'replicas', isScaled: true },
  HorizontalPodAutoscaler: { controller: 'horizontal-pod-autoscaler-controller' },
  Pod: {},
  Service: { controller: 'endpointslice-controller' },
  EndpointSlice: {},
  Endpoints: {},
  Ingress: {},
  NetworkPolicy: {},
  PersistentVolumeClaim: { controller: 'persistentvolume-controller' },
  PersistentVolume: {},
  Node: { controller: 'node-lifecycle-controller' },
  ConfigMap: {},
  Namespace: { controller: 'namespace-controller' },
  CertificateSigningRequest: {},
  APIService: {},
  ClusterRole: {},
  ClusterRoleBinding: {},
  ControllerRevision: {},
  CustomResourceDefinition: {},
  CSIDriver: {},
  Event: {},
  IngressClass: {},
  Lease: {},
  LimitRange: {},
  PodDisruptionBudget: {},
  PodTemplate: {},
  PriorityClass: {},
  ResourceQuota: {},
  Role: {},
  RoleBinding: {},
  RuntimeClass: {},
  MutatingWebhookConfiguration: {},
  ValidatingWebhookConfiguration: {},
  Secret: {},
  ServiceAccount: {},
  StorageClass: {},
  VolumeAttachment: {},
  ValidatingAdmissionPolicy: {},
  ValidatingAdmissionPolicyBinding: {},
  ServiceCIDR: {},
  IPAddress: {},
  CSINode: {},
  CSIStorageCapacity: {},
  VolumeAttributesClass: {},
  DeviceClass: {},
  ResourceClaim: {},
  ResourceClaimTemplate: {},
  ResourceSlice: {},
  FlowSchema: {},
  PriorityLevelConfiguration: {},
  MutatingAdmissionPolicy: {},
  MutatingAdmissionPolicyBinding: {},
  ClusterTrustBundle: {},
  PodCertificateRequest: {},
  DeviceTaintRule: {},
  StorageVersionMigration: {},
};

const ORDER = Object.keys(KINDS) as readonly KindName[];
const TRAITS: ReadonlyMap<string, KindTraits> = new Map(Object.entries(KINDS));

/** A custom resource has no traits. */
export const traitsOf = (kind: string): KindTraits => TRAITS.get(kind) ?? {};

export const kindsWhere = (test: (traits: KindTraits) => unknown): readonly string[] =>
  ORDER.filter((kind) => test(KINDS[kind]));

/** The kinds that create pods, directly or through another of them. */
export const WORKLOAD_KINDS = kindsWhere(({ pods }) => pods);

/** For `sort`: custom resources come last, by name. */
export function compareKinds(a: string, b: string): number {
  return placeOf(a) - placeOf(b) || (a < b ? -1 : 1);
}

function placeOf(kind: string): number {
  return TRAITS.has(kind) ? ORDER.indexOf(kind as KindName) : ORDER.length;
}

/** The short names that kubectl accepts. */
export const SHORT_KINDS: Readonly<Partial<Record<string, string>>> = {
  HorizontalPodAutoscaler: 'HPA',
  PodDisruptionBudget: 'PDB',
  PersistentVolumeClaim: 'PVC',
  PersistentVolume: 'PV',
  CustomResourceDefinition: 'CRD',
};
