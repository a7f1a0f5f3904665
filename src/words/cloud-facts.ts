/** What the cloud can be asked for. */
export type CloudOperation =
  | 'GetInstance'
  | 'DeleteInstance'
  | 'ListNodeGroups'
  | 'GrowNodeGroup'
  | 'GetLoadBalancer'
  | 'EnsureLoadBalancer'
  | 'UpdateLoadBalancer'
  | 'DeleteLoadBalancer'
  | 'ListRoutes'
  | 'CreateRoute'
  | 'DeleteRoute'
  | 'CreateDisk'
  | 'DeleteDisk'
  | 'AttachDisk'
  | 'ResizeDisk'
  | 'DetachDisk';

export type CloudFaultName =
  | 'cloud-vm-gone'
  | 'cloud-api-error'
  | 'cloud-api-slow'
  | 'cloud-quota'
  | 'cloud-lb-stop'
  | 'cloud-route-gone';

/** `of`: the machine, Service, range of pods or disk that it is about. */
export interface CloudCall {
  who: string;
  action: CloudOperation;
  of: string;
  machine?: string;
}

/** What the cloud hears and says. */
export interface CloudMessageFacts {
  'cloud-asked': CloudCall;
  /** `state`: of a machine. */
  'cloud-answered': CloudCall & { address?: string; state?: string };
  'cloud-refused': CloudCall & { error: string; isMissing: boolean };
  'health-asked': { node: string; port: number };
  'health-told': { node: string; isHealthy: boolean };
  'backend-changed': { service: string; node: string; isHealthy: boolean };
}

/** Why Cluster Autoscaler keeps a node, or that it does not. */
export interface NodeVerdict {
  readonly because:
    | 'minimum'
    | 'disabled'
    | 'busy'
    | 'not-replicated'
    | 'system-pod'
    | 'not-safe-to-evict'
    | 'local-storage'
    | 'budget'
    | 'no-place'
    | 'unneeded'
    | 'leaving';
  /** The node's group, and the size below which it may not shrink. */
  readonly group?: string;
  readonly min?: number;
  /** The resource of which pods request most, with that share and the threshold in percent. */
  readonly resource?: 'cpu' | 'memory';
  readonly percent?: number;
  readonly threshold?: number;
  /** The pod that cannot be moved, as `namespace/name`, and the name of its PodDisruptionBudget. */
  readonly pod?: string;
  readonly budget?: string;
  /** The virtual time from which an unneeded node may be removed. */
  readonly dueAt?: number;
}

interface OfNodes {
  nodes: readonly string[];
}

/** Beats of the cloud, its controllers and its node autoscaler, of MetalLB and of Gateways. */
export interface CloudBeatFacts {
  'address-wanted': { service: string; hasCloud: boolean; hasPool: boolean };
  'address-from-pool': { service: string; address: string };
  'gateway-wanted': { gateway: string; gatewayClass: string };
  'route-wanted': { route: string };
  'proxy-made': { gateway: string };
  'gateway-programmed': { gateway: string; address: string };
  'gateway-stuck': { gateway: string; reason: string; why: string };
  /** `split` is `none` unless a rule has several backends: `90% web, 10% next`. */
  'route-accepted': { route: string; split: string };
  'route-refused': { route: string; type: string; why: string };
  'balancer-ordered': { service: string; isChange: boolean };
  'balancer-built': { address: string };
  /** With what came of the health checks of nodes that had none before. */
  'address-published': { address: string; healthy: number; unhealthy: number };
  'backends-checked': { passing: readonly string[]; failing: readonly string[] };
  'balancer-updated': { service: string };
  'balancer-cancelled': { service: string };
  'balancer-deleted': { service: string; isGone: boolean };
  'cloud-says-no': { action: CloudOperation; error: string };
  'machines-gone': OfNodes;
  'pods-collected': { node: string };
  'machines-off': OfNodes;
  'nodes-uninitialized': OfNodes;
  'nodes-initialized': OfNodes;
  'routes-missing': OfNodes;
  'routes-made': OfNodes;
  'nodes-ordered': { group: string; nodes: number; pods: number };
  'no-node-added': { because: 'full' | 'backoff' | 'other' };
  'machine-launched': { node: string };
  'node-unneeded': { node: string; waitMs: number };
  'node-stays': { node: string; verdict: NodeVerdict };
  'node-removal-begins': { node: string; pods: number };
  'machine-terminated': { node: string };
}
