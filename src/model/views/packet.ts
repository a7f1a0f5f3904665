import type { RuleFact } from '../../words/facts.ts';

/** What the filter of a machine can see of a packet, and change. */
export interface Packet {
  readonly protocol: 'tcp' | 'udp' | 'sctp' | 'icmp';
  readonly source: string;
  readonly sourcePort: number;
  readonly destination: string;
  readonly port: number;
}

/** A rule that a packet met, as it is told: one object for each rule. */
export interface ToldRule {
  readonly table: 'nat' | 'filter';
  readonly chain: string;
  /** As `iptables-save` prints it. */
  readonly text: string;
  /** What it means. */
  readonly fact: RuleFact;
}

/** A rule that matched, or one of `statistic` that would have if a smaller number had been drawn. */
export interface Match {
  readonly rule: ToldRule;
  /** In [0, 1), and below what it had to be. */
  readonly drawn?: number;
  readonly below?: number;
  readonly missed?: true;
}

/** One place on the way of a packet: `users`, a machine, or a pod as `Pod/namespace/name`. */
export interface Hop {
  readonly place: string;
  /** When it gets there, in ms since it was sent. */
  readonly afterMs: number;
  /** As it arrives there, and as it goes on. */
  readonly came: Packet;
  readonly goes: Packet;
  readonly matches: readonly Match[];
}

/** It does not work, has no such port, lets that source not in, or knows no healthy node. */
export type BalancerTrouble = 'stopped' | 'port' | 'source' | 'no-node';

/** Why a packet got no further than it did. */
export type Obstacle =
  /** By a rule of that machine, which is the last of its hop's matches; it may be there for a Service (`namespace/name`).
   * `isUntold`: rejected, but the sender has been told too much of that lately. */
  | {
      readonly because: 'dropped' | 'rejected';
      readonly machine: string;
      readonly service?: string;
      readonly isUntold?: true;
    }
  /** By these NetworkPolicies of the namespace, for what comes to a pod or leaves one. */
  | {
      readonly because: 'policy';
      readonly machine: string;
      readonly direction: 'Ingress' | 'Egress';
      readonly namespace: string;
      readonly policies: readonly string[];
    }
  /** At the load balancer of that Service. */
  | { readonly because: 'balancer'; readonly machine: string; readonly service: string; readonly why: BalancerTrouble }
  | { readonly because: 'no-power'; readonly machine: string }
  /** Its connection table (conntrack) has no room for another entry. */
  | { readonly because: 'table-full'; readonly machine: string }
  | { readonly because: 'wire-cut'; readonly from: string; readonly to: string }
  /** The machine knows no way to that address, or nobody has it. */
  | { readonly because: 'no-route' | 'nobody-there'; readonly machine: string; readonly address: string }
  /** The address is there, but no process listens on the port. */
  | { readonly because: 'nobody-listens'; readonly machine: string; readonly address: string; readonly port: number };

/** Where the first packet of a connection went, and what it met. */
export interface Way {
  readonly hops: readonly Hop[];
  /** Absent: it has arrived at the last hop. */
  readonly obstacle?: Obstacle;
}

/** Somebody who was to answer: `10.244.1.2:80`, its machine, and the key of its pod (or nothing). */
export interface Endpoint {
  readonly address: string;
  readonly node: string;
  readonly pod: string;
}
