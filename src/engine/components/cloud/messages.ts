import type { Instance, NodeGroup } from '../../../model/views/cloud.ts';
import type { BaseBody } from '../../kernel/types.ts';

/** What a quota limits. */
export type Limited = 'load-balancers' | 'routes' | 'disks' | 'machines';

/** One thing that is wrong in the cloud. */
export type Trouble =
  | { readonly is: 'failing'; readonly rate: number }
  | { readonly is: 'slow'; readonly ms: number }
  | { readonly is: 'quota'; readonly of?: Limited }
  /** With `zone`, that whole zone is down. */
  | { readonly is: 'stopped' | 'gone'; readonly machine: string; readonly zone?: string }
  | { readonly is: 'balancer-down'; readonly service?: string };

/** A fault begins, or without `trouble` ends. */
export interface FaultCloud extends BaseBody {
  readonly type: 'faultCloud';
  readonly id: string;
  readonly trouble?: Trouble;
}

/** Somebody deletes the routes to a machine behind the cluster's back. */
export interface FaultRoute extends BaseBody {
  readonly type: 'faultRoute';
  readonly machine: string;
}

/** The cloud to itself: health checks have changed where a load balancer sends traffic. */
export interface BackendChanged extends BaseBody {
  readonly type: 'backendChanged';
  readonly service: string;
  readonly machine: string;
  readonly isHealthy: boolean;
  /** It had not been checked before. */
  readonly isFirst: boolean;
}

export interface GroupConfig extends NodeGroup {
  /** The machine that new ones are like. */
  readonly model: string;
}

export interface CloudConfig {
  readonly instances: readonly Instance[];
  readonly groups?: readonly GroupConfig[];
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    cloud: FaultCloud | FaultRoute | BackendChanged;
  }
}
