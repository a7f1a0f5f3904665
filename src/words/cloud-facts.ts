/** What the cloud can be asked for. */
export type CloudDeed =
  | 'GetInstance'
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
  action: CloudDeed;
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
