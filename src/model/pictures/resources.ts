/** What containers use, how a drain is going, and what an autoscaler has calculated. */
import type { Scaling } from '../api/autoscalers.ts';
import type { Requests } from '../api/quantity.ts';
import type { SlowedBy } from '../views/users.ts';

export interface NodeUse {
  /** Of the whole machine. */
  readonly memoryBytes: number;
  /** The kubelet evicts a pod when less memory than this is available. */
  readonly thresholdBytes: number;
  /** By the UID of each pod that has a running container. */
  readonly pods: Readonly<Record<string, Requests | undefined>>;
}

/** A running container at this moment. A limit of 0 is none. */
export interface ContainerLoad {
  readonly podUid: string;
  readonly container: string;
  /** The requests that it has taken and not finished. */
  readonly queued: number;
  /** How long one that arrives now would wait, and why. */
  readonly waitMs: number;
  readonly slowedBy?: SlowedBy | undefined;
  readonly cpuMillis: number;
  readonly cpuLimit: number;
  /** As `cpu.stat` has counted them since its start. */
  readonly periods: number;
  readonly throttledPeriods: number;
  readonly throttledMs: number;
  readonly memoryBytes: number;
  readonly memoryLimit: number;
}

/** It holds until the next step. A limit of 0 is none, and a container that does not run uses nothing. */
export interface UseStep {
  readonly at: number;
  readonly isRunning: boolean;
  /** The CPU that it would use without a limit, and what it gets. */
  readonly wantedMillis: number;
  readonly cpuMillis: number;
  readonly memoryBytes: number;
  readonly cpuLimit: number;
  readonly memoryLimit: number;
  /** The kernel has killed it at this moment, for using more memory than its limit. */
  readonly isOutOfMemory?: boolean;
}

export interface DrainProgress {
  /** When the node was last cordoned, if that was lately. */
  readonly cordonedAt?: number;
  /** When a budget has last refused to let each pod be evicted, by the pod's key. */
  readonly refusedAt: Readonly<Record<string, number | undefined>>;
}

export interface ScalingHistory {
  readonly last: Scaling | null;
  /** When the recommendation that keeps it from scaling down stops counting. */
  readonly holdsUntil?: number;
  /** What the cluster's pods use now, by their UIDs. */
  readonly inUse: Readonly<Record<string, Requests | undefined>>;
}
