/** The kinds and the objects that the words of `show` name. */
import type { KubernetesObject } from '../../model/api/object.ts';
import { isSystemKey, splitKey } from '../../model/objects/keys.ts';
import { kindsWhere } from '../../model/objects/kinds.ts';
import { type ClusterState, objectsOf } from '../../model/state/cluster-state.ts';
import { byAge } from '../kit/apps.ts';

/** The short names of `kubectl api-resources`. */
const SHORT_NAMES: Readonly<Record<string, string>> = {
  svc: 'Service',
  deploy: 'Deployment',
  rs: 'ReplicaSet',
  sts: 'StatefulSet',
  ds: 'DaemonSet',
  cj: 'CronJob',
  ing: 'Ingress',
  cm: 'ConfigMap',
  hpa: 'HorizontalPodAutoscaler',
  pdb: 'PodDisruptionBudget',
  pvc: 'PersistentVolumeClaim',
  pv: 'PersistentVolume',
  netpol: 'NetworkPolicy',
  quota: 'ResourceQuota',
  sa: 'ServiceAccount',
  ns: 'Namespace',
};

/** What people call the kinds with long names. */
export const PLAIN_KINDS: Readonly<Partial<Record<string, string>>> = {
  HorizontalPodAutoscaler: 'Autoscaler',
  NetworkPolicy: 'Policy',
  PersistentVolume: 'Volume',
  PersistentVolumeClaim: 'Claim',
  PodDisruptionBudget: 'Budget',
  ServiceAccount: 'Account',
};

/** The kind that a word of `show` means, as kubectl would take it: `service`, `services` or `svc`. */
export function kindNamed(word: string, customKinds: readonly string[] = []): string | undefined {
  const forms = (kind: string): string[] => [kind, `${kind}s`, `${kind}es`, kind.replace(/y$/, 'ies')];
  const known = [...kindsWhere(() => true), ...customKinds].find((kind) => forms(kind.toLowerCase()).includes(word));
  return (
    known ??
    [word, word.replace(/s$/, '')]
      .map((one) => (Object.hasOwn(SHORT_NAMES, one) ? SHORT_NAMES[one] : undefined))
      .find(Boolean)
  );
}

/** Those of a kind that the author made, oldest first. Without a name, only those of the figure's namespace. */
export function objectsNamed(
  state: ClusterState,
  namespace: string,
  kind: string,
  wanted?: string,
): KubernetesObject[] {
  const keys = state.keysOfKind(kind).filter((key) => {
    const parts = splitKey(key);
    if (wanted !== undefined) return parts.name === wanted;
    return (
      [namespace, ''].includes(parts.namespace) && !isSystemKey(key) && !/^kube(rnetes|-root-ca.crt)$/.test(parts.name)
    );
  });
  const all = objectsOf(state, keys)
    .filter(({ metadata }) => wanted !== undefined || metadata.ownerReferences?.[0]?.kind !== 'Gateway')
    .sort(byAge);
  const own = all.filter(({ metadata }) => metadata.namespace === namespace);
  return wanted === undefined || own.length === 0 ? all : own;
}

export const COMPONENTS = ['apiserver', 'etcd', 'scheduler', 'controller-manager'];

export const isComponent = (part: string): boolean => COMPONENTS.includes(part);
