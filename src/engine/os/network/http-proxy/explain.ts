import type { ProxyQuestion, RouteRule } from '../../../../model/pictures/network.ts';
import type { ProxyConfig } from '../proxy-config.ts';
import { coversHost, ruleFor, serverFor } from './matching.ts';

/** A proxy's rules in its own order, each once for HTTP and HTTPS, and how each fares with a request. */
export function explain(config: ProxyConfig, asked: ProxyQuestion['request']): RouteRule[] {
  const { port = 0 } = config.servers.find(({ certificates }) => (certificates !== undefined) === asked?.isTls) ?? {};
  const request = asked && { host: asked.host.toLowerCase(), path: asked.path, port };
  const taker = request && serverFor(config, port, request.host);
  const winner = request && taker && ruleFor(taker, request);
  const all = new Map<string, RouteRule>();
  for (const server of config.servers)
    for (const rule of server.rules) {
      const { source, match } = rule;
      const host = rule.hostname || server.hostname;
      const id = JSON.stringify([source, host, match]);
      if (source === '' || (all.has(id) && server !== taker) || all.get(id)?.verdict === 'wins') continue;
      const verdict = (): RouteRule['verdict'] => {
        if (request === undefined) return undefined;
        if (server !== taker || !coversHost(rule.hostname, request.host)) return 'other-host';
        return rule === winner ? 'wins' : ruleFor({ ...server, rules: [rule] }, request) ? 'matches' : 'misses';
      };
      const backends = rule.backends.map(({ service, weight }) => ({ service: `Service/${service}`, weight }));
      all.set(id, { source, host, match, backends, verdict: verdict() });
    }
  return [...all.values()];
}
