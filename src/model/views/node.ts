/** What runs on a node besides the kubelet. */

/** The operating system of a machine. */
export interface SystemView {
  readonly booted: boolean;
  readonly boots: number;
  /** The state of each systemd service. */
  readonly services: Readonly<Record<string, 'active' | 'stopped' | 'restarting' | 'inactive'>>;
  /** When the packet filter was last written. */
  readonly packetFilterAt: number;
  /** The addresses to which its rules send each Service's connections, by `namespace/name`. */
  readonly endpoints?: Readonly<Record<string, readonly string[]>>;
  /** As `ip route` prints them. */
  readonly routes?: readonly string[];
}

export interface ContainerdView {
  readonly images: readonly string[];
  /** Those of the images that Orrery does not know, and only assumes to exist. */
  readonly assumedImages?: readonly string[];
  readonly sandboxes: number;
  readonly containers: number;
  readonly running: number;
  readonly pulls: readonly RuntimePull[];
  /** The node's pod range, or `not ready`. */
  readonly network: string;
  readonly memoryUsedBytes: number;
}

export interface RuntimePull {
  readonly image: string;
  /** How many quarters of the image have arrived; -1 before the first bytes. */
  readonly quarter: number;
  /** For an image that the user has pushed: the virtual times between which the next quarter arrives. */
  readonly from?: number;
  readonly until?: number;
}

export interface CniView {
  readonly addresses: number;
  readonly lastReserved: number;
}

export interface KindnetView {
  readonly podCIDR: string;
  /** Absent where the cloud keeps the routes. */
  readonly routes?: number;
}

export interface KubeProxyView {
  readonly mode: string;
  readonly synced: boolean;
  /** Whether its watches are open, so that it learns of changes. */
  readonly hears: boolean;
  readonly syncs: number;
  readonly services: number;
  readonly endpoints: number;
  /** Services whose changes are not in the rules yet, and for how long the oldest has waited. */
  readonly waiting: readonly string[];
  readonly lagMs: number;
  readonly healthy: boolean;
  readonly lastSync: RuleSync | null;
}

/** One update of a node's rules. */
export interface RuleSync {
  readonly at: number;
  readonly full: boolean;
  readonly services: number;
  readonly added: readonly string[];
  readonly removed: readonly string[];
  /** More has changed than the two lists show. */
  readonly isCut: boolean;
}
