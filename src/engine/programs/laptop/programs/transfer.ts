import type { Answer, Call } from '../../../api/client/messages.ts';
import { isApiServer, userIn } from '../credentials.ts';
import type { HttpReply, HttpRequest } from '../errands.ts';
import { apiCallOf, apiReplyOf, download } from '../http.ts';
import { errand, type Identity, type Invocation, next, open, type PortReply, type Run, request } from '../program.ts';

export interface Url {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

/** Reads an address as people type it, with or without its scheme. */
export function urlOf(text: string): Url | undefined {
  const [, scheme = 'http', host, port, path = ''] =
    /^(?:(https?):\/\/)?([\w.-]+)(?::(\d*))?([/?].*)?$/.exec(text) ?? [];
  if (host === undefined || Number(port) > 65_535) return undefined;
  return { scheme, host, port: Number(port || (scheme === 'https' ? 443 : 80)), path: path.replace(/^\/?/, '/') };
}

export const originOf = ({ scheme, host, port }: Url): string => `${scheme}://${host}:${port}`;

/** Numbers, single words and private names are always the model's, and never reach the reader's own network. */
export const isOutside = ({ host }: Url): boolean =>
  /\.[a-z]{2,}$/i.test(host) && !/\.(local|localhost|internal|svc|default|test|example|lan)$/i.test(host);

/** Takes a request to whoever has the address: the API server, a process of this computer, a node, or the web. */
export function* transfer(invocation: Invocation, url: Url, asked: HttpRequest, certificate?: string): Run<HttpReply> {
  const { host: address, port } = url;
  if (isApiServer(originOf(url))) {
    const token = asked.headers.authorization?.replace(/^Bearer\s*/, '');
    return yield* askApi(invocation, asked, { user: userIn(token, certificate) });
  }
  if (isOutside(url)) {
    const place = port === 80 || port === 443 ? address : `${address}:${port}`;
    const answer = yield* download(invocation, `https://${place}${url.path}`);
    return answer.status === 0 ? { failure: 'empty' } : answer;
  }
  if (/^(localhost|127\.[\d.]+|0\.0\.0\.0)$/.test(address)) {
    const reply = (yield { ask: 'dial', port, request: asked }) as PortReply | undefined;
    if (reply !== undefined) return 'relayAs' in reply ? yield* askApi(invocation, asked, reply.relayAs) : reply;
    if (invocation.host === undefined) return { failure: 'refused' };
  }
  const reply = yield* errand(invocation, { kind: 'http', address, port, request: asked }, invocation.host);
  return reply ?? { failure: 'silence' };
}

function* askApi(invocation: Invocation, asked: HttpRequest, as: Identity): Run<HttpReply> {
  const call = apiCallOf(asked);
  const answer = /[?&](watch|follow)\b/.test(asked.path)
    ? yield* followApi(invocation, call, as)
    : yield* request(call, as);
  return answer ? apiReplyOf(answer) : { status: 200, text: '' };
}

/** Prints what comes in pieces as it comes; gives the answer that ends it, if there is one. */
export function* followApi(invocation: Invocation, call: Call, as: Identity): Run<Answer | undefined> {
  yield* open(call, as);
  for (;;) {
    const happening = yield* next();
    if (happening.type === 'end') return happening.answer;
    if (happening.type === 'data') invocation.out(happening.text);
    if (happening.type === 'events') for (const event of happening.events) invocation.out(`${JSON.stringify(event)}\n`);
  }
}
