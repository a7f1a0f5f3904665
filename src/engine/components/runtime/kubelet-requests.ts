/** The requests that begin at the runtime of a pod's own node: probes, hooks and forwarded ports. No rule is in their way. */

import { extended } from '../../api/share.ts';
import { type Body, type Effect, type Env, send, timer } from '../../kernel/types.ts';
import type { NetworkProbeResponse } from '../../os/cri/messages.ts';
import {
  asGoError,
  type HttpQuestion,
  type HttpReply,
  type HttpRequest,
  NO_ANSWER,
  NOT_TLS,
  patienceOf,
  redirectedTo,
  type Url,
} from '../../os/shell/network.ts';
import { dropsNewConnection } from './connection-table.ts';
import { GRPC_CHECK } from './image-programs.ts';
import { noteAssumption } from './logs.ts';
import { askNetwork } from './network.ts';
import { listenerOf, serving, statedPortsOf } from './processes.ts';
import { receive } from './receive.ts';
import { wakeApps } from './scripts.ts';
import { isLoopback } from './software/behaviour.ts';
import type { Ask, Asker, Container, ContainerdState } from './state.ts';
import { addressOf, NODE_DNS } from './system-files.ts';

export type KubeletAsker = Extract<Asker, { request: unknown }>;
export type ProbeResult = Omit<NetworkProbeResponse, 'type' | 'reply' | 'requestId'>;

export const probeResponse = (
  { from, requestId }: Pick<KubeletAsker, 'from' | 'requestId'>,
  result: ProbeResult,
): Effect[] => [send(from, { type: 'networkProbeResponse', reply: true, requestId, ...result } as Body)];

const timeLeft = ({ until = Infinity }: KubeletAsker, { now }: Env): number => Math.max(0, until - now);

/** Sends a probe or a hook: straight to its own pod, or from the node over the network. */
export function sendProbe(
  state: ContainerdState,
  probed: Container,
  given: KubeletAsker,
  url: Url,
  env: Env,
): Effect[] {
  const { host, port, path, scheme } = url;
  const { tls: _, ...plain } = given.request;
  const tls = scheme === 'https' && { tls: { serverName: host, trusts: 'all' as const } };
  const request = extended(plain, { port, path, ...tls });
  const { from, requestId, until } = given;
  const asker: KubeletAsker = { for: 'probe', key: probed.id, from, requestId, until, request, url };
  const sandbox = state.sandboxes.get(probed.podSandboxId);
  if (!sandbox) return probeResponse(asker, { outcome: 'timeout' });
  // The kubelet's loopback is the node's.
  const isLocal = isLoopback(host) && sandbox.config.hostNetwork;
  if (!isLocal && host !== '' && host !== addressOf(state, sandbox)) {
    const node = { ...sandbox, config: { ...sandbox.config, hostNetwork: true, dns: NODE_DNS } };
    const question = { ...questionOf(asker), isTrusting: true, ...(until && { timeoutMs: timeLeft(asker, env) }) };
    return askNetwork(state, probed, question, { ...asker, isRemote: true }, env, node);
  }
  if (dropsNewConnection(state, env.now, env.wallNow))
    return later(state, asker, Math.min(timeLeft(asker, env), patienceOf(questionOf(asker)).connectMs));
  const row = listenerOf(state.containers.by('sandbox', sandbox.id), port, env.now, isLocal);
  const program = row && serving(row, port, env.now, true)?.program;
  if (!row) explainClosedPort(state, probed, port, env);
  // A gRPC client keeps trying until it is greeted in its own protocol.
  if (request.method === GRPC_CHECK && !(program?.isUnknown || program?.grpc.includes(port)))
    return later(state, asker, timeLeft(asker, env));
  return row
    ? answerKubelet(state, row, { ...asker, key: row.id }, env)
    : probeResponse(asker, { outcome: 'refused', ...(request.hops && { url }) });
}

/** The log says why a probe fails, if it does so only by the model's assumption. */
function explainClosedPort(state: ContainerdState, { id, config, program }: Container, port: number, env: Env): void {
  if (!program.isUnknown || program.ports.includes(port) || statedPortsOf(config).includes(port)) return;
  if (!config.onlyProbedPorts?.includes(port)) return;
  noteAssumption(state, id, env.wallNow, {
    unknown: `whether ${config.image} listens on port ${port}`,
    outcome: 'the container does not declare that port, so its probe is assumed to fail',
  });
}

