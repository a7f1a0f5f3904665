/** The requests of programs in containers to an API server, once the network has brought their connection to one. */
import type { ApiRequest, ApiResponse, WatchEvents } from '../../api/client/messages.ts';
import { userOfToken } from '../../api/tokens.ts';
import { type Body, type Effect, send, timer } from '../../kernel/types.ts';
import { apiCallOf, apiReplyOf, NEXT_PIECE, PLAIN_TO_TLS, UNTRUSTED } from '../../os/shell/api-http.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import type { HttpQuestion, HttpReply } from '../../os/shell/network.ts';
import type { Ask, ContainerdState } from './state.ts';

/** How long a request waits. A watch is then reopened, and the server times out other requests earlier. */
const PATIENCE_MS = 65_000;

const NO_STREAMS = `${OWN_PREFIX}this model has no exec, attach, port forwarding or followed logs from inside a pod\n`;

type ApiAsk = Ask & { readonly question: HttpQuestion };

const isWatch = ({ request }: HttpQuestion): boolean => /[?&]watch=?(true|1)?(&|$)/.test(request.path);

/** Sends the request to the API server on that machine, or says why the connection is of no use. */
export function askApiServer(
  state: ContainerdState,
  requestId: number,
  ask: ApiAsk,
  machine: string,
): Effect[] | HttpReply {
  const { url, request, isTrusting, timeoutMs } = ask.question;
  if (url.scheme !== 'https') return { status: 400, text: PLAIN_TO_TLS };
  if (!isTrusting) return UNTRUSTED;
  if (/\/(exec|attach|portforward)\b|[?&]follow=true/.test(request.path.replace(/^.*\/pods\/[^/?]+/, '')))
    return { status: 501, text: NO_STREAMS };
  const token = request.headers.authorization?.replace(/^Bearer\s*/, '');
  const server = `apiserver@${machine}`;
  state.asks.set(String(requestId), { ...ask, server });
  const body: ApiRequest = {
    type: 'apiRequest',
    requestId,
    ...apiCallOf(request),
    user: token ? userOfToken(token) : '',
    agent: request.headers['user-agent']?.split('/')[0] ?? '',
    dial: true,
    ...(!isWatch(ask.question) && { close: true }),
  };
  return [
    send(server, body),
    timer(`net/${requestId}`, Math.min(timeoutMs || PATIENCE_MS, PATIENCE_MS), { periodic: true }),
  ];
}

/** What the program gets for the server's answer, for a piece of a watch, or for nothing in time. */
export function replyFromApi({ question }: ApiAsk, heard: ApiResponse | WatchEvents | undefined): HttpReply {
  if (heard?.type === 'apiResponse') return apiReplyOf(heard);
  if (!isWatch(question)) return { failure: 'silence' };
  const { events = [] } = heard ?? {};
  const text = events.map((event) => `${JSON.stringify(event)}\n`).join('');
  if (events.some(({ type }) => type === 'ERROR')) return { status: 200, text };
  const { path } = question.request;
  const newest = Math.max(0, ...events.map(({ object }) => Number(object.metadata?.resourceVersion) || 0));
  const next = newest === 0 ? path : `${path.replace(/([?&])resourceVersion=\d*/, '$1')}&resourceVersion=${newest}`;
  return { status: 200, text, headers: { [NEXT_PIECE]: next } };
}

/** Tells the server that nobody listens any more. */
export const hangUp = ({ server }: Ask, requestId: number): Effect[] =>
  server ? [send(server, { type: 'stopWatch', watchId: requestId } as Body)] : [];
