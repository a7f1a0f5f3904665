/** What a rule changes in a request and in its response. Source: kubernetes-sigs/gateway-api apis/v1/httproute_types.go */
import type { HeaderModifier, PathModifier, RouteFilter } from '../../../../model/api/gateway.ts';
import type { Headers } from '../../shell/network.ts';
import type { ProxyRequest, ProxyRule, VirtualServer } from '../proxy-config.ts';
import { groupsOf, splitPath } from './matching.ts';

/** Names are compared without their case, and spelled as the filter has them. */
export function modified(headers: Headers, { set = [], add = [], remove = [] }: HeaderModifier = {}): Headers {
  const all = new Map(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), [name, value] as const]));
  for (const { name, value } of set) all.set(name.toLowerCase(), [name, value]);
  for (const { name, value } of add) {
    const before = all.get(name.toLowerCase())?.[1];
    all.set(name.toLowerCase(), [name, before === undefined ? value : `${before},${value}`]);
  }
  for (const name of remove) all.delete(name.toLowerCase());
  return Object.fromEntries(all.values());
}

/** The path and the headers with which a request goes on to its backend. */
export function rewritten(
  rule: ProxyRule,
  filters: readonly RouteFilter[],
  request: { readonly path: string; readonly headers: Headers },
): { path: string; headers: Headers } {
  let { path, headers } = request;
  if (rule.rewriteTarget !== undefined) path = substituted(rule, rule.rewriteTarget, path);
  for (const { requestHeaderModifier, urlRewrite } of filters) {
    if (requestHeaderModifier) headers = modified(headers, requestHeaderModifier);
    if (urlRewrite?.hostname) headers = { ...headers, host: urlRewrite.hostname };
    if (urlRewrite?.path) path = replaced(rule, request.path, urlRewrite.path);
  }
  return {
    path,
    headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value])),
  };
}

/** As nginx's `rewrite` does it: the target replaces the whole path, and the query follows the target's own. */
function substituted({ match }: ProxyRule, target: string, whole: string): string {
  const [path, query] = splitPath(whole);
  const groups = groupsOf(match.path?.value ?? '', path) ?? [];
  const result = target.replace(/\$(\d)/g, (_all, group: string) => groups[Number(group)] ?? '');
  return result + (result.includes('?') ? query.replace('?', '&') : query);
}

function replaced({ match }: ProxyRule, whole: string, { replaceFullPath, replacePrefixMatch }: PathModifier): string {
  const [path, query] = splitPath(whole);
  if (replacePrefixMatch === undefined) return (replaceFullPath ?? path) + query;
  const rest = path.slice((match.path?.value ?? '').replace(/\/$/, '').length);
  return (replacePrefixMatch.replace(/\/$/, '') + rest || '/') + query;
}

const USUAL_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443 };

/** Where a rule sends the client instead, if it does. A new scheme brings its usual port. */
export function redirectOf(
  server: VirtualServer,
  rule: ProxyRule,
  filters: readonly RouteFilter[],
  request: ProxyRequest,
): ProxyRule['redirect'] {
  const redirect = filters.find(({ requestRedirect }) => requestRedirect)?.requestRedirect;
  if (redirect === undefined) return rule.redirect;
  const { scheme = server.certificates ? 'https' : 'http', hostname = request.host, statusCode = 302 } = redirect;
  const port = redirect.port ?? USUAL_PORTS[redirect.scheme ?? ''] ?? server.publicPort;
  const path = redirect.path ? replaced(rule, request.path, redirect.path) : request.path;
  return {
    status: statusCode,
    location: `${scheme}://${hostname}${port === USUAL_PORTS[scheme] ? '' : `:${port}`}${path}`,
  };
}
