import type { Status } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { part } from '../../../kernel/parts.ts';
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

/** The others have nothing to say to the status of a pod or a node, which is what most writes change. */
const MUTATING_STATUS = MUTATING.filter(([, plugin]) => plugin === nodeRestriction);

const isKubeletStatus = ({ info: { subresource, resource } }: Handling): boolean =>
  subresource === 'status' && (resource === kinds.pods || resource === kinds.nodes);

/** Plugins that look at the object as it would be stored; ResourceQuota comes after them, with the write. */
const VALIDATING: Plugins = Object.entries({
  LimitRanger: limitRangerChecks,
  PodSecurity: podSecurity,
  PersistentVolumeClaimResize: persistentVolumeClaimResize,
  'CertificateApproval, CertificateSigning': signerPermissions,
});

const validatingFor = ({ info, env }: Handling): Plugins =>
  info.subresource === 'resize' && hasFeature(env.version, 'PodResizeValidator')
    ? [...VALIDATING, ...part('rare-requests').resizePlugins]
    : VALIDATING;

declare module '../../../os/node/administration.ts' {
  interface Administration {
    /** The plugins of one phase, as the server's flags have changed them. */
    admissionPlugins(config: ApiServerConfig, usual: Plugins, isMutating: boolean): Plugins;
  }
}

const configured = ({ state: { config } }: Handling, usual: Plugins, isMutating: boolean): Plugins =>
  config.serving ? part('administration').admissionPlugins(config, usual, isMutating) : usual;

/** Runs every mutating plugin, policy and webhook on an object that is created or replaced. */
export function admit(
  handling: Handling,
  verb: Verb,
  object: KubernetesObject,
  old: KubernetesObject | undefined,
): Admission {
  const first = runMutating(handling, verb, object, old);
  if (!handling.journal || !('object' in first)) return first;
  const attempt = { operation: verb.toUpperCase(), object: first.object, old };
  const result =
    part('full-api').mutate(handling, attempt, (changed) => runMutating(handling, verb, changed, old)) ?? first;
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
  const { record, info } = handling;
  const usual = info.resource.custom ? MUTATING_CUSTOM : isKubeletStatus(handling) ? MUTATING_STATUS : MUTATING;
  for (const entry of configured(handling, usual, true)) {
    if (record) enter(record, 'mutating', entry[0]);
    const result = entry[1](handling, verb, admitted, old);
    if (!('object' in result)) return result;
    if (record) noteChange(record, 'mutating', admitted, result.object);
    admitted = result.object;
  }
  enter(record, 'mutating');
  return { object: admitted };
}

/** What a validating plugin, a policy or a webhook has against the finished object. */
export function review(
  handling: Handling,
  verb: Verb,
  object: KubernetesObject,
  old: KubernetesObject | undefined,
): Status | undefined {
  const usual = handling.info.resource.custom || isKubeletStatus(handling) ? [] : validatingFor(handling);
  for (const entry of configured(handling, usual, false)) {
    enter(handling.record, 'validating', entry[0]);
    const result = entry[1](handling, verb, object, old);
    if ('status' in result) return result.status;
  }
  enter(handling.record, 'validating');
  const refused =
    handling.journal && part('full-api').validate(handling, { operation: verb.toUpperCase(), object, old });
  if (!refused) enter(handling.record, 'validating');
  return refused;
}
