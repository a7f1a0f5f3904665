/** One member of etcd. The optional fields are absent while it is still joining its cluster. */
export interface EtcdView {
  readonly name: string;
  readonly role: 'joining' | 'learner' | 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  readonly term: number;
  /** The member that it voted for in this term, and the one that it follows; empty for none. */
  readonly vote?: string;
  readonly leader?: string;
  readonly commit?: number;
  readonly applied?: number;
  readonly firstIndex?: number;
  readonly lastIndex?: number;
  /** The newest entries of its Raft log. */
  readonly log: readonly EtcdLogEntry[];
  readonly members: readonly EtcdMember[];
  readonly quorum?: Quorum;
  /** The election in which it is a candidate, with the votes so far by member. */
  readonly election?: { readonly round: number; readonly votes: Readonly<Record<string, boolean>> };
  readonly revision: number;
  readonly compactRevision: number;
  readonly keys: number;
  readonly waitingProposals: number;
  readonly fsyncMs: number;
  readonly watchers: number;
  /** How many requests it has served, by type. */
  readonly served: Readonly<Record<string, number>>;
}

export interface EtcdLogEntry {
  readonly index: number;
  readonly term: number;
  readonly kind: string;
  readonly label: string;
  readonly state: 'proposed' | 'replicated' | 'committed' | 'applied';
  /** How many voters have stored it; only the leader knows. */
  readonly acks?: number;
}

/** A member as another member, or the member itself, sees it. */
export interface EtcdMember {
  readonly name: string;
  readonly host: string;
  readonly voter: boolean;
  readonly active: boolean;
  /** The last entry that it is known to have. Only the leader knows this of other members. */
  readonly match?: number;
  readonly next?: number;
  readonly progress?: 'probe' | 'replicate' | 'snapshot';
}

export interface Quorum {
  readonly voters: number;
  readonly needed: number;
  /** The voters that this member has heard from recently, itself included. */
  readonly inTouch: number;
}
