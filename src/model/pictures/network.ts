/** What the pictures of the network ask about proxies. */
import type { RouteMatch } from '../api/gateway.ts';

export interface ProxyQuestion {
  /** The key of the pod of an Ingress controller or a Gateway. */
  readonly pod: string;
  /** A request to compare with each rule. */
  readonly request?: { readonly host: string; readonly path: string; readonly isTls: boolean };
}

/** One rule, as the proxy has it. */
export interface RouteRule {
  /** The key of its Ingress or HTTPRoute. */
  readonly source: string;
  /** Empty for every host. */
  readonly host: string;
  readonly match: RouteMatch;
  /** By the keys of their Services. */
  readonly backends: readonly { readonly service: string; readonly weight: number }[];
  /** `wins`: the request follows it. `matches`: it would, if no other rule came first. */
  readonly verdict?: 'wins' | 'matches' | 'other-host' | 'misses';
}
