/** What an Ingress or Gateway controller hands to a proxy. `http-proxy/` follows it, and is loaded on first use. */

import type { RouteFilter, RouteMatch } from '../../../model/api/gateway.ts';
import type { ProxyQuestion, RouteRule } from '../../../model/pictures/network.ts';
import type { Failure } from '../../../model/views/users.ts';
import type { ComponentDefinition } from '../../kernel/types.ts';
import type { Headers, HttpQuestion, HttpReply, HttpRequest } from '../shell/network.ts';

export interface ProxyConfig {
  /** It decides the wording of error pages and of the access log. */
  readonly software: 'envoy' | 'nginx' | 'ingress-nginx';
  /** The first that has a request's port and host takes it. */
  readonly servers: readonly VirtualServer[];
  /** An address for which the node of the proxy answers. */
  readonly address?: string;
}

/** A Gateway's listener, or a host of Ingresses on one port. */
export interface VirtualServer {
  /** The proxy's own port, and the one that clients use. */
  readonly port: number;
  readonly publicPort: number;
  /** Empty for every host. */
  readonly hostname: string;
  /** In PEM. With any, it speaks TLS. */
  readonly certificates?: readonly string[];
  /** The first that matches is followed. */
  readonly rules: readonly ProxyRule[];
}

export interface ProxyRule {
  /** The key of the Ingress or HTTPRoute that it comes from. */
  readonly source: string;
  /** As the access log names it. */
  readonly name: string;
  /** Empty for every host. */
  readonly hostname: string;
  readonly match: RouteMatch;
  readonly filters: readonly RouteFilter[];
  /** Replaces the path; `$1` stands for a group of the path's regular expression. */
  readonly rewriteTarget?: string;
  /** It redirects to exactly this address. */
  readonly redirect?: { readonly status: number; readonly location: string };
  readonly backends: readonly ProxyBackend[];
  readonly timeoutMs?: number;
  /** How often each client may ask, unless its address is in one of the `unlimited` ranges. */
  readonly rates?: readonly RateLimit[];
  readonly unlimited?: readonly string[];
  /** Ranges of addresses. A client must be in one that is `allowed`, if there are any, and in none that is `denied`. */
  readonly allowed?: readonly string[];
  readonly denied?: readonly string[];
}

export interface RateLimit {
  /** The rules of one zone count a client's requests together. */
  readonly zone: string;
  readonly perSecond: number;
  /** How many requests a client may be ahead of that rate. */
  readonly burst: number;
}

/** By zone and client: how many `requests` it was ahead `at` its last one, and when that has drained. */
export type RequestExcess = Readonly<
  Record<string, { readonly requests: number; readonly at: number; readonly forgetAt: number }>
>;

export interface ProxyBackend {
  /** `namespace/name`. */
  readonly service: string;
  readonly port?: number | string;
  readonly weight: number;
  /** `10.244.1.2:80` for each ready pod. Absent if the reference is invalid. */
  readonly addresses?: readonly string[];
  readonly filters?: readonly RouteFilter[];
}

export interface ProxyRequest extends Partial<HttpRequest> {
  readonly host: string;
  readonly path: string;
  readonly port: number;
  readonly client?: string;
  /** What this replica of the proxy has counted so far. */
  readonly excess?: RequestExcess | undefined;
}

export interface ProxyAnswer {
  readonly status: number;
  readonly body: string;
  readonly headers?: Headers;
  readonly forward?: HttpQuestion;
  readonly failure?: Failure;
  /** The `source` of the rule that has matched; empty if none has. */
  readonly route?: string;
  /** Its lines in the error log and the access log. */
  readonly log?: string;
  /** The new counts, if the request was counted. */
  readonly excess?: RequestExcess;
}

/** What the engine needs of the part that has the controllers and their proxies. */
interface Routing {
  /**
   * `turn` decides among the backends. If the answer has `forward`, the caller sends that, and asks again with the same
   * turn and what came of it.
   */
  answer(config: ProxyConfig, request: ProxyRequest, turn: number, at: number, upstream?: HttpReply): ProxyAnswer;
  /** Why a client rejects a certificate. */
  objectionTo(pem: string, tls: NonNullable<HttpRequest['tls']>): string | undefined;
  /** For the picture of routes. */
  explain(config: ProxyConfig, request: ProxyQuestion['request']): RouteRule[];
  readonly definitions: readonly Pick<ComponentDefinition, 'component'>[];
}

declare module '../../kernel/parts.ts' {
  interface Parts {
    routing: Routing;
  }
}
