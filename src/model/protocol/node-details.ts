/** What the views of a node and of a pod ask the engine for, because frames do not carry it. Times are virtual milliseconds. */

export interface NodeDetails {
  /** Absent until kube-proxy has written rules. */
  readonly mode?: 'iptables' | 'nftables';
  /** As `ip route` prints them. */
  readonly routes: readonly string[];
  /** The node's end of the veth pair of each pod, by the pod's `namespace/name`. */
  readonly veths: Readonly<Record<string, string>>;
  /** The newest first. */
  readonly images: readonly { readonly name: string; readonly sizeBytes: number }[];
}

/** The rules of one port of a Service on one node, in the order in which a packet meets them. */
export interface PortTree {
  /** `namespace/name` or `namespace/name:port`. */
  readonly name: string;
  readonly protocol: string;
  /** The rules in the chains or maps that all Services share. */
  readonly entries: readonly EntryRule[];
  readonly stickySeconds: number;
  /** One for the Cluster traffic policy and one for Local, where each is used. */
  readonly pickers: readonly Picker[];
  /** When the endpoints last changed, if the node remembers it. */
  readonly changedAt?: number;
}

export interface EntryRule {
  /** `10.96.0.10:53`, or `:30080` for a node port. */
  readonly address: string;
  readonly chain: string;
  /** A chain, `REJECT` or `DROP`. */
  readonly jump: string;
}

/** A chain that picks one of the endpoints. */
export interface Picker {
  readonly chain: string;
  readonly isLocal: boolean;
  readonly endpoints: readonly EndpointRule[];
  /** The endpoints before the last change. */
  readonly before?: readonly EndpointRule[];
}

export interface EndpointRule {
  /** `IP:port`. */
  readonly address: string;
  readonly node: string;
  /** What the rule leads to, as it is written there: the endpoint's chain, or its address if it has none. */
  readonly chain: string;
  /** In iptables, the rule matches one in so many of the connections that reach it. In nftables, the size of the map. */
  readonly oneIn: number;
}

export interface PodDetails {
  readonly node: string;
  readonly sandbox?: { readonly ip: string; readonly isReady: boolean };
  /** By name. */
  readonly containers: Readonly<Partial<Record<string, ContainerDetails>>>;
  readonly termination?: Termination;
  /** When the terminating pod's address left this node's rules for a Service (`namespace/name`), if the node remembers. */
  readonly leftRules?: { readonly service: string; readonly at: number };
}

export interface ContainerDetails {
  /** Present while its process runs. */
  readonly usage?: { readonly cpuMillis: number; readonly memoryBytes: number };
  /** The last run that has ended. */
  readonly lastExit?: ContainerExit;
  /** Why the kubelet could not start it. */
  readonly waiting?: { readonly reason: string; readonly message: string };
  /** The wait before the kubelet starts it, or pulls its image, again. */
  readonly backOff?: { readonly of: 'restart' | 'pull'; readonly delayMs: number; readonly endsAt: number };
  readonly probes: Readonly<Partial<Record<ProbeType, ProbeHistory>>>;
  /** The same results with their times, and those of its last few runs. Those of each type are in order. */
  readonly checks?: readonly ProbeCheck[];
}

export interface ProbeCheck {
  readonly type: ProbeType;
  readonly at: number;
  readonly hasPassed: boolean;
  /** This failure has reached the threshold: the container is killed for it, or stops being ready. */
  readonly isDecisive: boolean;
}

export interface ContainerExit {
  readonly exitCode: number;
  readonly reason: string;
  readonly ranMs: number;
  /** The last line of its log, or the runtime's message. */
  readonly lastLine: string;
  /** Whether it has not been started again since. */
  readonly isCurrent: boolean;
}

export type ProbeType = 'startup' | 'liveness' | 'readiness';

/** How many results of a probe the kubelet remembers. */
export const PROBE_HISTORY = 12;

export interface ProbeHistory {
  /** Whether each passed, oldest first. */
  readonly results: readonly boolean[];
  /** The result that counts, after the thresholds. */
  readonly result: 'unknown' | 'success' | 'failure';
  readonly output: string;
}

/** The end of a pod, as its kubelet saw it. */
export interface Termination {
  readonly ip: string;
  readonly beganAt: number;
  /** When the grace period ends. */
  readonly deadline: number;
  readonly containers: readonly ContainerTermination[];
}

export interface ContainerTermination {
  readonly name: string;
  readonly hasPreStop: boolean;
  /** When it got SIGTERM, and when SIGKILL follows. */
  readonly signal?: { readonly at: number; readonly killAt: number };
  readonly exit?: { readonly at: number; readonly code: number };
}
