// `pods/NAME/proxy/PATH` and `services/NAME/proxy/PATH`, where a name is `[SCHEME:]NAME[:PORT]`.
// Source: pkg/registry/core/{pod,service} (ResourceLocation), staging/src/k8s.io/apimachinery/pkg/util/proxy
import type { Pod, Service } from '../../../model/api/generated/types.ts';
import type { ApiRequest } from '../../api/client/messages.ts';
import { badRequest, notFound, serviceUnavailable } from '../../api/status.ts';
import { asGoError, NO_ANSWER } from '../../os/shell/network.ts';
import { askPod } from './port-forward.ts';
import { readyEndpoints } from './ready-endpoints.ts';
import type { HttpResult } from './respond.ts';
import { current, type Handling, type Result, refuse } from './server.ts';

/** The path of the proxy itself, and the one behind it. */
const PATHS = /^(\/api\/v1\/namespaces\/[^/]+\/(?:pods|services)\/[^/]+\/proxy)(\/.*)?$/s;

export function askAsProxy(handling: Handling): Result {
  const { state, info, request, env } = handling;
  const [, scheme, name, port = ''] = /^(?:(https?|):(?=[^:]*:))?([^:]+)(?::([^:]*))?$/.exec(info.name) ?? [];
  if (name === undefined)
    return refuse(badRequest(`invalid ${info.resource.kind.toLowerCase()} request ${JSON.stringify(info.name)}`));
  const object = current(handling, `${info.resource.storage}${info.namespace}/${name}`) as Pod | Service | undefined;
  if (object === undefined) return refuse(notFound(info.resource, name));
  const pass = (pod: string, at: number): Result => {
    const [, own = '', path] = PATHS.exec(request.path) ?? [];
    if (path === undefined && ['GET', 'HEAD'].includes(request.method)) {
      const redirect = { code: 301, body: '', headers: { location: `${own}/${queryOf(request)}` } };
      return { type: 'answer', ...redirect };
    }
    const { method, body, contentType, accept, agent } = request;
    const headers = {
      'user-agent': agent,
      'x-forwarded-uri': request.path,
      ...(accept && { accept }),
      ...(contentType && { 'content-type': contentType }),
    };
    const sent = {
      method,
      headers,
      host: name,
      port: at,
      path: `${path ?? '/'}${queryOf(request)}`,
      client: `${state.config.internalIP}:${FIRST_PORT + (state.served % PORTS)}`,
      ...(body !== undefined && { body: typeof body === 'string' ? body : JSON.stringify(body) }),
      ...(scheme === 'https' && { tls: { serverName: name, trusts: 'all' } }),
    };
    return askPod(handling, pod, sent);
  };
  if (object.kind === 'Pod') {
    if (!object.status?.podIP) return refuse(badRequest('address not allowed'));
    const [first] = object.spec.containers.flatMap(({ ports = [] }) => ports);
    return pass(name, Number(port) || (first?.containerPort ?? (scheme === 'https' ? 443 : 80)));
  }
  const numbered = object.spec.ports?.find((one) => one.port === Number(port));
  if (/^\d+$/.test(port) && numbered === undefined)
    return refuse(serviceUnavailable(`no service port ${port} found for service "${name}"`));
  const ready = readyEndpoints(state, object, (numbered ?? { name: port }).name ?? '').filter(({ pod }) => pod);
  const chosen = ready[Math.floor(env.random() * ready.length)];
  if (chosen?.pod === undefined) return refuse(serviceUnavailable(`no endpoints available for service "${info.name}"`));
  return pass(chosen.pod, chosen.at);
}

const FIRST_PORT = 32_768;
const PORTS = 28_232;

function queryOf({ query = {} }: ApiRequest): string {
  const pairs = Object.entries(query).map((pair) => pair.map(encodeURIComponent).join('='));
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

interface Page {
  readonly status: number;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** What the pod has answered, with its links led through the proxy. */
export function answerAsProxy(_status: number, answer: unknown, request: ApiRequest): HttpResult | undefined {
  const [, own] = PATHS.exec(request.path) ?? [];
  if (own === undefined) return undefined;
  const { page } = (answer ?? {}) as { page?: Page };
  if (page === undefined || page.status === NO_ANSWER) {
    const why = page ? asGoError(page.body) : String(answer).replace(/^dial tcp4 127\.0\.0\.1/, 'dial tcp ');
    return { code: 503, body: serviceUnavailable(`error trying to reach service: ${why}`) };
  }
  const given = Object.entries(page.headers ?? {}).map(([name, value]) => [name.toLowerCase(), value] as const);
  const headers = Object.fromEntries(given.filter(([name]) => !/^(:.*|connection|content-length)$/.test(name)));
  headers['content-type'] ??= `text/${LOOKS_LIKE_HTML.test(page.body) ? 'html' : 'plain'}; charset=utf-8`;
  const rewritten = (link: string): string => (/^\/(?!\/)/.test(link) && !link.startsWith(own) ? own + link : link);
  if (headers.location) headers.location = rewritten(headers.location);
  const body =
    headers.location || !headers['content-type'].startsWith('text/html')
      ? page.body
      : page.body.replace(/<[a-z][^<>]*>/gi, (tag) =>
          tag.replace(LINK, (_all, start, link) => start + rewritten(link)),
        );
  return { code: page.status, body, headers };
}

/** How a Go server that names no type recognises HTML. Source: Go's net/http/sniff.go */
const LOOKS_LIKE_HTML =
  /^\s*<(!doctype html|html|head|script|iframe|h1|div|font|table|a|style|title|b|body|br|p|!--)[ >]/i;
const LINK = /(\s(?:href|src|action|formaction|background|cite|poster|data)=["']?)([^"'\s>]*)/gi;
