/** Addresses of a Service port that lead to the same endpoints. */
export interface WayIn {
  /** `10.96.0.10:53`. */
  readonly addresses: readonly string[];
  /** 0: none. */
  readonly nodePort: number;
  /** `line`: the rule that sends a connection there. */
  readonly endpoints: readonly { readonly address: string; readonly line: string }[];
}

/** Where connections to one port of a Service go, on one node. */
export interface PortView {
  /** `namespace/name` or `namespace/name:port`. */
  readonly name: string;
  readonly protocol: string;
  readonly isSticky: boolean;
  /** Anywhere, not only for this node. */
  readonly hasEndpoints: boolean;
  readonly ways: readonly WayIn[];
  readonly lines: readonly string[];
}

/** What the kernel of a node does with packets. */
export interface NodeRules {
  readonly mode: 'iptables' | 'nftables';
  /** As `iptables-save` or `nft list table` prints it. */
  readonly text: string;
  readonly ports: readonly PortView[];
  /** To the pods of other nodes; in a cloud, those of its network. */
  readonly routes: readonly string[];
}

/** How many connections each rule has matched since its machine was switched on, by the rule's text. */
export type RuleCounts = Readonly<Record<string, number>>;
