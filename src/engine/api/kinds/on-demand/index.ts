import { ipAddress, serviceCidr } from './addresses.ts';
import { clusterTrustBundle, podCertificateRequest } from './certificates.ts';
import { deviceClass, deviceTaintRule, resourceClaim, resourceClaimTemplate, resourceSlice } from './devices.ts';
import { eventsV1 } from './events.ts';
import { flowSchema, priorityLevel } from './flow-control.ts';
import { storageVersionMigration } from './migrations.ts';
import { mutatingPolicy, mutatingPolicyBinding } from './mutating-policies.ts';
import type { ON_DEMAND } from './names.ts';
import { policy, policyBinding } from './policies.ts';
import { csiNode, csiStorageCapacity, volumeAttributesClass } from './storage.ts';
import { webhookConfiguration } from './webhooks.ts';

/** What the kinds of `names.ts` do. */
export const BEHAVIOURS: Readonly<Record<keyof typeof ON_DEMAND | 'events', object>> = {
  events: eventsV1,
  ipaddresses: ipAddress,
  servicecidrs: serviceCidr,
  csinodes: csiNode,
  csistoragecapacities: csiStorageCapacity,
  volumeattributesclasses: volumeAttributesClass,
  mutatingadmissionpolicies: mutatingPolicy,
  mutatingadmissionpolicybindings: mutatingPolicyBinding,
  mutatingwebhookconfigurations: webhookConfiguration({ reinvocationPolicy: 'Never' }),
  validatingadmissionpolicies: policy,
  validatingadmissionpolicybindings: policyBinding,
  validatingwebhookconfigurations: webhookConfiguration({}),
  deviceclasses: deviceClass,
  resourceclaims: resourceClaim,
  resourceclaimtemplates: resourceClaimTemplate,
  resourceslices: resourceSlice,
  flowschemas: flowSchema,
  prioritylevelconfigurations: priorityLevel,
  clustertrustbundles: clusterTrustBundle,
  podcertificaterequests: podCertificateRequest,
  devicetaintrules: deviceTaintRule,
  storageversionmigrations: storageVersionMigration,
};
