/** Which server and which rule take a request. Source: kubernetes-sigs/gateway-api apis/v1/httproute_types.go */
import type { RouteMatch, ValueMatch } from '../../../../model/api/gateway.ts';
import { goRegex, PatternError } from '../../../api/regex/go.ts';
import type { ProxyConfig, ProxyRequest, ProxyRule, VirtualServer } from '../proxy-config.ts';

/** `*.example.com` covers any number of labels, and so also `*.shop.example.com`. An empty pattern covers all. */
export const coversHost = (pattern: string, host: string): boolean =>
  pattern === '' || pattern === host || (pattern.startsWith('*.') && host.endsWith(pattern.slice(1)));

/** In an Ingress and in a certificate, a wildcard stands for exactly one label. */
export const coversOneLabel = (pattern: string, host: string): boolean =>
  coversHost(pattern, host) && (pattern === '' || pattern.split('.').length === host.split('.').length);

/** Sorts a whole name before a wildcard, a longer wildcard before a shorter one, and no name last. */
export const byHostname = (
  { hostname: one }: { hostname: string },
  { hostname: other }: { hostname: string },
): number => specificityOf(other) - specificityOf(one);

const LONGEST_NAME = 253;
const specificityOf = (name: string): number => (name === '' || name.startsWith('*') ? name.length : LONGEST_NAME + 1);

export function serverFor({ software, servers }: ProxyConfig, port: number, host: string): VirtualServer | undefined {
  const covers = software === 'ingress-nginx' ? coversOneLabel : coversHost;
  return servers.find((server) => server.port === port && covers(server.hostname, host));
}

export const ruleFor = ({ rules }: VirtualServer, request: ProxyRequest): ProxyRule | undefined =>
  rules.find(({ hostname, match }) => coversHost(hostname, request.host) && matches(match, request));

/** The path, and the query with its question mark. */
export function splitPath(whole: string): [path: string, query: string] {
  const at = whole.indexOf('?');
  return at < 0 ? [whole, ''] : [whole.slice(0, at), whole.slice(at)];
}

function matches({ path, method, headers = [], queryParams = [] }: RouteMatch, request: ProxyRequest): boolean {
  const [asked, query] = splitPath(request.path);
  return (
    (path === undefined || matchesPath(path, asked)) &&
    (method === undefined || method === (request.method ?? 'GET')) &&
    headers.every((header) => matchesValue(header, request.headers?.[header.name.toLowerCase()])) &&
    queryParams.every((parameter) => matchesValue(parameter, parameterIn(query, parameter.name)))
  );
}

/** A prefix counts by whole segments: `/tea` matches `/tea/green`, and not `/teahouse`. */
function matchesPath({ type, value }: NonNullable<RouteMatch['path']>, path: string): boolean {
  if (type === 'PathPrefix') return `${path}/`.startsWith(value.endsWith('/') ? value : `${value}/`);
  return type === 'Exact' ? path === value : groupsOf(value, path) !== undefined;
}

const matchesValue = ({ type, value }: ValueMatch, given: string | undefined): boolean =>
  given !== undefined && (type === 'RegularExpression' ? groupsOf(value, given) !== undefined : given === value);

/** The groups of a regular expression that matches the whole text. */
export function groupsOf(pattern: string, text: string): readonly string[] | undefined {
  const regex = goRegex(`^(?:${pattern})$`);
  return regex instanceof PatternError ? undefined : regex.find(text)?.groups;
}

/** The first value counts. */
function parameterIn(query: string, name: string): string | undefined {
  const pair = query
    .slice(1)
    .split('&')
    .find((one) => one === name || one.startsWith(`${name}=`));
  return pair?.slice(name.length + 1);
}
