import type { PolicyRule, Status } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import type { Address } from '../machines/address.ts';

/** The stages of the API server, in the order in which a write passes them. */
export type RequestStage =
  | 'request'
  | 'authentication'
  | 'authorization'
  | 'decoding'
  | 'mutating'
  | 'validation'
  | 'validating'
  | 'storage';

/** One request, from its client through the API server to those who watch. */
export interface RequestPath {
  /** The id of the message that brought it to the API server. */
  readonly id: number;
  readonly client: Address;
  readonly server: Address;
  readonly method: string;
  readonly path: string;
  readonly isDryRun: boolean;
  /** Absent where nothing is recorded: for heartbeats, discovery and health checks, and for very old requests. */
  readonly record?: RequestRecord;
  /** Absent while the client is waiting. */
  readonly answer?: { readonly code: number; readonly failure?: Status; readonly warnings: readonly string[] };
  /** The revision that etcd gave to its write. */
  readonly revision?: number;
  /** The watch events that its write has caused so far. */
  readonly events: readonly { readonly to: Address; readonly type: string }[];
}

/** What the API server noted while it handled a request. */
export interface RequestRecord {
  readonly kind: string;
  readonly asked: Asked;
  /** The stages that it has entered, in that order. */
  stages: RequestStage[];
  /** The admission plugin or webhook that was running when the handling ended. */
  plugin?: string | undefined;
  user?: { readonly name: string; readonly groups: readonly string[] };
  /** Who sent it in the name of `user`. */
  impersonator?: string;
  /** Allowed: the binding that allows it, if that is known. Refused: all the bindings that the user had. */
  bindings?: readonly Grant[];
  /** The object before the request, and the body as it was decoded; for a patch, the result of applying it. */
  live?: KubernetesObject | undefined;
  sent?: KubernetesObject;
  changes: StageChange[];
  /** What it asked etcd to do. Without a value the key is deleted. */
  write?: { readonly key: string; readonly value: KubernetesObject | undefined };
}

/** A request as authorization sees it. What it does not name is an empty string. */
export interface Asked {
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
}

/** A binding that names a user or one of its groups, with the rules of its role. */
export interface Grant {
  readonly binding: string;
  /** Empty for a ClusterRoleBinding. */
  readonly namespace: string;
  readonly role: string;
  readonly rules: readonly PolicyRule[];
}

/** An object before and after a stage, or one plugin of it. A webhook or a policy has a verdict instead. */
export interface StageChange {
  readonly stage: RequestStage;
  readonly by?: string | undefined;
  readonly before?: KubernetesObject | undefined;
  readonly after?: KubernetesObject | undefined;
  readonly verdict?: Verdict | undefined;
  /** Why a policy is violated or has failed, or the version that a webhook has converted to. */
  readonly message?: string;
}

export type Verdict =
  // An admission webhook. `assumed`: its program is not modelled. `ignored`: the call has failed.
  | 'waiting'
  | 'allowed'
  | 'patched'
  | 'assumed'
  | 'ignored'
  | 'unmatched'
  // A policy. One that is violated lets the request pass if its binding does not deny.
  | 'satisfied'
  | 'violated'
  // A mutating policy whose error is ignored. One that has changed the object is `patched`.
  | 'failed'
  // A conversion webhook, and one whose program is not modelled.
  | 'converted'
  | 'unconverted';
