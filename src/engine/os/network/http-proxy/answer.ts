import { cidrContains } from '../../../../model/api/cidr.ts';
import { mix } from '../../../kernel/random.ts';
import {
  CERTIFICATE_HEADER,
  type Headers,
  type HttpReply,
  isAddress,
  NO_ANSWER,
  NOT_TLS,
} from '../../shell/network.ts';
import type {
  ProxyAnswer,
  ProxyBackend,
  ProxyConfig,
  ProxyRequest,
  ProxyRule,
  VirtualServer,
} from '../proxy-config.ts';
import { isValidFor, objectionTo, readCertificate } from './certificates.ts';
import { modified, redirectOf, rewritten } from './filters.ts';
import { ruleFor, serverFor } from './matching.ts';
import { admit } from './rate-limits.ts';
import { clientOf, type Exchange, type LocalReply, SOFTWARE } from './software.ts';

/** How long a proxy waits for a connection to a pod, and by default for its answer. */
const CONNECT_MS = 5_000;
const NGINX_MS = 60_000;
const ENVOY_MS = 15_000;
/** A request that has been passed on so often goes in a circle. */
const HOPS_MAX = 10;

/** One request to the proxy of an Ingress controller or a Gateway: see `Routing.answer`. */
export function answer(
  config: ProxyConfig,
  given: ProxyRequest,
  turn: number,
  at: number,
  upstream?: HttpReply,
): ProxyAnswer {
  const request = { ...given, host: given.host.toLowerCase().replace(/:\d+$/, '') };
  const software = SOFTWARE[config.software];
  const { tls, port } = request;
  if (!config.servers.some((server) => server.port === port)) return closed('');
  const speaksTls = config.servers.some((server) => server.port === port && server.certificates);
  if (tls && !speaksTls) return closed(NOT_TLS);
  if (speaksTls && !tls) return software.withoutTls ?? closed('');
  // A client names no server when it is given an address.
  const greeted = tls && serverFor(config, port, isAddress(tls.serverName) ? '' : tls.serverName);
  const { certificates = [] } = greeted || {};
  const certificate = certificates.find((one) => isValidFor(one, tls?.serverName ?? '')) ?? certificates[0];
  if (tls && certificate === undefined) return closed('TLS connect error: Connection reset by peer');
  const objection = tls && certificate && objectionTo(certificate, tls);
  if (objection) return closed(objection);

  const exchange: Exchange = { request, at, id: idOf(turn) };
  const server = serverFor(config, port, request.host);
  const isMisdirected = tls && server && server !== greeted && config.software !== 'ingress-nginx';
  const routed = isMisdirected
    ? local(config, exchange, 'misdirected')
    : route(config, server, exchange, turn, upstream);
  const made = exchange.excess ? { ...routed, excess: exchange.excess } : routed;
  if (made.forward) return made;
  const headers = { ...made.headers, ...(certificate && { [CERTIFICATE_HEADER]: describe(certificate) }) };
  // The requests of users are too many for a log.
  const log = request.method && software.logLine(exchange, made.status, made.body.length);
  return { ...made, headers, route: exchange.rule?.source ?? '', ...(log && { log }) };
}

const closed = (why: string): ProxyAnswer => ({ status: NO_ANSWER, body: why });

const describe = (pem: string): string =>
  readCertificate(pem).subject.replaceAll(',', '; ') || '(not read by this model)';

const idOf = (turn: number): string =>
  [2, 3, 4, 5]
    .map((part) =>
      Math.floor(mix(turn + part) * 2 ** 32)
        .toString(16)
        .padStart(8, '0'),
    )
    .join('');

function local({ software }: ProxyConfig, exchange: Exchange, why: LocalReply, status?: number): ProxyAnswer {
  exchange.local = why;
  return SOFTWARE[software].page(why, status);
}

