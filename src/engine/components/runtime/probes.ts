import { type Address, type Body, type Effect, type Env, type Message, send } from '../../kernel/types.ts';
import type { NetworkProbe, NetworkProbeResponse, ProbeKind } from '../../os/cri/messages.ts';
import { CONNECT_ONLY, type HttpRequest } from '../../os/shell/network.ts';
import { answerHttp } from './http-answers.ts';
import { GRPC_CHECK } from './image-programs.ts';
import { answerKubelet } from './kubelet-requests.ts';
import { askNetwork } from './network.ts';
import { listenerOf, serving } from './processes.ts';
import { isLoopback } from './software/behaviour.ts';
import type { Asked, Container, ContainerdState, Incoming } from './state.ts';
import { addressOf, NODE_DNS } from './system-files.ts';

/** A probe's or hook's connection from the node to the pod. */
export function networkProbe(state: ContainerdState, request: NetworkProbe, message: Message, env: Env): Effect[] {
  const { requestId, handler } = request;
  const isFaulted = state.probeFaults.length > 0;
  const asked = isFaulted || handler.kind !== 'http' ? undefined : processOf(state, request);
  if (asked !== undefined && handler.kind === 'http') {
    // The process itself knows how it is.
    const id = state.nextId++;
    const peer = `${asked}@${env.host}`;
    state.asked.set(String(id), { for: 'probe', from: message.from, requestId, peer });
    const question = { method: 'GET', path: handler.path, user: '', agent: 'kube-probe' };
    return [send(peer, { type: 'apiRequest', requestId: id, ...question } as Body)];
  }
  const remote = isFaulted ? undefined : askOtherHost(state, request, message.from, env);
  if (remote) return remote;
  const result = probeResult(state, request, env.now);
  if ('row' in result) {
    const asker = { for: 'probe', key: result.row.id, request: result.request, from: message.from, requestId } as const;
    return answerKubelet(state, result.row, asker, env);
  }
  return [send(message.from, { type: 'networkProbeResponse', reply: true, requestId, ...result } as Body)];
}

/** The process of the engine behind a container, if it answers probes itself. */
function processOf(state: ContainerdState, { containerId, port }: NetworkProbe): string | undefined {
  const row = state.containers.get(containerId);
  return row?.state === 'RUNNING' && row.program.ports.includes(port)
    ? SELF_AWARE[row.program.component ?? '']
    : undefined;
}

const SELF_AWARE: Record<string, string> = {
  'kube-apiserver': 'apiserver',
  etcd: 'etcd',
  'metrics-server': 'metrics-server',
};

/** What the process said to a probe, or that nobody listens there. */
export function probeAnswered(
  asked: Pick<Asked, 'from' | 'requestId'>,
  status: number | undefined,
  body: unknown,
): Effect[] {
  const result = status === undefined ? { outcome: 'refused' } : { outcome: 'connected', statusCode: status, body };
  const { from, requestId } = asked;
  return [send(from, { type: 'networkProbeResponse', reply: true, requestId, ...result } as Body)];
}

/** The process ended with probes open. */
export function endProbes(state: ContainerdState, peer: Address): Effect[] {
  const open = [...state.asked.entries()].filter(([, asked]) => asked.for === 'probe' && asked.peer === peer);
  return open.flatMap(([id, asked]) => {
    state.asked.delete(id);
    return probeAnswered(asked, undefined, '');
  });
}

type ProbeResult = Omit<NetworkProbeResponse, 'type' | 'reply' | 'requestId'>;

