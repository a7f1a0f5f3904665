import type { WorkloadAppFacts } from './workload-facts.ts';

/** What a cluster does for its users, one line each. */
export type HealthName =
  | 'etcd'
  | 'writes'
  | 'reads'
  | 'cache'
  | 'way'
  | 'scheduling'
  | 'controllers'
  | 'cloud'
  | 'nodes'
  | 'pods'
  | 'services'
  // These are listed only while something is overloaded.
  | 'seats'
  | 'webhooks'
  | 'connections'
  | 'dns';

/** How well it does each of them now. */
export interface HealthFacts {
  'etcd-down': object;
  'etcd-electing': { running: number; voters: number };
  /** `needed`: how many have to agree. */
  'etcd-leaderless': { running: number; voters: number; needed: number };
  /** `spare`: how many more may be lost. */
  'etcd-in-touch': { inTouch: number; voters: number; spare: number };

  'writes-work': object;
  'writes-down': { because: 'no-server' | 'no-answer' };
  'writes-wait': object;
  'writes-slow': object;
  'writes-partly': { able: number; servers: number };
  'reads-work': object;
  'reads-down': { because: 'no-server' | 'no-answer' };
  /** Who is served, and whether what they see is old, or etcd has lost it. */
  'cache-serves': { whom?: 'own-machines' | 'connected'; shows?: 'past' | 'lost' };
  'cache-down': { because: 'no-server' | 'given-up' };
  'balancer-works': { up: number; servers: number };
  'balancer-down': object;

  /** `standby`: how many others wait to lead. */
  'leader-acts': { of: Elected; host: string; standby: number };
  'leader-late': { of: Elected; host: string };
  'leader-missing': { of: Elected; isRunning: boolean };

  'nodes-report': { reporting: number; nodes: number };
  /** Runtimes that work on so many nodes. */
  'pods-run': { pods: number; runtimes: number; nodes: number };
  'services-down': object;
  'services-old': object;
  /** `behind`: nodes whose rules are in place but get no news. */
  'services-follow': { behind: number };

  /** `client` has the most requests in that priority level. */
  'seats-taken': { host: string; level: string; client: string; waiting: number; isRejecting: boolean };
  'webhook-slow': { webhook: string; waiting: number };
  'table-full': { node: string; size: number };
  'dns-overloaded': { node: string };
}

/** What a lease makes a leader of. */
export type Elected = 'scheduling' | 'controllers' | 'cloud';

/** What of the user's apps is not as asked for, in a few words, and the reasons that stories give too. */
export interface AppFacts extends WorkloadAppFacts {
  'app-starts': { app: string; ready: number; wanted: number };
  /** Nothing of it answers, and something holds it up. */
  'app-waits': { app: string; ready: number; wanted: number };
  'app-short': { app: string; ready: number; wanted: number };
  'service-alone': { service: string };
  /** Its port leads nowhere. */
  'service-closed': { service: string };
  'rules-old': { nodes: readonly string[] };
  /** Pods of another version are to take the place of those that are there. */
  'app-changes': { app: string; isHeld: boolean };
  /** Of requests to it, in percent. */
  'app-answers': { app: string; percent: number; caller?: string };
  /** Only some of its pods listen on the port. */
  'service-partly-closed': { service: string };

  /** Its configuration names that Service. Without `app`, the Service fails whoever calls it. */
  'app-cut-off': { app?: string; service: string };
  'route-unready': { kind: string; name: string };
  /** Its pods are ready now, but not for long. */
  'app-unpowered': { app: string; pods: number };
  'app-cannot-call': { app: string };
  'app-refused': { app: string };
  'app-restarts': { app: string; isOnce?: true };
  /** Of all manifests, as long as no later one has put them right. */
  'objects-refused': { count: number };

  /** `elsewhere`: a namespace that has a Service of the missing one's name. `target`: the pod's port, and `open` those that it has. */
  'call-broken': {
    because:
      | 'policy'
      | 'dns'
      | 'no-service'
      | 'no-port'
      | 'no-pods'
      | 'no-dns'
      | 'no-member'
      | 'node-dns'
      | 'not-local'
      | 'no-tls'
      | 'closed';
    policy?: string;
    port?: number | string;
    elsewhere?: string;
    target?: string;
    open?: string;
    listens?: 'elsewhere' | 'assumed' | 'local' | 'nowhere';
    pod?: string;
  };
  /** `message`: as Kubernetes says it. */
  'object-refused': { message: string };
  'operator-stuck': { name: string; cause: string };
  'operator-denied': { account: string; verb: string; resource: string; group: string };
  'operator-outdated': object;
  'operator-logs': { text: string; line?: number | undefined };
}

/** So many nodes do not take a pod, for this reason; `other` is the scheduler's own text. */
export interface NodeRefusal {
  readonly nodes: number;
  readonly because: Refused | 'other';
  readonly other?: string;
}

export type Refused =
  | 'cpu'
  | 'memory'
  | 'storage'
  | 'pods'
  | 'taint'
  | 'affinity'
  | 'apart'
  | 'spread'
  | 'ports'
  | 'cordoned'
  | 'volume'
  | 'claim';
