import { GATEWAY_GROUP } from '../../../model/api/gateway.ts';
import type { KindName } from '../../../model/api/generated/types.ts';
import { apiService } from './apiservice.tsx';
import { cronJob } from './cronjob.tsx';
import { customResource, customResourceDefinition } from './customresourcedefinition.tsx';
import { daemonSet } from './daemonset.tsx';
import { deployment } from './deployment.tsx';
import { endpointSlice } from './endpointslice.tsx';
import { GATEWAY_KINDS } from './gateway-api.tsx';
import { horizontalPodAutoscaler } from './horizontalpodautoscaler.tsx';
import { job } from './job.tsx';
import type { KindPage } from './kind.ts';
import { node } from './node.tsx';
import { persistentVolume } from './persistentvolume.tsx';
import { persistentVolumeClaim } from './persistentvolumeclaim.tsx';
import { pod } from './pod.tsx';
import { replicaSet, replicationController } from './replicaset.tsx';
import { service } from './service.tsx';
import { statefulSet } from './statefulset.tsx';
import { storageClass } from './storageclass.tsx';
import { ABOUT } from './text.ts';
import { volumeAttachment } from './volumeattachment.tsx';

/** The inspector's page for every kind that the API server serves. */
const KINDS: Readonly<Record<KindName, KindPage>> = {
  Deployment: deployment,
  ReplicaSet: replicaSet,
  StatefulSet: statefulSet,
  DaemonSet: daemonSet,
  CronJob: cronJob,
  Job: job,
  ReplicationController: replicationController,
  HorizontalPodAutoscaler: horizontalPodAutoscaler,
  Pod: pod,
  Service: service,
  EndpointSlice: endpointSlice,
  Endpoints: { about: ABOUT.endpoints },
  Ingress: { about: ABOUT.ingress },
  NetworkPolicy: { about: ABOUT.networkPolicy },
  PersistentVolumeClaim: persistentVolumeClaim,
  PersistentVolume: persistentVolume,
  Node: node,
  ConfigMap: { about: ABOUT.configMap },
  Namespace: { about: ABOUT.namespace },
  CertificateSigningRequest: { about: ABOUT.certificateSigningRequest },
  APIService: apiService,
  ClusterRole: { about: ABOUT.clusterRole },
  ClusterRoleBinding: { about: ABOUT.clusterRoleBinding },
  ControllerRevision: { about: ABOUT.controllerRevision },
  CustomResourceDefinition: customResourceDefinition,
  CSIDriver: { about: ABOUT.csiDriver },
  Event: { about: ABOUT.event },
  IngressClass: { about: ABOUT.ingressClass },
  Lease: { about: ABOUT.lease },
  LimitRange: { about: ABOUT.limitRange },
  PodDisruptionBudget: { about: ABOUT.podDisruptionBudget },
  PodTemplate: { about: ABOUT.podTemplate },
  PriorityClass: { about: ABOUT.priorityClass },
  ResourceQuota: { about: ABOUT.resourceQuota },
  Role: { about: ABOUT.role },
  RoleBinding: { about: ABOUT.roleBinding },
  RuntimeClass: { about: ABOUT.runtimeClass },
  MutatingWebhookConfiguration: { about: ABOUT.mutatingWebhookConfiguration },
  ValidatingWebhookConfiguration: { about: ABOUT.validatingWebhookConfiguration },
  Secret: { about: ABOUT.secret },
  ServiceAccount: { about: ABOUT.serviceAccount },
  StorageClass: storageClass,
  VolumeAttachment: volumeAttachment,
  ValidatingAdmissionPolicy: { about: ABOUT.validatingAdmissionPolicy },
  ValidatingAdmissionPolicyBinding: { about: ABOUT.validatingAdmissionPolicyBinding },
  ServiceCIDR: { about: ABOUT.serviceCidr },
  IPAddress: { about: ABOUT.ipAddress },
  CSINode: { about: ABOUT.storageDetails },
  CSIStorageCapacity: { about: ABOUT.storageDetails },
  VolumeAttributesClass: { about: ABOUT.storageDetails },
  DeviceClass: { about: ABOUT.devices },
  ResourceClaim: { about: ABOUT.devices },
  ResourceClaimTemplate: { about: ABOUT.devices },
  ResourceSlice: { about: ABOUT.devices },
  FlowSchema: { about: ABOUT.flowControl },
  PriorityLevelConfiguration: { about: ABOUT.flowControl },
  MutatingAdmissionPolicy: { about: ABOUT.mutatingAdmissionPolicy },
  MutatingAdmissionPolicyBinding: { about: ABOUT.mutatingAdmissionPolicy },
  ClusterTrustBundle: { about: ABOUT.podCertificates },
  PodCertificateRequest: { about: ABOUT.podCertificates },
  DeviceTaintRule: { about: ABOUT.devices },
  StorageVersionMigration: { about: ABOUT.storageVersionMigration },
};

export function kindPage(kind: string, apiVersion = ''): KindPage {
  if (apiVersion.startsWith(`${GATEWAY_GROUP}/`)) return GATEWAY_KINDS[kind] ?? customResource;
  return (KINDS as Readonly<Record<string, KindPage | undefined>>)[kind] ?? customResource;
}
