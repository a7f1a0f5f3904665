import type { Pod } from './api/generated/types.ts';

/** `web-q2xkd` for `web-7c9f5d8b6-q2xkd`: what tells a pod from its siblings, short enough to stand under its icon. */
export function shortPodName(pod: Pod, limit = 10): string {
  const name = pod.metadata.name ?? '';
  const hash = pod.metadata.labels?.['pod-template-hash'];
  const spoken = hash === undefined ? name : name.replace(`-${hash}-`, '-');
  if (spoken.length <= limit) return spoken;
  const suffix = spoken.slice(spoken.lastIndexOf('-') + 1);
  if (suffix.length > limit - 3) return `${spoken.slice(0, limit - 1)}…`;
  return `${spoken.slice(0, limit - suffix.length - 1)}…${suffix}`;
}

/** What a pod belongs to, so that its siblings get the same colour: the workload, not each ReplicaSet of it. */
export function workloadOf(pod: Pod): string {
  const { metadata } = pod;
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner === undefined) return `Pod/${metadata.namespace}/${metadata.name}`;
  const hash = metadata.labels?.['pod-template-hash'];
  const name = hash && owner.name.endsWith(`-${hash}`) ? owner.name.slice(0, -hash.length - 1) : owner.name;
  return `${owner.kind}/${metadata.namespace}/${name}`;
}

/** Namespaces whose pods belong to the cluster itself. */
const SYSTEM = new Set(['kube-system', 'kube-public', 'kube-node-lease', 'local-path-storage']);

export const isSystemNamespace = (namespace: string): boolean => SYSTEM.has(namespace);

export const isSystemPodKey = (key: string): boolean => SYSTEM.has(key.slice(4, key.indexOf('/', 4)));

/** Five letters that tell a pod from its siblings; a pod of the cluster itself is called what it belongs to. */
export function tagOf(pod: Pod, letters = 5): string {
  const { name = '', namespace = '', labels } = pod.metadata;
  const suffix = name.slice(name.lastIndexOf('-') + 1);
  if (SYSTEM.has(namespace)) return labels?.['k8s-app'] === 'kube-dns' ? 'DNS' : name.replace(/-.*/, '').slice(0, 7);
  // An ordinal alone would not say whose it is.
  if (/^\d{1,2}$/.test(suffix) && name !== suffix)
    return `${name.slice(0, -suffix.length - 1).slice(0, 4 - suffix.length)}-${suffix}`;
  return suffix.length > Math.max(5, letters) ? `${suffix.slice(0, 4)}…` : suffix;
}

/** The API server's own Service, and what runs in kube-system. */
export const isSystemService = (key: string): boolean =>
  key === 'Service/default/kubernetes' || key.startsWith('Service/kube-system/');
