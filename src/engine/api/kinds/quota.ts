import type { PersistentVolumeClaim, Pod, ResourceQuota } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { qualifiedResource } from '../resources.ts';
import { KINDS, kindOf } from './index.ts';
import type { Kind, Usage } from './kind.ts';

/** Kinds that a quota also counts by their bare plural. */
const PLAIN_COUNTS = new Set([
  'configmaps',
  'persistentvolumeclaims',
  'replicationcontrollers',
  'resourcequotas',
  'secrets',
  'services',
]);
const COMPUTE = new Set(['pods', 'cpu', 'memory', 'ephemeral-storage', 'services.nodeports', 'services.loadbalancers']);
const COUNTED = new Set(KINDS.filter(isCounted).map((kind) => `count/${qualifiedResource(kind)}`));

/** Whether a quota can be kept for a name: others stay without a figure. */
export function isQuotaResource(name: string): boolean {
  const isRequest = name.startsWith('requests.') || name.startsWith('limits.') || name.startsWith('hugepages-');
  return (
    PLAIN_COUNTS.has(name) ||
    COMPUTE.has(name) ||
    COUNTED.has(name) ||
    isRequest ||
    name.includes('.storageclass.storage.k8s.io/') ||
    name.endsWith('.deviceclass.resource.k8s.io/devices')
  );
}

/**
 * What one object uses of every quota resource that concerns it.
 * Source: pkg/quota/v1/evaluator/core/{pods,services}.go, staging/src/k8s.io/apiserver/pkg/quota/v1/generic
 */
export function quotaUsage(object: KubernetesObject, kind: Kind | undefined = kindOf(object)): Usage {
  if (kind === undefined || !isCounted(kind)) return {};
  const name = qualifiedResource(kind);
  const counts = { [`count/${name}`]: '1', ...(PLAIN_COUNTS.has(name) && { [name]: '1' }) };
  return kind.usage === undefined ? counts : { ...counts, ...kind.usage(object) };
}

/** Source: pkg/quota/v1/install/registry.go, ignoredResources */
export function isCounted({ namespaced, isUncollected }: Kind): boolean {
  return namespaced && isUncollected !== true;
}

/** Whether an object counts in a quota: scopes choose among pods or claims, and leave everything else out. */
export function quotaConcerns(quota: ResourceQuota, object: KubernetesObject): boolean {
  const { scopes, scopeSelector } = quota.spec;
  if (!scopes?.length && !scopeSelector?.matchExpressions?.length) return true;
  if (scopes?.some((scope) => !inScope(scope, 'Exists', [], object))) return false;
  return (scopeSelector?.matchExpressions ?? []).every(({ scopeName, operator, values = [] }) =>
    inScope(scopeName, operator, values, object),
  );
}

/** Source: pkg/quota/v1/evaluator/core/pods.go (podMatchesScopeFunc) */
function inScope(scope: string, operator: string, values: readonly string[], object: KubernetesObject): boolean {
  const isChosen = (name = ''): boolean =>
    operator.endsWith('In') ? values.includes(name) === (operator === 'In') : (name !== '') === (operator === 'Exists');
  if (object.kind === 'PersistentVolumeClaim')
    return (
      scope === 'VolumeAttributesClass' && isChosen((object as PersistentVolumeClaim).spec.volumeAttributesClassName)
    );
  if (object.kind !== 'Pod') return false;
  const pod = object as Pod;
  switch (scope) {
    case 'Terminating':
      return pod.spec?.activeDeadlineSeconds !== undefined;
    case 'NotTerminating':
      return pod.spec?.activeDeadlineSeconds === undefined;
    case 'BestEffort':
      return isBestEffort(pod);
    case 'NotBestEffort':
      return !isBestEffort(pod);
    case 'PriorityClass':
      return isChosen(pod.spec?.priorityClassName);
    case 'CrossNamespacePodAffinity':
      return reachesOtherNamespaces(pod);
    default:
      return false;
  }
}

function isBestEffort(pod: Pod): boolean {
  const all = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])];
  const has = (list: Usage | undefined) => list?.cpu !== undefined || list?.memory !== undefined;
  return !all.some(({ resources }) => has(resources?.requests) || has(resources?.limits));
}

function reachesOtherNamespaces(pod: Pod): boolean {
  const { podAffinity, podAntiAffinity } = pod.spec?.affinity ?? {};
  return [podAffinity, podAntiAffinity].some((affinity) => {
    const required = affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    const preferred = affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
    const terms = [...required, ...preferred.map((term) => term.podAffinityTerm)];
    return terms.some((term) => (term.namespaces?.length ?? 0) > 0 || term.namespaceSelector !== undefined);
  });
}
