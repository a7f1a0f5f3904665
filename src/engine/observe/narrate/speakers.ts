import type { Speaker } from '../../../words/facts.ts';
import { type Address, componentOf } from '../../kernel/types.ts';

/** Of which a sentence need not say where they run. */
const KNOWN: ReadonlySet<string> = new Set([
  'apiserver',
  'scheduler',
  'controller-manager',
  'cloud-controller-manager',
  'cluster-autoscaler',
  'cloud',
  'etcd',
  'kubectl',
  'kubeadm',
  'coredns',
  'load-balancer',
]);
/** Of which there is one only. */
const SINGLE: ReadonlySet<string> = new Set(['kubectl', 'cloud', 'load-balancer']);

const NODE = 'system:node:';
const SERVICE_ACCOUNT = 'system:serviceaccount:kube-system:';

export const BALANCER = 'load-balancer';

/** Which controller a request's user is. */
export const actorOf = (user: string): string | undefined =>
  user.startsWith(SERVICE_ACCOUNT) ? user.slice(SERVICE_ACCOUNT.length) : undefined;

/** Who asked: from the user that a request carries. */
export function speakerOf(user: string, from: Address): Speaker {
  if (user.startsWith(NODE)) return `kubelet@${user.slice(NODE.length)}`;
  // Pods have accounts too: kube-proxy, kindnet and CoreDNS speak for themselves.
  return (componentOf(from).endsWith('controller-manager') && actorOf(user)) || speakerAt(from);
}

/** A process, with its machine only where there is one on every machine: so what is said alike is one fact. */
export const speakerAt = (address: Address): Speaker =>
  KNOWN.has(componentOf(address)) ? componentOf(address) : address.replace(/^(operator:[^:]*):.*/, '$1');

/** A process with its machine: where several of them are told apart. */
export const placed = (address: Address): Speaker =>
  SINGLE.has(componentOf(address)) ? componentOf(address) : address;
