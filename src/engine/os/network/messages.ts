import type { Address, BaseBody } from '../../kernel/types.ts';
import type { Headers, HttpRequest, LookupReply, PingReply } from '../shell/network.ts';
import type { ProxyConfig } from './proxy-config.ts';
import type { Resolver } from './resolver.ts';
import type { NodeRoute } from './routes.ts';

/** kindnet tells the node's kernel the ways to the pods of other nodes. */
export interface ReplaceRoutes extends BaseBody {
  readonly type: 'replaceRoutes';
  readonly routes: readonly NodeRoute[];
}

/** A controller hands its routes to the proxy in a pod. The pod keeps them, also when the controller has gone. */
export interface ConfigureProxy extends BaseBody {
  readonly type: 'configureProxy';
  /** `namespace/name`. */
  readonly pod: string;
  readonly config: ProxyConfig;
}

/** What a controller that somebody has installed knows of the container that it runs in. */
export interface AddOnConfig {
  readonly server: Address;
  readonly image: string;
  readonly argv: readonly string[];
  readonly namespace: string;
  readonly pod: string;
  /** The user that its token names. */
  readonly account: string;
}

export type RecordType = 'A' | 'AAAA' | 'SRV' | 'PTR' | 'CNAME';

/** A program in a container hands its machine a request, which goes on from there as those of users do. */
export interface Connect extends BaseBody {
  readonly type: 'connect';
  readonly requestId: number;
  /** Key of its pod, and that pod's address. */
  readonly pod: string;
  readonly source: string;
  /** The name of the webhook, if the API server sends it in place of a pod. */
  readonly webhook?: string;
  /** Of a webhook at a loopback address, which may be on the user's own computer. */
  readonly local?: { readonly url: string; readonly caBundle: string };
  /** Where it goes, or the name that has to be looked up first. */
  readonly address?: string;
  readonly lookUp?: Resolver & { readonly name: string; readonly type: RecordType };
  /** Absent: the name is all that is asked for. */
  readonly http?: { readonly port: number; readonly request: HttpRequest };
  /** One ICMP packet to the address. */
  readonly isPing?: true;
  /** It goes to 127.0.0.1, which `address` stands for, and so also reaches servers that listen only there. */
  readonly isLoopback?: true;
  readonly patienceMs: number;
  /** The part of that time in which the connection has to be open. */
  readonly connectMs?: number;
}

/** The User-Agent of the API server's calls to webhooks. */
export const WEBHOOK_AGENT = 'kube-apiserver-admission';
/** Connections have no handshake, so a server that has a certificate shows it in this header of its answer. */
export const SERVED_CERTIFICATE = 'x-orrery-certificate';

export interface ConnectAnswer extends BaseBody {
  readonly type: 'connectAnswer';
  readonly reply: true;
  readonly requestId: number;
  readonly outcome: 'answered' | 'refused' | 'timeout';
  /** Where the request went; absent when no address was found for it. */
  readonly address?: string;
  readonly status?: number;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** What a name server has said; without `name` there is no such name. */
  readonly lookUp?: LookupReply;
  readonly ping?: PingReply;
}

/** A server hands its machine the answer to a request that it has kept waiting. */
export interface LateAnswer extends BaseBody {
  readonly type: 'lateAnswer';
  /** The id of that request. */
  readonly request: number;
  readonly answer: { readonly status: number; readonly body: string; readonly headers?: Headers };
}

/** A load balancer asks a port of kube-proxy whether its machine wants traffic. It never asks twice: silence is a no. */
export interface HealthCheck extends BaseBody {
  readonly type: 'healthCheck';
  readonly port: number;
}

export interface HealthChecked extends BaseBody {
  readonly type: 'healthChecked';
  readonly port: number;
  readonly status: number;
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    network: ConfigureProxy | ReplaceRoutes | Connect | ConnectAnswer | LateAnswer | HealthCheck | HealthChecked;
  }
}
