/** The recent past of rollouts, Jobs and terminating pods. Times are virtual milliseconds. */

/** The latest rollout of a Deployment. */
export interface Rollout {
  /** Of its ReplicaSets, in the order of their creation. */
  readonly versions: readonly Version[];
  /** The place in `versions` of the one that the Deployment asks for. */
  readonly wanted: number;
  /** The first is how things were before. Without a recent rollout there is only the present one. */
  readonly steps: readonly RolloutStep[];
}

export interface Version {
  /** Of its ReplicaSet. */
  readonly name: string;
  /** Of the first container. */
  readonly image: string;
  readonly revision: number;
}

export interface RolloutStep {
  readonly at: number;
  readonly replicas: number;
  /** In pods, as the controller has rounded them. */
  readonly maxSurge: number;
  readonly maxUnavailable: number;
  /** For each version, its pods that are not being deleted. */
  readonly pods: readonly Readonly<Record<'ready' | 'starting' | 'failing', number>>[];
  /** Of the requests that were sent during this step and are still remembered. */
  readonly requests: number;
  readonly failed: number;
}

/** One Job, or a time of a CronJob's schedule that has no Job. */
export interface JobRun {
  readonly key?: string;
  readonly dueAt: number;
  /** `dueAt` on the schedule's clock, as `02:00`. */
  readonly clock: string;
  readonly createdAt?: number;
  readonly endedAt?: number;
  /** `held`: it is due, and may still start. `skipped`: it never will. `deleted`: before it had ended. */
  readonly state: 'planned' | 'held' | 'skipped' | 'active' | 'complete' | 'failed' | 'deleted';
  /** Why it has failed, such as `BackoffLimitExceeded`. */
  readonly reason?: string;
  /** As the Job counts them, which includes pods that were deleted before they had finished. */
  readonly failedPods?: number;
  /** Oldest first. */
  readonly attempts: readonly JobAttempt[];
}

/** One run of the container that decides a Job's pod: one that has failed, or else the last to end. */
export interface JobAttempt {
  readonly pod: string;
  readonly from: number;
  readonly to?: number;
  /** `waiting`: the pod exists, and its container has not started. `stopped`: its pod was deleted. */
  readonly state: 'waiting' | 'running' | 'succeeded' | 'failed' | 'stopped';
}

/** The end of one pod. What has not happened yet is absent. */
export interface Shutdown {
  readonly key: string;
  readonly uid: string;
  readonly ip?: string;
  readonly deletedAt: number;
  readonly graceMs: number;
  readonly hasPreStop: boolean;
  /** Of its preStop hook: 0 without one, and absent if that does something else than `sleep`. */
  readonly sleepSeconds?: number;
  /** The container that was killed, or else the one that serves, got SIGTERM and exited. */
  readonly signalledAt?: number;
  readonly exitedAt?: number;
  readonly wasKilled: boolean;
  /** Absent if no EndpointSlice of the Service listed it as ready. */
  readonly endpoint?: {
    readonly unreadyAt?: number;
    readonly removedAt?: number;
    /** From then on, the rules of no node lead to it. */
    readonly reroutedAt?: number;
  };
  /** Those that were sent to it from shortly before its deletion on, as far as they are remembered. */
  readonly requests: readonly { readonly sentAt: number; readonly endedAt: number; readonly isLost: boolean }[];
}

/** Why a DaemonSet has no pod for a node. */
export type Exclusion = 'taint' | 'selector';
