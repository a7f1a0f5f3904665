import type { BaseBody } from '../../kernel/types.ts';

/** Asks what a node and its containers use: metrics-server asks the kubelet (`/metrics/resource`), and that the runtime. */
export interface ListUsage extends BaseBody {
  readonly type: 'listUsage';
  readonly requestId: number;
}

export interface ListUsageResponse extends BaseBody {
  readonly type: 'listUsageResponse';
  readonly reply: true;
  readonly requestId: number;
  /** Absent when the runtime did not answer. */
  readonly usage?: NodeUsage;
  readonly error?: string;
}

/** CPU in millicores, and the working set. */
export interface Amounts {
  readonly millis: number;
  readonly bytes: number;
}

export interface NodeUsage extends Amounts {
  readonly at: number;
  readonly containers: readonly ContainerUsage[];
}

export interface ContainerUsage extends Amounts {
  readonly podUid: string;
  readonly name: string;
  /** What its CPU is the mean of; 0 for one that is looked at for the first time. */
  readonly windowMs: number;
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    criUsage: ListUsage | ListUsageResponse;
  }
}
