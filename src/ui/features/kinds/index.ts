import { GATEWAY_GROUP } from '../../../model/api/gateway.ts';
import type { KindName } from '../../../model/api/generated/types.ts';
import { apiService } from './apiservice.tsx';
import { certificateSigningRequest } from './certificatesigningrequest.ts';
import { clusterRole } from './clusterrole.ts';
import { clusterRoleBinding } from './clusterrolebinding.ts';
import { configMap } from './configmap.ts';
import { controllerRevision } from './controllerrevision.ts';
import { cronJob } from './cronjob.tsx';
import { csiDriver } from './csidriver.ts';
import { customResource, customResourceDefinition } from './customresourcedefinition.tsx';
import { daemonSet } from './daemonset.tsx';
import { deployment } from './deployment.tsx';
import { endpoints } from './endpoints.ts';
import { endpointSlice } from './endpointslice.tsx';
import { event } from './event.ts';
import { GATEWAY_KINDS } from './gateway-api.tsx';
import { horizontalPodAutoscaler } from './horizontalpodautoscaler.tsx';
import { ingress } from './ingress.ts';
import { ingressClass } from './ingressclass.ts';
import { job } from './job.tsx';
import type { KindPage } from './kind.ts';
import { lease } from './lease.ts';
import { limitRange } from './limitrange.ts';
import { namespace } from './namespace.ts';
import { networkPolicy } from './networkpolicy.ts';
import { node } from './node.tsx';
import { persistentVolume } from './persistentvolume.tsx';
import { persistentVolumeClaim } from './persistentvolumeclaim.tsx';
import { pod } from './pod.tsx';
import { podDisruptionBudget } from './poddisruptionbudget.ts';
import { podTemplate } from './podtemplate.ts';
import { priorityClass } from './priorityclass.ts';
import { replicaSet, replicationController } from './replicaset.tsx';
import { resourceQuota } from './resourcequota.ts';
import { role } from './role.ts';
import { roleBinding } from './rolebinding.ts';
import { runtimeClass } from './runtimeclass.ts';
import { secret } from './secret.ts';
import { service } from './service.tsx';
import { serviceAccount } from './serviceaccount.ts';
import { statefulSet } from './statefulset.tsx';
import { storageClass } from './storageclass.tsx';
import { ABOUT } from './text.ts';
import { volumeAttachment } from './volumeattachment.tsx';
import { mutatingWebhookConfiguration, validatingWebhookConfiguration } from './webhooks.ts';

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
  Endpoints: endpoints,
  Ingress: ingress,
  NetworkPolicy: networkPolicy,
  PersistentVolumeClaim: persistentVolumeClaim,
  PersistentVolume: persistentVolume,
  Node: node,
  ConfigMap: configMap,
  Namespace: namespace,
  CertificateSigningRequest: certificateSigningRequest,
  APIService: apiService,
  ClusterRole: clusterRole,
  ClusterRoleBinding: clusterRoleBinding,
  ControllerRevision: controllerRevision,
  CustomResourceDefinition: customResourceDefinition,
  CSIDriver: csiDriver,
  Event: event,
  IngressClass: ingressClass,
  Lease: lease,
  LimitRange: limitRange,
  PodDisruptionBudget: podDisruptionBudget,
  PodTemplate: podTemplate,
  PriorityClass: priorityClass,
  ResourceQuota: resourceQuota,
  Role: role,
  RoleBinding: roleBinding,
  RuntimeClass: runtimeClass,
  MutatingWebhookConfiguration: mutatingWebhookConfiguration,
  ValidatingWebhookConfiguration: validatingWebhookConfiguration,
  Secret: secret,
  ServiceAccount: serviceAccount,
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
