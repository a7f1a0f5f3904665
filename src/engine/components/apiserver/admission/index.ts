import type { Status } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { administration } from '../../../programs/laptop/administration.ts';
import { fullApi } from '../full-api/entry-points.ts';
import { enter, noteChange } from '../record.ts';
import type { Handling } from '../server.ts';
import type { ApiServerConfig } from '../state.ts';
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

export type Plugins = readonly (readonly [name: string, plugin: Plugin])[];

/**
 * Plugins that may change an object, in the order in which they run.
 * Source: pkg/kubeapiserver/options/plugins.go, and NodeRestriction, which kubeadm turns on
 */
const MUTATING: Plugins = Object.entries({
  NamespaceLifecycle: namespaceLifecycle,
  NodeRestriction: nodeRestriction,
  LimitRanger: limitRangerDefaults,
  ServiceAccount: serviceAccount,
  TaintNodesByCondition: taintNodesByCondition,
  Priority: priority,
  DefaultTolerationSeconds: defaultTolerationSeconds,
  DefaultStorageClass: defaultStorageClass,
  StorageObjectInUseProtection: storageObjectInUseProtection,
  RuntimeClass: runtimeClass,
  CertificateSubjectRestriction: certificates,
  // No plugin: a real server drops these fields when it prepares the object for storage.
  'feature gates': featureGates,
  DefaultIngressClass: defaultIngressClass,
  Orrery: imageDescriptions,
});

/** Only NamespaceLifecycle concerns custom resources. */
const MUTATING_CUSTOM = MUTATING.slice(0, 1);

/** Plugins that look at the object as it would be stored; ResourceQuota comes after them, with the write. */
const VALIDATING: Plugins = Object.entries({
  LimitRanger: limitRangerChecks,
  PodSecurity: podSecurity,
  PersistentVolumeClaimResize: persistentVolumeClaimResize,
  'CertificateApproval, CertificateSigning': signerPermissions,
});

declare module '../../../programs/laptop/administration.ts' {
  interface Administration {
    /** The plugins of one phase, as the server's flags have changed them. */
    admissionPlugins(config: ApiServerConfig, usual: Plugins, isMutating: boolean): Plugins;
  }
}

const configured = ({ state: { config } }: Handling, usual: Plugins, isMutating: boolean): Plugins =>
  (config.serving && administration.admissionPlugins?.(config, usual, isMutating)) ?? usual;

/** Runs every mutating plugin and webhook on an object that is created or replaced. */
export function admit(
  handling: Handling,
  verb: Verb,
  object: KubernetesObject,
  old: KubernetesObject | undefined,
): Admission {
  const first = runMutating(handling, verb, object, old);
  if (!handling.journal || !('object' in first)) return first;
  const attempt = { operation: verb.toUpperCase(), object: first.object, old };
  const result = fullApi.mutate?.(handling, attempt, (changed) => runMutating(handling, verb, changed, old)) ?? first;
  if ('object' in result) enter(handling.record, 'mutating');
  return result;
}

function runMutating(
  handling: Handling,
  verb: Verb,
  object: KubernetesObject,
  old: KubernetesObject | undefined,
): Admission {
  let admitted = object;
  const usual = handling.info.resource.custom ? MUTATING_CUSTOM : MUTATING;
  for (const [name, plugin] of configured(handling, usual, true)) {
    enter(handling.record, 'mutating', name);
    const result = plugin(handling, verb, admitted, old);
    if (!('object' in result)) return result;
    noteChange(handling.record, 'mutating', admitted, result.object);
    admitted = result.object;
  }
  enter(handling.record, 'mutating');
  return { object: admitted };
}

/** What a validating plugin, a policy or a webhook has against the finished object. */
export function review(
  handling: Handling,
  verb: Verb,
  object: KubernetesObject,
  old: KubernetesObject | undefined,
): Status | undefined {
  for (const [name, plugin] of configured(handling, handling.info.resource.custom ? [] : VALIDATING, false)) {
    enter(handling.record, 'validating', name);
    const result = plugin(handling, verb, object, old);
    if ('status' in result) return result.status;
  }
  enter(handling.record, 'validating');
  const refused = handling.journal && fullApi.validate?.(handling, { operation: verb.toUpperCase(), object, old });
  if (!refused) enter(handling.record, 'validating');
  return refused;
}
