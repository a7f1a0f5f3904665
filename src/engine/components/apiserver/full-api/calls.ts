import type { Node, Service, WebhookClientConfig } from '../../../../model/api/generated/types.ts';
import { isFields } from '../../../../model/api/unvalidated.ts';
import { loopbackOf } from '../../../../model/protocol/bridge.ts';
import { isIP } from '../../../api/ip.ts';
import { parseJson } from '../../../api/json.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { cancel, type Effect, type Env, send, timer } from '../../../kernel/types.ts';
import { type Connect, type ConnectAnswer, SERVED_CERTIFICATE, WEBHOOK_AGENT } from '../../../os/network/messages.ts';
import { asGoError, STAND_IN } from '../../../os/shell/network.ts';
import { ask } from '../etcd-requests.ts';
import { readyEndpoints } from '../ready-endpoints.ts';
import type { ApiServerState, PendingCall, Waiting, WebhookReply } from '../state.ts';
import { WEBHOOK_TIMER } from './entry-points.ts';
import { tlsProblem } from './tls.ts';

/** One POST to a webhook. Source: staging/src/k8s.io/apiserver/pkg/util/webhook/client.go */
export interface Call {
  /** Calls with the same key get the same reply. */
  readonly key: string;
  readonly name: string;
  readonly clientConfig: WebhookClientConfig;
  readonly timeoutSeconds: number;
  readonly review: object;
}

export type Held = Waiting & { wait: 'webhook' };
type WithoutCalls<Row> = Row extends unknown ? Omit<Row, 'calls'> : never;

/** Sends calls at the same time. `held` waits until each has a reply or has timed out. */
export function sendCalls(state: ApiServerState, env: Env, calls: readonly Call[], held: WithoutCalls<Held>): Effect[] {
  const effects: Effect[] = [];
  const pending = calls.map(({ key, name, clientConfig, timeoutSeconds, review }): PendingCall => {
    const id = state.nextRequestId++;
    const { host, port, path } = placeOf(clientConfig);
    const query = `${path}?timeout=${timeoutSeconds}s`;
    const shownHost = clientConfig.url?.split('/')[2] ?? `${host}:${port}`;
    const call = { id, key, host, url: `https://${shownHost}${query}`, caBundle: clientConfig.caBundle ?? '' };
    const way = wayTo(state, env, clientConfig);
    const ms = typeof way === 'string' ? 0 : timeoutSeconds * 1000;
    effects.push(timer(WEBHOOK_TIMER + id, ms, { periodic: env.periodic }));
    if (typeof way === 'string') return { ...call, unreachable: way };
    const headers = { host: `${host}:${port}`, 'content-type': 'application/json', 'user-agent': WEBHOOK_AGENT };
    const request = { method: 'POST', path: query, headers, body: JSON.stringify(review) };
    const { machine, source, address } = way;
    const ends = { pod: '', webhook: name, source, address, http: { port: way.port, request } };
    const local = loopbackOf(call.url) && { local: { url: call.url, caBundle: call.caBundle } };
    const connect: Connect = { type: 'connect', requestId: id, ...ends, patienceMs: ms, ...local };
    effects.push(send(`machine@${machine}`, connect));
    return { ...call, dialed: `${address}:${way.port}` };
  });
  ask(state, { ...held, calls: pending });
  return effects;
}

function placeOf({ service, url = '' }: WebhookClientConfig): { host: string; port: number; path: string } {
  if (service)
    return { host: `${service.name}.${service.namespace}.svc`, port: service.port ?? 443, path: service.path || '/' };
  const [, host = '', port = 443, path = ''] = /^\w+:\/\/(\[[^\]]*\]|[^/:]*)(?::(\d+))?(.*)/.exec(url) ?? [];
  return { host, port: Number(port), path };
}

interface Way {
  /** Where the connection begins. */
  readonly machine: string;
  readonly source: string;
  readonly address: string;
  readonly port: number;
}

