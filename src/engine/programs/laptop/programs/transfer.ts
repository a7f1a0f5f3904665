import type { Answer, Call } from '../../../api/client/messages.ts';
import { part } from '../../../kernel/parts.ts';
import { isApiServer, userIn } from '../../../os/node/credentials.ts';
import { API_SERVER_AT, apiCallOf, apiReplyOf, UNTRUSTED } from '../../../os/shell/api-http.ts';
import { ANY_API_SERVER } from '../../../os/shell/benchmark.ts';
import { Failure } from '../../../os/shell/failure.ts';
import {
  CONNECT_ONLY,
  type HttpQuestion,
  type HttpReply,
  type HttpRequest,
  patienceOf,
  type Question,
  RAW,
  type ReplyTo,
  STAND_IN,
  type Url,
} from '../../../os/shell/network.ts';
import { pause } from '../../../os/shell/tools/basics.ts';
import type { Io, Network, Run as Waiting } from '../../../os/shell/world.ts';
import { download, type Output, whyNotFetched } from '../http.ts';
import { TUNNEL_PORT, type TunnelRoute } from '../ports.ts';
import {
  askMachine,
  type Identity,
  next,
  open,
  type PortReply,
  type Run,
  request,
  type TerminalWorld,
} from '../program.ts';

export const originOf = ({ scheme, host, port }: Url): string => `${scheme}://${host}:${port}`;

/** Numbers, single words and private names are always the model's, and never reach the reader's own network. */
export const isOutside = ({ host }: Url): boolean =>
  /\.[a-z]{2,}$/i.test(host) && !/\.(local|localhost|internal|svc|default|test|example|lan)$/i.test(host);

/** The way to the network from the laptop, or from a node that somebody has logged in to. */
export const fromTerminal = function* (io: Io<TerminalWorld>, question: Question): Waiting<ReplyTo<Question>> {
  const { world } = io;
  if (question.for !== 'http') {
    const reply = yield* askMachine(world.wallNow, { kind: 'network', question }, world.host);
    return reply ?? (question.for === 'ping' ? {} : { records: [], isLost: true });
  }
  const { url, request: asked, isTrusting } = question;
  if (isOutside(url) && !['GET', 'HEAD'].includes(asked.method))
    return { failure: 'empty', why: 'Addresses outside the model can only be read' };
  if (isApiServer(originOf(url)) && !isTrusting) return UNTRUSTED;
  const until = world.now + patienceOf(question).connectMs;
  const output = { out: io.out, err: io.errText, now: () => world.wallNow, version: world.kubectlVersion?.() };
  const reply = yield* transfer(output, question, world.host);
  if ('failure' in reply && reply.failure === 'silence' && until > world.now) yield* pause(io, until - world.now);
  return reply;
} as Network;

/** The same for tools that send many requests, which must never reach a real server. */
export const withinModel = function* (io: Io<TerminalWorld>, question: Question): Waiting<ReplyTo<Question>> {
  if (question.for === 'http' && isOutside(question.url))
    throw new Failure(`${question.url.host} is outside the model, and this tool sends requests only inside it`);
  return yield* fromTerminal(io, question);
} as Network;