/** How a probe ends, or the container that is to answer its request. */
function probeResult(
  state: ContainerdState,
  request: NetworkProbe,
  now: number,
): ProbeResult | { row: Container; request: Incoming } {
  const { containerId, port, handler, probe, host } = request;
  const probed = state.containers.get(containerId);
  if (!probed) return { outcome: 'timeout' };
  if (isFaulty(state, probed, probe)) {
    if (handler.kind === 'http') return { outcome: 'connected', statusCode: 500, body: 'internal error' };
    return handler.kind === 'grpc' ? { outcome: 'connected', grpcStatus: 'NOT_SERVING' } : { outcome: 'refused' };
  }
  const row = listenerOf(state.containers.by('sandbox', probed.podSandboxId), port, now, isLoopback(host));
  if (!row) return { outcome: 'refused' };
  if (handler.kind === 'tcp') return { outcome: 'connected' };
  const program = serving(row, port, now, true)?.program;
  if (program && !program.isUnknown) {
    // The client waits for a greeting that another kind of server never sends.
    if (handler.kind === 'grpc' && !program.grpc.includes(port)) return { outcome: 'timeout' };
    const isTls = program.tls.includes(port);
    if (handler.kind === 'http' && handler.scheme === 'HTTPS' && !isTls) return { outcome: 'plain' };
    if (handler.kind === 'http' && handler.scheme === 'HTTP' && isTls)
      return { outcome: 'connected', statusCode: 400, body: 'Client sent an HTTP request to an HTTPS server.\n' };
  }
  if (handler.kind === 'grpc') {
    const check = { method: GRPC_CHECK, path: handler.service, host, port };
    const status = program?.answeredBy ? answerHttp(state, row, check, now).body : 'SERVING';
    return { outcome: 'connected', grpcStatus: status as 'SERVING' };
  }
  return { row, request: requestOf(state, request) };
}

/** What the kubelet sends. */
function requestOf(state: ContainerdState, { handler, probe, host, port }: NetworkProbe): Incoming & HttpRequest {
  if (handler.kind !== 'http') return { method: CONNECT_ONLY, host, port, path: '/', headers: {} };
  const version = state.config.kubeletVersion.replace(/^v|\.\d+$/g, '');
  const headers: Record<string, string> = { 'user-agent': `kube-${probe ? 'probe' : 'lifecycle'}/${version}` };
  for (const name in handler.headers) headers[name.toLowerCase()] = handler.headers[name] as string;
  const client = state.podSubnet.replace(/\d+\/\d+$/, '1');
  return { method: 'GET', host: headers.host ?? host, port, path: handler.path, headers, client, ignoresHeaders: true };
}

/** A probe or hook with a `host` of its own goes over the network, from the node. */
function askOtherHost(state: ContainerdState, probe: NetworkProbe, from: Address, env: Env): Effect[] | undefined {
  const { containerId: key, host, port, handler, requestId, timeoutSeconds } = probe;
  const row = state.containers.get(key);
  const sandbox = row && state.sandboxes.get(row.podSandboxId);
  if (!sandbox || host === '' || host === addressOf(state, sandbox) || isLoopback(host)) return undefined;
  const request = requestOf(state, probe);
  const url = {
    scheme: handler.kind === 'http' ? handler.scheme.toLowerCase() : 'tcp',
    host,
    port,
    path: request.path,
  };
  const question = { for: 'http', url, request, isTrusting: true, timeoutMs: timeoutSeconds * 1000 } as const;
  const node = { ...sandbox, config: { ...sandbox.config, hostNetwork: true, dns: NODE_DNS } };
  return askNetwork(state, row, question, { for: 'probe', key, request, from, requestId, isRemote: true }, env, node);
}

/** Whether a fault makes this probe of the container fail. */
export function isFaulty(state: ContainerdState, row: Container, probe: ProbeKind | undefined): boolean {
  if (state.probeFaults.length === 0) return false;
  const sandbox = state.sandboxes.get(row.podSandboxId);
  return state.probeFaults.some(
    (fault) =>
      fault.namespace === sandbox?.config.namespace &&
      fault.pod === sandbox.config.name &&
      (fault.container === '' || fault.container === row.config.name) &&
      (fault.probe === '' || probe === undefined || fault.probe === probe),
  );
}
