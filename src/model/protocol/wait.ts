/** Why the cluster waits between two steps of a story. */
export interface WaitReason {
  readonly because:
    | 'heartbeat'
    | 'toleration'
    | 'lease'
    | 'renewal'
    | 'liveness'
    | 'readiness'
    | 'startup'
    | 'crash-back-off'
    | 'pull-back-off'
    | 'pull'
    | 'running'
    | 'termination'
    | 'progress'
    | 'min-ready'
    | 'job-back-off'
    | 'job-deadline'
    | 'job-ttl'
    | 'schedule'
    | 'metrics'
    | 'stabilization'
    | 'unneeded';
  /** The fields and flags that decide how long it takes, with the values that this cluster has. */
  readonly settings: readonly Setting[];
}

/** Both are spelled as in a manifest or on a command line, in every language. */
export interface Setting {
  readonly name: string;
  readonly value: string;
}