/** Takes a request to whoever has the address: the API server, a process of this computer, a node, or the web. */
export function* transfer(invocation: Output, question: HttpQuestion, host?: string): Run<HttpReply> {
  const { url, request: asked, certificate } = question;
  const { host: address, port } = url;
  if ([CONNECT_ONLY, RAW].includes(asked.method) && isApiServer(originOf({ ...url, scheme: 'https' })))
    return { status: 200, text: '', headers: STAND_IN };
  const user = userIn(asked.headers.authorization?.replace(/^Bearer\s*/, ''), certificate);
  const identity = { user, serverName: address };
  if (isApiServer(originOf(url))) return yield* askApi(invocation, asked, identity);
  if (host !== undefined && url.scheme === 'https' && port === 6443 && question.isTrusting) {
    const found = yield* askMachine(invocation.now(), { kind: 'apiServer', name: address }, host);
    if (found === 'server') return yield* askApi(invocation, asked, identity);
  }
  if (isOutside(url)) {
    const place = port === 80 || port === 443 ? address : `${address}:${port}`;
    const answer = yield* download(invocation, `https://${place}${url.path}`);
    return answer.status === 0 ? { failure: 'empty', why: whyNotFetched(answer) } : answer;
  }
  const { patienceMs: timeoutMs } = patienceOf(question);
  const isLocal = /^(localhost|127\.[\d.]+|0\.0\.0\.0)$/.test(address);
  if (isLocal) {
    const reply = (yield { ask: 'dial', port, request: asked, timeoutMs }) as PortReply | undefined;
    if (reply !== undefined && 'isPublished' in reply)
      return yield* part('docker-run').askPublishedPort(port, asked, invocation.now() + timeoutMs);
    if (reply !== undefined && 'onNode' in reply) return yield* askFromNode(invocation, asked, reply.url, reply.onNode);
    if (reply !== undefined) return 'relayAs' in reply ? yield* askApi(invocation, asked, reply.relayAs) : reply;
  }
  // minikube's Services have their addresses in 10.96.0.0/12.
  const mayTunnel = host === undefined && (isLocal || /^10\.(9[6-9]|10\d|11[01])\./.test(address));
  const tunnel = mayTunnel ? ((yield { ask: 'dial', port: TUNNEL_PORT, request: asked }) as PortReply) : undefined;
  const route = tunnel && 'text' in tunnel ? (JSON.parse(tunnel.text) as TunnelRoute) : undefined;
  const target = route && (isLocal ? route.addresses[port] : address);
  const query = {
    kind: 'network',
    question: target ? { ...question, url: { ...url, host: target } } : question,
  } as const;
  const reply = (yield* askMachine(invocation.now(), query, target ? route.node : host, timeoutMs)) as
    | HttpReply
    | undefined;
  const serverName = reply && 'status' in reply && reply.headers?.[API_SERVER_AT];
  if (serverName && asked.method !== CONNECT_ONLY)
    return question.isTrusting ? yield* askApi(invocation, asked, { user, serverName }) : UNTRUSTED;
  return reply ?? { failure: 'silence' };
}

/** A benchmark's requests are too many for a proxy or a forwarded port, so they begin at its far end. */
function* askFromNode(invocation: Output, asked: HttpRequest, url: Url, node?: string): Run<HttpReply> {
  const query = { kind: 'network', question: { for: 'http', url, request: asked } } as const;
  return ((yield* askMachine(invocation.now(), query, node)) as HttpReply | undefined) ?? { failure: 'silence' };
}

function* askApi(invocation: Output, asked: HttpRequest, as: Identity): Run<HttpReply> {
  if (asked.benchmark) {
    const benchmark = { ...asked.benchmark, user: as.user ?? 'kubernetes-admin' };
    const url = { scheme: 'https', host: ANY_API_SERVER, port: 6443, path: asked.path };
    return yield* askFromNode(invocation, { ...asked, benchmark, tls: { serverName: '', trusts: 'all' } }, url);
  }
  const call: Call = { ...apiCallOf(asked), isPlain: true };
  const answer = /[?&](watch|follow)\b/.test(asked.path)
    ? yield* followApi(invocation, call, as)
    : yield* request(call, as);
  return answer ? apiReplyOf(answer) : { status: 200, text: '' };
}

/** Prints what comes in pieces as it comes; gives the answer that ends it, if there is one. */
export function* followApi(invocation: Output, call: Call, as: Identity): Run<Answer | undefined> {
  yield* open(call, as);
  for (;;) {
    const event = yield* next();
    if (event.type === 'end') return event.answer;
    if (event.type === 'data') invocation.out(event.text);
    if (event.type === 'events') for (const one of event.events) invocation.out(`${JSON.stringify(one)}\n`);
  }
}
