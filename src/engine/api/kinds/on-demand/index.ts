import { ON_DEMAND_SCHEMAS } from '../../generated/on-demand-schemas.ts';
import { addSchemas } from '../../schema.ts';
import type { Kind } from '../kind.ts';
import { ipAddress, serviceCidr } from './addresses.ts';
import { deviceClass, resourceClaim, resourceClaimTemplate, resourceSlice } from './devices.ts';
import { eventsV1 } from './events.ts';
import { flowSchema, priorityLevel } from './flow-control.ts';
import { eventsV1 as namedEvents, ON_DEMAND } from './names.ts';
import { policy, policyBinding } from './policies.ts';
import { csiNode, csiStorageCapacity, volumeAttributesClass } from './storage.ts';
import { webhookConfiguration } from './webhooks.ts';

const BEHAVIOURS: Readonly<Record<keyof typeof ON_DEMAND, object>> = {
  ipaddresses: ipAddress,
  servicecidrs: serviceCidr,
  csinodes: csiNode,
  csistoragecapacities: csiStorageCapacity,
  volumeattributesclasses: volumeAttributesClass,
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
};

/** Gives the kinds of `names.ts` their schemas and their behaviour. */
export function completeKinds(): void {
  addSchemas(ON_DEMAND_SCHEMAS);
  for (const [plural, kind] of Object.entries<Kind>(ON_DEMAND))
    Object.assign(kind, BEHAVIOURS[plural as keyof typeof ON_DEMAND]);
  Object.assign(namedEvents, eventsV1);
}