function route(
  config: ProxyConfig,
  server: VirtualServer | undefined,
  exchange: Exchange,
  turn: number,
  upstream: HttpReply | undefined,
): ProxyAnswer {
  const { request } = exchange;
  const rule = server && ruleFor(server, request);
  if (server === undefined || rule === undefined) return local(config, exchange, 'no-rule');
  const backend = weighted(rule.backends, mix(turn));
  const { addresses, service = '' } = backend ?? {};
  const filters = [...rule.filters, ...(backend?.filters ?? [])];
  const finished = ({ headers = {}, ...made }: ProxyAnswer): ProxyAnswer => ({
    ...made,
    headers: filters.reduce<Headers>((all, filter) => modified(all, filter.responseHeaderModifier), headers),
  });
  Object.assign(exchange, { rule, backend });
  const redirect = redirectOf(server, rule, filters, request);
  if (redirect)
    return finished({
      ...local(config, exchange, 'redirect', redirect.status),
      headers: { Location: redirect.location },
    });
  const refusal = upstream === undefined ? refusalOf(rule, exchange) : undefined;
  if (refusal) return local(config, exchange, refusal);
  exchange.address = addresses?.[Math.floor(mix(turn + 1) * addresses.length)];
  if (upstream !== undefined)
    return 'status' in upstream && upstream.status !== NO_ANSWER
      ? finished({
          status: upstream.status,
          body: upstream.text,
          ...(upstream.headers && { headers: upstream.headers }),
        })
      : local(config, exchange, 'failure' in upstream && upstream.failure === 'silence' ? 'timeout' : 'refused');
  if (exchange.address === undefined) {
    const made = local(config, exchange, addresses ? 'no-endpoints' : 'invalid-backend');
    return backend ? { ...made, failure: { because: 'no-backend', service } } : made;
  }
  const { method = 'GET', body, hops = 0 } = request;
  if (hops >= HOPS_MAX) return local(config, exchange, 'refused');
  const added = SOFTWARE[config.software].forwardedHeaders(exchange, request.tls ? 'https' : 'http', server.publicPort);
  const sent = rewritten(rule, filters, {
    path: request.path,
    headers: { host: request.host, ...request.headers, ...added },
  });
  const [host = '', port] = exchange.address.split(':');
  const url = { scheme: 'http', host, port: Number(port), path: sent.path };
  const onward = { method, ...sent, hops: hops + 1, ...(body !== undefined && { body }) };
  const timeoutMs = rule.timeoutMs || (config.software.includes('nginx') ? NGINX_MS : ENVOY_MS);
  return {
    status: 502,
    body: '',
    forward: { for: 'http', url, request: onward, timeoutMs, connectMs: CONNECT_MS, turn },
  };
}

/** Why the rule turns this client away. NGINX counts the request before it looks at the lists of addresses. */
function refusalOf({ rates, unlimited, allowed, denied }: ProxyRule, exchange: Exchange): LocalReply | undefined {
  const client = clientOf(exchange.request);
  const isIn = (ranges: readonly string[] = []): boolean => ranges.some((range) => cidrContains(range, client));
  if (rates && !isIn(unlimited)) {
    const admission = admit(rates, client, exchange.request.excess ?? {}, exchange.at);
    if ('exceeded' in admission) {
      exchange.error = `limiting requests, excess: ${admission.by.toFixed(3)} by zone "${admission.exceeded.zone}"`;
      return 'too-often';
    }
    exchange.excess = admission.excess;
  }
  if (!isIn(denied) && (allowed === undefined || isIn(allowed))) return undefined;
  exchange.error = 'access forbidden by rule';
  return 'forbidden';
}

/** `chance` is in [0, 1). Undefined if no backend has a weight. */
function weighted(backends: readonly ProxyBackend[], chance: number): ProxyBackend | undefined {
  let left = chance * backends.reduce((sum, { weight }) => sum + weight, 0);
  return backends.find(({ weight }) => {
    left -= weight;
    return left < 0;
  });
}
