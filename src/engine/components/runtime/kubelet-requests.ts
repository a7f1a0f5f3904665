import { type Effect, type Env, send, timer } from '../../kernel/types.ts';
import { type HttpReply, urlOf } from '../../os/shell/network.ts';
import { answerHttp, type HttpAnswer } from './http-answers.ts';
import { askNetwork } from './network.ts';
import type { Asker, Container, ContainerdState, Incoming } from './state.ts';

/** Answers the HTTP request of a probe or a port-forward, once the server has heard from those that it asks itself. */
export function answerKubelet(
  state: ContainerdState,
  row: Container | undefined,
  asker: Extract<Asker, { request: unknown }>,
  env: Env,
  upstream?: HttpReply,
): Effect[] {
  const { from, requestId, request } = asker;
  if (asker.isRemote && upstream) {
    const result =
      'failure' in upstream
        ? ({ outcome: upstream.failure === 'silence' ? 'timeout' : 'refused' } as const)
        : ({ outcome: 'connected', statusCode: upstream.status, body: upstream.text } as const);
    return [send(from, { type: 'networkProbeResponse', reply: true, requestId, ...result })];
  }
  const { status, body, headers, forward, resumesAfterMs }: HttpAnswer = row
    ? answerHttp(state, row, request, env.now, upstream)
    : { status: 502, body: '' };
  const redirected = asker.for === 'probe' && status >= 300 && status < 400 && localTarget(request, headers?.Location);
  if (redirected) return answerKubelet(state, row, { ...asker, request: redirected }, env);
  if (row && forward) return askNetwork(state, row, forward, asker, env);
  return [
    ...(resumesAfterMs === undefined ? [] : [timer(`run/${asker.key}`, resumesAfterMs, { periodic: false })]),
    asker.for === 'probe'
      ? send(from, {
          type: 'networkProbeResponse',
          reply: true,
          requestId,
          outcome: 'connected',
          statusCode: status,
          body,
        })
      : send(from, {
          type: 'portForwardResponse',
          reply: true,
          requestId,
          page: { status, body, ...(headers && { headers }) },
        }),
  ];
}

const REDIRECTS_MAX = 10;

/** The kubelet follows a redirect only if it stays on the same host. Source: pkg/probe/http/http.go */
function localTarget(request: Incoming, location = ''): Incoming | undefined {
  const { host, port, hops = 0 } = request;
  const url = urlOf(location);
  const path = url?.host === host && url.port === port ? url.path : location;
  return /^\/(?!\/)/.test(path) && hops < REDIRECTS_MAX ? { ...request, path, hops: hops + 1 } : undefined;
}
