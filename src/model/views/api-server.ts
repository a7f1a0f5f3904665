export interface ApiServerView {
  readonly phase: 'loading' | 'bootstrapping' | 'ready' | 'etcd lost';
  /** The address of the etcd member that it uses. */
  readonly etcd: string;
  readonly healthy: boolean;
  /** The state of its watch cache. */
  readonly cache: 'ready' | 'not ready' | 'frozen';
  readonly revision: number;
  readonly served: number;
  readonly objects: number;
  /** Open watches, by the etcd prefix that they follow. */
  readonly watches: Readonly<Record<string, number>>;
  /** Requests that it has not answered yet. */
  readonly waiting: number;
}

/** The proxy in front of several API servers. */
export interface LoadBalancerView {
  readonly backends: readonly {
    readonly address: string;
    readonly up: boolean;
    /** How many health checks in a row have contradicted `up`. */
    readonly contrary: number;
    readonly since: number;
    readonly served: number;
    readonly connections: number;
  }[];
}