/** Where the connection goes, or why it cannot be opened. Source: apiserver/pkg/util/proxy/proxy.go (ResolveCluster) */
function wayTo(state: ApiServerState, env: Env, config: WebhookClientConfig): Way | string {
  const { host, port } = placeOf(config);
  const here = { machine: env.host, source: state.config.internalIP ?? '127.0.0.1', port };
  // The server is on its node's network, whose name server knows no Services.
  const noHost = (name: string): string => `dial tcp: lookup ${name}: no such host`;
  const wanted = config.service;
  if (wanted === undefined) {
    const address = loopbackOf(config.url ?? '') ? '127.0.0.1' : host;
    return isIP(address) ? { ...here, address } : noHost(host);
  }
  const service = state.objects.get(`${kinds.services.storage}${wanted.namespace}/${wanted.name}`) as
    | Service
    | undefined;
  if (service === undefined) return `service "${wanted.name}" not found`;
  const { clusterIP = '', externalName, ports } = service.spec;
  if (externalName) return noHost(externalName);
  if (clusterIP === 'None') return 'cannot route to service with ClusterIP "None"';
  const served = ports?.find((one) => one.port === port);
  if (served === undefined) return `no service port ${port} found for service "${wanted.name}"`;
  if (state.objects.has(kinds.nodes.storage + env.host)) return { ...here, address: clusterIP };
  // A managed control plane is outside the cluster's network. It picks an endpoint, and a tunnel ends on that node.
  const ready = readyEndpoints(state, service, served.name).filter(({ node }) => node);
  const chosen = ready[state.nextRequestId % ready.length];
  if (chosen === undefined) return `no endpoints available for service "${wanted.name}"`;
  const { addresses } = (state.objects.get(`${kinds.nodes.storage}${chosen.node}`) as Node | undefined)?.status ?? {};
  const source = addresses?.find(({ type }) => type === 'InternalIP')?.address ?? here.source;
  return { machine: chosen.node as string, source, address: chosen.address, port: chosen.at };
}

/** Notes a call's answer, or without one that its time is up. Returns what was held if that was its last call. */
export function takeReply(
  state: ApiServerState,
  env: Env,
  id: number,
  answer?: ConnectAnswer,
): { effects: Effect[]; done?: Held } {
  const effects = answer ? [cancel(WEBHOOK_TIMER + id)] : [];
  for (const [key, held] of state.waiting) {
    if (held.wait !== 'webhook' || !held.calls.some((call) => call.id === id && !call.reply)) continue;
    const calls = held.calls.map((call) => (call.id === id ? { ...call, reply: replyOf(call, env, answer) } : call));
    if (calls.some(({ reply }) => !reply)) {
      state.waiting.set(key, { ...held, calls });
      break;
    }
    state.waiting.delete(key);
    return { effects, done: { ...held, calls } };
  }
  return { effects };
}

const STATUS_TEXTS: Readonly<Record<number, string>> = {
  400: 'the server rejected our request for an unknown reason',
  404: 'the server could not find the requested resource',
  405: 'the server does not allow this method on the requested resource',
  503: 'the server is currently unable to handle the request',
};

const LOCAL_HINT = ' (kube-orrery calls a webhook on your own computer only if it is started with --local-webhooks)';

function replyOf(call: PendingCall, env: Env, answer: ConnectAnswer | undefined): WebhookReply {
  const failed = (why: string): WebhookReply => ({ error: `Post "${call.url}": ${why}` });
  if (!answer || answer.outcome === 'timeout') return failed(call.unreachable ?? 'context deadline exceeded');
  if (answer.outcome === 'refused')
    return failed(`dial tcp ${call.dialed}: connect: connection refused${loopbackOf(call.url) ? LOCAL_HINT : ''}`);
  const { status, body = '', headers = {} } = answer;
  if (Object.keys(STAND_IN).some((name) => name in headers)) return { isAssumed: true };
  const certificate = headers[SERVED_CERTIFICATE];
  const untrusted = certificate === undefined ? undefined : tlsProblem(certificate, call, env.wallNow);
  if (untrusted) return failed(`tls: failed to verify certificate: ${untrusted}`);
  if (!status) return failed(asGoError(body));
  if (status >= 300)
    return {
      error:
        STATUS_TEXTS[status] ??
        `an error on the server (${JSON.stringify(body.trim())}) has prevented the request from succeeding`,
    };
  const read = parseJson(body);
  if ('value' in read && isFields(read.value)) return { review: read.value };
  return { error: `couldn't get version/kind; json parse error: ${'error' in read ? read.error : 'not an object'}` };
}
