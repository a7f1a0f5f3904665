/** The recent past of pods and requests, which frames do not carry. */
import type { KubernetesObject } from '../api/object.ts';
import type { PodLook } from '../pods/pod-status.ts';
import type { Failure, LookUp, RequestEnd } from '../views/users.ts';

export interface PodLife {
  readonly key: string;
  readonly uid: string;
  /** The key of its controller, as it was last. */
  readonly owner?: string;
  readonly node?: string;
  readonly ip?: string;
  /** Of its first container. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Absent if that was longer ago. */
  readonly createdAt?: number;
  /** When its deletion began, and when the object was removed. */
  readonly deletedAt?: number;
  readonly goneAt?: number;
  /** How it was before the first of its changes; absent for a new pod. */
  readonly before?: PodPhase;
  readonly changes: readonly (PodPhase & { readonly at: number })[];
}

export interface PodPhase {
  readonly look: PodLook;
  /** The STATUS of `kubectl get pods`. */
  readonly status: string;
  readonly restarts: number;
}

/** An object that exists or was removed lately. */
export interface Deletions {
  /** As it was last. */
  readonly object: KubernetesObject;
  readonly goneAt?: number | undefined;
  /** The keys of its children that were written lately, without those that were gone before its own deletion began. */
  readonly children: readonly string[];
  /** A custom resource has been created since it went. */
  readonly hasSuccessor: boolean;
}

/** All that is given must hold. */
export interface RequestFilter {
  /** The name of those who have sent it. */
  readonly users?: string;
  /** Only those of programs in pods and terminals, except the pods with these keys. */
  readonly ofProgramsBut?: readonly string[];
  /** The namespace of the pod that has sent it or was to answer it. */
  readonly namespace?: string;
  /** The key of the pod that was to answer. */
  readonly pod?: string;
  readonly most: number;
  /** Adds as many of the calls that pods have made for them: the latest on each way from a pod to an endpoint. */
  readonly withCalls?: boolean;
}

export interface PastRequest {
  /** Negative, and without `users`, if it comes from the terminal of the laptop or of a node. */
  readonly id: number;
  readonly users: string;
  /** `outside`, a machine, or the key of a pod. */
  readonly sender: string;
  readonly sentAt: number;
  readonly host: string;
  readonly port: number;
  readonly path: string;
  /** The machines and pods that it came to, in order, up to the proxy if it went through one. */
  readonly places: readonly string[];
  /** The key of the Service whose rules chose its endpoint, or turned it away. */
  readonly service?: string;
  /** Who was to answer, also behind a proxy: `10.244.1.2:80`, and the key of that pod. */
  readonly endpoint?: string;
  readonly pod?: string;
  /** It went over a connection that an earlier request had made. */
  readonly isKept: boolean;
  readonly isTls: boolean;
  /** The full names that its resolver tries, in order. */
  readonly names?: readonly string[];
  /** The address that it was sent to, and the port that it had at the last of its places. */
  readonly address: string;
  readonly lastPort?: number;
  readonly lookUp?: LookUp;
  readonly end: RequestEnd;
  readonly status?: number;
  /** The beginning of the response. */
  readonly body?: string;
  readonly failure?: Failure;
}
