import type { Status } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { Handling } from '../server.ts';
import { certificates, signerPermissions } from './certificates.ts';
import { defaultIngressClass } from './default-ingress-class.ts';
import { defaultTolerationSeconds } from './default-toleration-seconds.ts';
import { featureGates } from './feature-gates.ts';
import { imageDescriptions } from './image-descriptions.ts';
import { limitRangerChecks, limitRangerDefaults } from './limit-ranger.ts';
import { namespaceLifecycle } from './namespace-lifecycle.ts';
import { nodeRestriction } from './node-restriction.ts';
import type { Admission, Plugin, Verb } from './plugin.ts';
import { podSecurity } from './pod-security.ts';
import { priority } from './priority.ts';
import { runtimeClass } from './runtime-class.ts';
import { serviceAccount } from './service-account.ts';
import { defaultStorageClass, persistentVolumeClaimResize, storageObjectInUseProtection } from './storage.ts';
import { taintNodesByCondition } from './taint-nodes-by-condition.ts';
import { callWebhooks } from './webhooks.ts';

/**
 * Plugins that may change an object, in the order in which they run.
 * Source: pkg/kubeapiserver/options/plugins.go, and NodeRestriction, which kubeadm turns on
 */
const MUTATING: readonly Plugin[] = [
  namespaceLifecycle,
  nodeRestriction,
  limitRangerDefaults,
  serviceAccount,
  taintNodesByCondition,
  priority,
  defaultTolerationSeconds,
  defaultStorageClass,
  storageObjectInUseProtection,
  runtimeClass,
  certificates,
  featureGates,
  defaultIngressClass,
  imageDescriptions,
];

/** Plugins that look at the object as it would be stored; ResourceQuota comes after them, with the write. */
const VALIDATING: readonly Plugin[] = [limitRangerChecks, podSecurity, persistentVolumeClaimResize, signerPermissions];

/** Runs every mutating plugin on an object that is created or replaced. */
export function admit(
  handling: Handling,
  verb: Verb,
  object: KubernetesObject,
  old: KubernetesObject | undefined,
): Admission {
  let admitted = object;
  for (const plugin of handling.info.resource.custom ? [namespaceLifecycle] : MUTATING) {
    const result = plugin(handling, verb, admitted, old);
    if (!('object' in result)) return result;
    admitted = result.object;
  }
  const status = callWebhooks(handling, 'mutating', { operation: verb.toUpperCase(), object: admitted, old });
  return status ? { status } : { object: admitted };
}

/** What a validating plugin has against the finished object. */
export function review(
  handling: Handling,
  verb: Verb,
  object: KubernetesObject,
  old: KubernetesObject | undefined,
): Status | undefined {
  for (const plugin of handling.info.resource.custom ? [] : VALIDATING) {
    const result = plugin(handling, verb, object, old);
    if ('status' in result) return result.status;
  }
  return callWebhooks(handling, 'validating', { operation: verb.toUpperCase(), object, old });
}