const questionOf = ({ request, url = { scheme: 'http', ...request } }: KubeletAsker): HttpQuestion => ({
  for: 'http',
  url,
  request: request as HttpRequest,
});

/** Has a container answer, once it has heard from those that it asks itself. */
export function answerKubelet(
  state: ContainerdState,
  row: Container | undefined,
  asker: KubeletAsker,
  env: Env,
  upstream?: HttpReply,
): Effect[] {
  const leftMs = timeLeft(asker, env);
  if (upstream && leftMs === 0) return end(state, row, asker, { failure: 'silence' }, env);
  if (row?.state !== 'RUNNING') return end(state, row, asker, { status: NO_ANSWER, text: '' }, env);
  if (upstream && asker.isRemote) return end(state, row, asker, upstream, env);
  const answer = receive(state, row, asker.request, env.now, upstream);
  const { status, body, headers, forward, resumesAfterMs, waitMs = 0, delayMs = 0 } = answer;
  if (forward) {
    const timeoutMs = Math.min(forward.timeoutMs ?? Infinity, leftMs);
    return askNetwork(state, row, timeoutMs === Infinity ? forward : { ...forward, timeoutMs }, asker, env);
  }
  if (answer.answerLater) {
    answer.answerLater({ ask: state.nextId });
    return [...later(state, asker, Math.min(leftMs, patienceOf(questionOf(asker)).patienceMs)), wakeApps(row)];
  }
  const afterMs = waitMs + delayMs;
  const effects =
    afterMs === 0
      ? end(state, row, asker, { status, text: body, ...(headers && { headers }) }, env)
      : later(state, asker, Math.min(afterMs, leftMs), { status, body, ...(headers && { headers }) });
  if (answer.wakesApps) effects.push(wakeApps(row));
  if (resumesAfterMs !== undefined) effects.unshift(timer(`run/${row.id}`, resumesAfterMs, { periodic: false }));
  return effects;
}

/** The answer comes after a while, or the sender's time is up by then. */
function later(state: ContainerdState, asker: KubeletAsker, afterMs: number, said?: Ask['said']): Effect[] {
  const id = state.nextId++;
  state.asks.set(String(id), {
    asker: { ...asker, isRemote: true },
    question: questionOf(asker),
    ...(said && { said }),
  });
  return [timer(`net/${id}`, afterMs)];
}

const REQUESTS_MAX = 10;

/** Tells the sender. The kubelet first follows a redirect to any port and scheme of the same host. Source: pkg/probe/http/http.go */
function end(
  state: ContainerdState,
  row: Container | undefined,
  asker: KubeletAsker,
  reply: HttpReply,
  env: Env,
): Effect[] {
  const { from, requestId, request, url } = asker;
  if (asker.for === 'portForward') {
    const { status = NO_ANSWER, text: body = '', headers } = 'status' in reply ? reply : {};
    const page = { status, body, ...(headers && { headers }) };
    return [send(from, { type: 'portForwardResponse', reply: true, requestId, page })];
  }
  const { hops = 0 } = request;
  const respond = (result: ProbeResult): Effect[] => probeResponse(asker, hops > 0 ? { ...result, url } : result);
  if ('failure' in reply) {
    if (reply.failure === 'no-name')
      return respond({ outcome: 'failed', body: `dial tcp: lookup ${url?.host}: no such host` });
    return respond({ outcome: reply.failure === 'silence' ? 'timeout' : 'refused' });
  }
  const { status, text } = reply;
  if (request.method === GRPC_CHECK)
    return respond({ outcome: 'connected', grpcStatus: (text || 'NOT_SERVING') as 'SERVING' });
  if (url?.scheme === 'tcp') return respond({ outcome: 'connected' });
  if (status === NO_ANSWER) {
    // A hook is tried again without TLS. Source: pkg/kubelet/lifecycle/handlers.go
    if (text === NOT_TLS && url && row && hops === 0 && request.headers?.['user-agent']?.startsWith('kube-lifecycle'))
      receive(state, row, { ...request, tls: undefined }, env.now);
    return respond({ outcome: text === NOT_TLS ? 'plain' : 'failed', body: asGoError(text) });
  }
  const next = url && redirectedTo(url, reply);
  if (!row || !next || next.host !== url.host) return respond({ outcome: 'connected', statusCode: status, body: text });
  if (hops + 1 >= REQUESTS_MAX)
    return probeResponse(asker, { outcome: 'failed', body: 'stopped after 10 redirects', url: next });
  return sendProbe(state, row, { ...asker, request: { ...request, hops: hops + 1 } }, next, env);
}
