import type { Pod } from '../../model/api/generated/types.ts';
import { isSystemNamespace, workloadOf } from '../../model/pod-names.ts';

const OWNER_COLOURS = 8;

/** One palette for the whole page, so that a workload has the same colour on both sides of a comparison. */
const colours = new Map<string, number>();

/** Pods of the cluster itself have the hue of the component that they are, by the labels that kubeadm gives them. */
const SYSTEM_HUES: Readonly<Record<string, string>> = {
  etcd: 'var(--hue-etcd)',
  'kube-apiserver': 'var(--hue-apiserver)',
  'kube-scheduler': 'var(--hue-scheduler)',
  'kube-controller-manager': 'var(--hue-controller-manager)',
  'kube-proxy': 'var(--hue-kube-proxy)',
  kindnet: 'var(--hue-cni)',
};

/** The colour of a pod: by workload, in the order in which workloads are first seen. */
export function podColour(pod: Pod): string {
  const { namespace = '', labels } = pod.metadata;
  if (isSystemNamespace(namespace))
    return SYSTEM_HUES[labels?.component ?? labels?.['k8s-app'] ?? ''] ?? 'var(--owner-system)';
  return workloadColour(workloadOf(pod));
}

/** The colour of the pods of what has this key; a Deployment has them through ReplicaSets. */
export function workloadColour(key: string): string {
  const workload = key.replace(/^Deployment/, 'ReplicaSet');
  let colour = colours.get(workload);
  if (colour === undefined) {
    colour = colours.size % OWNER_COLOURS;
    colours.set(workload, colour);
  }
  return `var(--owner-${colour})`;
}
