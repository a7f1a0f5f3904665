import type { MessageView } from '../state/frame.ts';
import type { OperatorProblem, OperatorWrite } from '../views/operator.ts';

/** One controller at one moment, from its own caches and queue. Lists hold only the first entries. */
export interface ControllerLoop {
  readonly name: string;
  /** The service account that its requests are sent as. */
  readonly account: string;
  /** The kinds that it watches, with the number of objects that it has cached. */
  readonly caches: readonly { readonly kind: string; readonly count: number }[];
  /** The key (`Kind/namespace/name`) of the cached object that it compares, and those that belong to that object. */
  readonly subject?: string;
  readonly related: readonly string[];
  readonly relatedCount: number;
  readonly comparison?: Comparison;
  /** Of somebody's own controller. `missing` has the keys of the children that it wants and does not find. */
  readonly operator?: {
    readonly missing: readonly string[];
    readonly problem?: OperatorProblem | undefined;
    readonly lastWrite?: OperatorWrite | undefined;
  };
  readonly queue: readonly { readonly key: string; readonly state: 'working' | 'waiting' | 'failing' }[];
  readonly queueLength: number;
  /** Its newest requests that change something, newest first, with the status of those that are answered. */
  readonly writes: readonly { readonly message: MessageView; readonly status?: number | undefined }[];
}

export interface Comparison {
  readonly of:
    | 'pods'
    | 'template'
    | 'completions'
    | 'endpoints'
    | 'balancers'
    | 'nodes'
    | 'replicas'
    | 'volumes'
    | 'children';
  readonly desired: number;
  readonly actual: number;
}
