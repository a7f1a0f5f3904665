/** The scheduler's queues, of which only the first pods are listed, and its last decision. */
export interface SchedulerView {
  readonly leading: boolean;
  readonly counts: Readonly<Record<SchedulerQueue, number>>;
  readonly active: readonly WaitingPod[];
  readonly backoff: readonly WaitingPod[];
  readonly unschedulable: readonly WaitingPod[];
  readonly binding: readonly { readonly pod: string; readonly node: string }[];
  readonly lastDecision?: SchedulingDecision;
}

export type SchedulerQueue = 'active' | 'backoff' | 'unschedulable' | 'binding';

export interface WaitingPod {
  /** `namespace/name`. */
  readonly pod: string;
  readonly priority: number;
  readonly attempts: number;
  /** The plugins that rejected it in the last attempt. */
  readonly refusedBy?: readonly string[];
  /** Why it may not enter the active queue yet. */
  readonly gate?: string;
  /** When its back-off ends; only in the back-off queue. */
  readonly endsInMs?: number;
}

/** One attempt to schedule a pod, with the verdict and the scores of every node. */
export interface SchedulingDecision {
  readonly pod: string;
  readonly attemptedAt: number;
  readonly node?: string;
  readonly message?: string;
  readonly preemption?: Preemption;
  readonly nodes: readonly NodeDecision[];
}

export interface NodeDecision {
  readonly node: string;
  readonly filter:
    | { readonly ok: true }
    | { readonly ok: false; readonly plugin: string; readonly reasons: readonly string[] };
  readonly scores?: Readonly<
    Record<string, { readonly raw: number; readonly normalized: number; readonly weighted: number }>
  >;
  readonly total?: number;
}

/** A node that would have room without these pods. */
export interface Candidate {
  readonly node: string;
  readonly victims: readonly { readonly pod: string; readonly priority: number; readonly breaksBudget: boolean }[];
}

/** Who had to go for a pod of this priority, and the next best choices. */
export interface Preemption extends Candidate {
  readonly priority: number;
  readonly others: readonly Candidate[];
}
