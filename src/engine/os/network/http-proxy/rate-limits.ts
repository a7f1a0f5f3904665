/** NGINX's `limit_req` with `nodelay`. Source: nginx, src/http/modules/ngx_http_limit_req_module.c */
import type { RateLimit, RequestExcess } from '../proxy-config.ts';

export type Admission = { readonly excess: RequestExcess } | { readonly exceeded: RateLimit; readonly by: number };

/**
 * Each request adds one to the excess of its client, which drains at the allowed rate. A request that would raise it above
 * the burst is refused, and is not counted in any zone.
 */
export function admit(limits: readonly RateLimit[], client: string, before: RequestExcess, now: number): Admission {
  const excess = Object.fromEntries(Object.entries(before).filter(([, { forgetAt }]) => forgetAt > now));
  for (const limit of limits) {
    const key = `${limit.zone} ${client}`;
    const last = excess[key];
    const requests = last ? Math.max(0, last.requests - ((now - last.at) * limit.perSecond) / 1000 + 1) : 0;
    if (requests > limit.burst) return { exceeded: limit, by: requests };
    excess[key] = { requests, at: now, forgetAt: now + ((requests + 1) * 1000) / limit.perSecond };
  }
  return { excess };
}
