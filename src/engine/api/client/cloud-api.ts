import type { BalancerSpec, Instance } from '../../../model/views/cloud.ts';
import type { BaseBody } from '../../kernel/types.ts';
import type { Answer, Call } from './messages.ts';

/** The cloud as a place: the kernel knows it as one machine with one process. */
export const CLOUD_HOST = 'cloud';
export const CLOUD = 'cloud@cloud';

/** What the cloud can be asked for. Each is answered when it is done, and may be asked for twice. */
export type CloudOperation =
  | { readonly action: 'GetInstance' | 'DeleteRoute' | 'DeleteDisk' | 'DeleteInstance'; readonly name: string }
  | { readonly action: 'ListRoutes' | 'ListNodeGroups'; readonly name: string }
  | { readonly action: 'GrowNodeGroup'; readonly name: string; readonly size: number }
  | { readonly action: 'CreateRoute' | 'AttachDisk' | 'DetachDisk'; readonly name: string; readonly machine: string }
  | { readonly action: 'CreateDisk'; readonly name: string; readonly zone: string; readonly sizeGiB: number }
  | { readonly action: 'ResizeDisk'; readonly name: string; readonly sizeGiB: number }
  /** `service`: `namespace/name` of the Service that it is for. */
  | { readonly action: 'GetLoadBalancer' | 'DeleteLoadBalancer'; readonly name: string; readonly service: string }
  | {
      readonly action: 'EnsureLoadBalancer' | 'UpdateLoadBalancer';
      readonly name: string;
      readonly service: string;
      readonly spec: BalancerSpec;
    };

export type CloudAction = CloudOperation['action'];

export type CloudRequest = CloudOperation &
  BaseBody & {
    readonly type: 'cloudRequest';
    readonly requestId: number;
    readonly user: string;
  };

export interface CloudResponse extends BaseBody {
  readonly type: 'cloudResponse';
  readonly reply: true;
  readonly requestId: number;
  readonly status: number;
  /** What was asked for; of a refusal `{ message }`. */
  readonly body: unknown;
  /** What it answers, and what a reader needs of `body` when the log has dropped that. */
  readonly action: CloudAction;
  readonly name: string;
  readonly user: string;
  readonly service?: string;
  readonly machine?: string;
  readonly error?: string;
  readonly address?: string;
  readonly state?: string;
}

/** An operation as a call: a controller sends it, and gets its answer, like one to the API server. */
export const cloudCall = (operation: CloudOperation): Call => ({
  method: 'POST',
  path: `/${operation.action}`,
  body: operation,
  isCloud: true,
});

/** Why a call failed, for an event. */
export const errorOf = ({ body, error }: Answer): string =>
  (body as { message?: string } | undefined)?.message ??
  (error === 'timeout' ? 'context deadline exceeded' : `connection ${error}`);

/** How many machines get a public address, from a range that is set aside for documentation (RFC 5737). */
const PUBLIC_ADDRESSES = 250;

export const publicAddressOf = (index: number): Pick<Instance, 'publicIP'> =>
  index < PUBLIC_ADDRESSES ? { publicIP: `203.0.113.${index + 2}` } : {};

/** Taints of a node: the cloud has not been asked about it yet, and its machine is off. */
export const UNINITIALIZED = 'node.cloudprovider.kubernetes.io/uninitialized';
export const SHUTDOWN = 'node.cloudprovider.kubernetes.io/shutdown';

declare module '../../kernel/types.ts' {
  interface Bodies {
    cloudApi: CloudResponse | CloudRequest;
  }
}
