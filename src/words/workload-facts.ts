import type { NodeVerdict } from './cloud-facts.ts';

/** Why an autoscaler cannot calculate. */
export type Blindness =
  | 'no-server'
  | 'server-down'
  | 'no-request'
  | 'no-figures'
  | 'no-target'
  | 'no-adapter'
  | 'rival'
  | 'zero';

/** Captions of writes to StatefulSets, Jobs, CronJobs and autoscalers, and how these are. */
export interface WorkloadFacts {
  'members-counted': { kind: string; name: string; ready: number; wanted: number };
  'job-counted': { job: string; succeeded: number; failed: number };
  /** `reason`: that of its condition. */
  'job-ended': { job: string; isComplete: boolean; reason: string };
  'autoscaler-decided': { name: string; current: number; desired: number };
}

export interface WorkloadAppFacts {
  'job-lost': { job: string };
  'job-waits': { job: string };
  'job-given-up': { reason: string };
  'job-retries': { failed: number };
  'member-held': { pod: string; node: string };
  'autoscaler-stuck': { app: string };
  'autoscaler-cannot': { because: Blindness };
  'node-verdict': NodeVerdict;
}

export interface WorkloadBeatFacts {
  /** `kind` and `name` are the parent's. A child is named as `Deployment blog`. */
  'operator-writes': {
    operator: string;
    kind: string;
    name: string;
    did: 'created' | 'changed' | 'deleted';
    children: readonly string[];
  };
  'operator-marks': { operator: string; kind: string; name: string; change: 'status' | 'held' | 'released' };
  'members-wanted': { app: string; copies: number; isOrdered: boolean };
  /** `after`: the pod that had to be ready first. */
  'members-made': { pods: readonly string[]; after?: string; isAgain: boolean; hasClaims: boolean };
  'members-leave': { pods: readonly string[]; isUpdate: boolean; keepsClaims: boolean };
  'members-stranded': { pods: readonly string[] };
  'members-ready': { app: string; copies: number };

  'job-wanted': { job: string; completions?: number; parallelism: number; isSuspended: boolean };
  'job-pods-made': { job: string; pods: number; isRetry: boolean };
  'job-advances': { job: string; succeeded: number; completions?: number; made: number };
  'job-pod-failed': { job: string; failed: number; limit?: number };
  'job-suspended': { job: string };
  'job-over': { job: string; isComplete: boolean; reason: string; succeeded: number };
  'job-expired': { job: string };

  'schedule-wanted': { cron: string; schedule: string; isSuspended: boolean };
  'schedule-due': { cron: string };
  'schedule-held': { cron: string };

  'autoscaler-wanted': { app: string; min: number; max: number };
  /** Without `use` its bounds alone have decided. */
  'autoscaler-scales': {
    app: string;
    before: number;
    now: number;
    use?: { name: string; current: string; target: string };
  };
  'autoscaler-measures': { app: string; name: string; current: string; target: string };
  'autoscaler-holds': { app: string };
  'autoscaler-capped': { app: string; max: number };
  /** `conditions`: those of its status that are false. */
  'autoscaler-blind': { app: string; conditions: readonly Reported[] };
}

/** A condition, in Kubernetes' own words. */
export interface Reported {
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
}
