import type { Taint } from '../api/generated/types.ts';

/** What the cloud's console shows: of long lists the first rows, and in `counts` how many there are. */
export interface CloudView {
  readonly api: 'works' | 'failing' | 'quota' | 'slow';
  readonly lastRefusal: { readonly at: number; readonly action: string; readonly error: string } | null;
  readonly instances: readonly Instance[];
  readonly balancers: readonly BalancerView[];
  readonly routes: readonly CloudRoute[];
  readonly disks: readonly Disk[];
  readonly counts: Readonly<Record<'machines' | 'stopped' | 'routes' | 'disks', number>>;
  readonly quotas: Readonly<Record<'load-balancers' | 'routes' | 'disks', number>>;
}

export interface BalancerView extends Pick<BalancerSpec, 'ports' | 'sourceRanges' | 'healthPort'> {
  readonly name: string;
  readonly service: string;
  readonly address: string;
  readonly phase: 'creating' | 'active' | 'deleting' | 'stopped';
  readonly backends: readonly { readonly machine: string; readonly health: 'unknown' | 'healthy' | 'unhealthy' }[];
  readonly healthy: number;
  readonly machines: number;
}

/** A virtual machine. */
export interface Instance {
  readonly name: string;
  readonly type: string;
  readonly region: string;
  readonly zone: string;
  readonly privateIP: string;
  readonly publicIP?: string;
  readonly state: 'running' | 'stopped' | 'gone';
}

/** Alike machines in one zone, of which the cloud adds or removes some on request. */
export interface NodeGroup {
  readonly name: string;
  /** With those that have been ordered and do not run yet. */
  readonly machines: readonly string[];
  /** What the Node of a new machine will have. */
  readonly template: {
    readonly labels: Readonly<Record<string, string>>;
    readonly taints: readonly Taint[];
    readonly allocatable: Readonly<Record<string, string>>;
  };
}

/** What a load balancer is ordered with. */
export interface BalancerSpec {
  readonly ports: readonly { readonly protocol: string; readonly port: number }[];
  readonly machines: readonly string[];
  /** Who may ask; empty: everybody. */
  readonly sourceRanges: readonly string[];
  /** Where each machine is asked whether it wants traffic. */
  readonly healthPort: number;
  /** A client always goes to the same machine. */
  readonly isSticky: boolean;
  /** The address that it must have. */
  readonly wantedAddress?: string;
}

/** Packets for a range of pods, which is its name, go to that machine. */
export interface CloudRoute {
  readonly name: string;
  readonly machine: string;
  /** Its machine does not exist any more. */
  readonly isBlackhole?: true;
}

/** A block device: it lives in one zone, and is attached to one machine at most. */
export interface Disk {
  readonly name: string;
  /** Empty for a disk of a copied cluster, which any machine can have: only its volume's affinity restricts it. */
  readonly zone: string;
  readonly sizeGiB: number;
  readonly machine?: string;
}
