/** How Envoy and NGINX differ in what they say. Source: the default access log format and error pages of each. */
import { toRFC3339Micro } from '../../../api/time.ts';
import { formatDate } from '../../shell/date.ts';
import { type Headers, statusLine } from '../../shell/network.ts';
import type { ProxyBackend, ProxyConfig, ProxyRequest, ProxyRule, RequestExcess } from '../proxy-config.ts';

/** Why a proxy answers by itself. */
export type LocalReply =
  | 'no-rule'
  | 'invalid-backend'
  | 'no-endpoints'
  | 'refused'
  | 'timeout'
  | 'misdirected'
  | 'redirect'
  | 'too-often'
  | 'forbidden';

/** One request with what the proxy has made of it. */
export interface Exchange {
  readonly request: ProxyRequest;
  readonly id: string;
  readonly at: number;
  rule?: ProxyRule;
  backend?: ProxyBackend;
  address?: string;
  local?: LocalReply;
  excess?: RequestExcess;
  /** For the error log: why the client was turned away. */
  error?: string;
}

interface Software {
  /** What it tells a backend about the client. */
  forwardedHeaders(exchange: Exchange, scheme: string, port: number): Headers;
  page(why: LocalReply, status?: number): { status: number; body: string; headers?: Headers };
  /** What a client gets that speaks plain HTTP to a port with TLS. Without it, the connection is closed. */
  readonly withoutTls?: { readonly status: number; readonly body: string };
  logLine(exchange: Exchange, status: number, bytes: number): string;
}

export const clientOf = ({ client = '' }: ProxyRequest): string => client.split(':')[0] as string;
const hostOf = ({ headers, host }: ProxyRequest): string => headers?.host ?? host;

const ENVOY_REPLIES: Readonly<
  Record<LocalReply, readonly [status: number, body: string, flag: string, detail: string]>
> = {
  'no-rule': [404, '', 'NR', 'route_not_found'],
  'invalid-backend': [500, '', '-', 'direct_response'],
  'no-endpoints': [503, 'no healthy upstream', 'UH', 'no_healthy_upstream'],
  refused: [
    503,
    'upstream connect error or disconnect/reset before headers. reset reason: remote connection failure',
    'UF',
    'upstream_reset_before_response_started{remote_connection_failure}',
  ],
  timeout: [504, 'upstream request timeout', 'UT', 'response_timeout'],
  misdirected: [421, '', '-', 'direct_response'],
  redirect: [302, '', '-', 'direct_response'],
  'too-often': [429, 'local_rate_limited', 'RL', 'local_rate_limited'],
  forbidden: [403, 'RBAC: access denied', '-', 'rbac_access_denied'],
};

const envoy: Software = {
  forwardedHeaders: ({ request, id }, scheme) => ({
    'x-forwarded-for': [request.headers?.['x-forwarded-for'], clientOf(request)].filter(Boolean).join(),
    'x-forwarded-proto': scheme,
    'x-request-id': id.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
  }),
  page: (why, status = ENVOY_REPLIES[why][0]) => ({ status, body: ENVOY_REPLIES[why][1] }),
  logLine: ({ request, at, rule, address, local }, status, bytes) =>
    JSON.stringify({
      ':authority': hostOf(request),
      bytes_sent: bytes,
      downstream_remote_address: request.client,
      method: request.method,
      protocol: 'HTTP/1.1',
      requested_server_name: request.tls?.serverName ?? null,
      response_code: status,
      response_code_details: local ? ENVOY_REPLIES[local][3] : 'via_upstream',
      response_flags: local ? ENVOY_REPLIES[local][2] : '-',
      route_name: rule?.name ?? null,
      start_time: `${toRFC3339Micro(at).slice(0, -4)}Z`,
      upstream_host: address ?? null,
      'user-agent': request.headers?.['user-agent'] ?? null,
      'x-envoy-origin-path': request.path,
    }),
};

const NGINX_STATUS: Readonly<Record<LocalReply, number>> = {
  'no-rule': 404,
  'invalid-backend': 500,
  'no-endpoints': 503,
  refused: 502,
  timeout: 504,
  misdirected: 421,
  redirect: 302,
  'too-often': 503,
  forbidden: 403,
};
const NGINX_TITLES: Readonly<Record<number, string>> = {
  503: '503 Service Temporarily Unavailable',
  504: '504 Gateway Time-out',
};

const html = (title: string, heading = `<h1>${title}</h1>`): string =>
  `<html>\n<head><title>${title}</title></head>\n<body>\n<center>${heading}</center>\n<hr><center>nginx</center>\n</body>\n</html>\n`;

const PLAIN_HTTP = 'The plain HTTP request was sent to HTTPS port';

const nginx: Software = {
  forwardedHeaders: ({ request }, scheme, port) => ({
    'x-real-ip': clientOf(request),
    'x-forwarded-for': clientOf(request),
    'x-forwarded-host': hostOf(request),
    'x-forwarded-port': String(port),
    'x-forwarded-proto': scheme,
  }),
  page: (why, status = NGINX_STATUS[why]) => ({ status, body: html(NGINX_TITLES[status] ?? statusLine(status)) }),
  withoutTls: {
    status: 400,
    body: html(`400 ${PLAIN_HTTP}`, `<h1>400 Bad Request</h1></center>\n<center>${PLAIN_HTTP}`),
  },
  logLine: ({ request, at }, status, bytes) =>
    `${clientOf(request)} - - [${formatDate(at, '%d/%b/%Y:%T %z')}] "${request.method} ${request.path} HTTP/1.1" ${status} ${bytes} "${request.headers?.referer ?? '-'}" "${request.headers?.['user-agent'] ?? '-'}"`,
};

const ingressNginx: Software = {
  ...nginx,
  forwardedHeaders: (exchange, scheme, port) => ({
    'x-request-id': exchange.id,
    ...nginx.forwardedHeaders(exchange, scheme, port),
    'x-forwarded-scheme': scheme,
    'x-scheme': scheme,
  }),
  logLine(exchange, status, bytes) {
    const { request, rule, backend, address, id } = exchange;
    const lines = [
      `${request.method} ${request.path} HTTP/1.1`,
      ...Object.entries(request.headers ?? {}).map((pair) => pair.join(': ')),
      '',
      '',
    ];
    const length = lines.join('\r\n').length + (request.body?.length ?? 0);
    const chosen = backend && upstreamName(backend);
    const canary = chosen === rule?.name ? '' : (chosen ?? '');
    // The model does not time its proxies.
    const upstream = address === undefined ? '- - - -' : `${address} ${bytes} 0.001 ${status}`;
    const error = exchange.error
      ? `${formatDate(exchange.at, '%Y/%m/%d %T')} [error] 28#28: *1 ${exchange.error}, client: ${clientOf(request)}, request: "${lines[0]}", host: "${hostOf(request)}"\n`
      : '';
    return `${error}${nginx.logLine(exchange, status, bytes)} ${length} 0.001 [${rule?.name ?? 'upstream-default-backend'}] [${canary}] ${upstream} ${id}`;
  },
};

/** `default-web-80`, as ingress-nginx calls a backend. */
export const upstreamName = ({ service, port }: ProxyBackend): string => `${service.replace('/', '-')}-${port}`;

export const SOFTWARE: Readonly<Record<ProxyConfig['software'], Software>> = {
  envoy,
  nginx,
  'ingress-nginx': ingressNginx,
};
