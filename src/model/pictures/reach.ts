import type { Labels } from '../api/selectors.ts';
import type { Ruling } from '../network/network-policies.ts';

/** Stand for the cluster's name server and for an address outside the cluster, in place of a pod's key. */
export const [DNS, INTERNET] = ['dns', 'internet'] as const;

/** What the policies at both ends make of the connections from one pod to another. */
export interface Passage {
  /** On the first port that is open, or else on the first one. */
  readonly egress: Ruling;
  readonly ingress: Ruling;
  /** Of the ports that the receiver declares, or that its Services or policies name; port 80 if there is none. */
  readonly open: readonly number[];
  readonly closed: readonly number[];
}

/** By the sender, and then by the receiver. A pod that does not exist is left out. */
export type Reach = Readonly<Record<string, Readonly<Record<string, Passage | undefined>> | undefined>>;

/** A caller that need not exist: a pod in another namespace, an address, or else somebody on the internet. */
export interface Outsider {
  readonly key: string;
  readonly name: string;
  readonly pod?: { readonly labels: Labels; readonly namespaceLabels: Labels };
  readonly address?: string;
}
