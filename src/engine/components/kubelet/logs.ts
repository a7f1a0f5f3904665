import {
  type KubeletRequest,
  type KubeletResponse,
  type StreamData,
  type StreamInput,
  sendData,
  sendInput,
} from '../../api/client/kubelet-api.ts';
import { timeOf } from '../../api/time.ts';
import { type Address, send } from '../../kernel/types.ts';
import type {
  ExecSync,
  ExecSyncResponse,
  PortForward,
  PortForwardResponse,
  ReadLogs,
  ReadLogsResponse,
} from '../../os/cri/messages.ts';
import { ENDPOINTS } from './endpoints.ts';
import { callRuntime, type Kubelet } from './kubelet.ts';
import { containerOf, containersOf } from './resources.ts';
import { settingsOf } from './settings.ts';
import type { Caller, PodWorker, Run } from './state.ts';

/** The kubelet's own API on port 10250. Source: pkg/kubelet/server/server.go, kubelet_pods.go (validateContainerLogStatus) */
export function kubeletRequested(k: Kubelet, from: Address, request: KubeletRequest): void {
  const { op, namespace, pod, requestId } = request;
  const caller = { from, requestId };
  if (!settingsOf(k.state.config).hasDebuggingHandlers && !['/healthz', '/pods'].includes(request.endpoint ?? '')) {
    reply(k, caller, 405, 'Debug endpoints are disabled.');
    return;
  }
  if (request.endpoint) {
    reply(k, caller, 200, ENDPOINTS[request.endpoint]?.(k.state));
    return;
  }
  const worker = k.state.pods.by('key', `${namespace}/${pod}`)[0];
  if (worker === undefined) {
    reply(k, caller, 404, `pods "${pod}" not found`);
    return;
  }
  if (request.http !== undefined) {
    const question = { type: 'portForward', podSandboxId: worker.sandbox?.id ?? '', http: request.http } as const;
    k.state.callers.set(String(callRuntime<PortForward>(k, question, { uid: worker.uid })), caller);
    return;
  }
  const container = request.container || (containersOf(worker.pod)[0]?.name ?? '');
  if (containerOf(worker.pod, container) === undefined) {
    reply(k, caller, op === 'exec' ? 404 : 400, `container ${container} is not valid for pod ${pod}`);
    return;
  }
  if (op !== 'exec') readLogs(k, worker, container, request, caller);
  else execute(k, worker, container, request, caller);
}

function readLogs(k: Kubelet, worker: PodWorker, name: string, request: KubeletRequest, caller: Caller): void {
  const { previous, tailLines, timestamps } = request;
  const { pod } = worker;
  const run = logOf(worker, name, previous === true);
  if (run === undefined) {
    const about = `container "${name}" in pod "${pod.metadata.name}"`;
    if (previous) reply(k, caller, 400, `previous terminated ${about} not found`);
    else reply(k, caller, 400, `${about} is waiting to start: ${waitingReason(worker, name)}`);
    return;
  }
  if (previous && worker.runs[name]?.state === 'EXITED' && run !== worker.runs[name]) {
    // Of a container only one dead run is kept.
    reply(k, caller, 200, `unable to retrieve container logs for containerd://${run.id}`);
    return;
  }
  const about = { uid: worker.uid, container: name, detail: 'logs' };
  const since = sinceOf(k, request);
  const { stream, op } = request;
  const follow = stream && { follow: true as const, ...(op === 'attach' && { attach: true as const }) };
  const question = { type: 'readLogs' as const, containerId: run.id, tailLines, timestamps, ...follow };
  const id = callRuntime<ReadLogs>(k, since === undefined ? question : { ...question, since }, about);
  k.state.callers.set(String(id), caller);
}

function sinceOf({ env }: Kubelet, { sinceSeconds, sinceTime }: KubeletRequest): number | undefined {
  if (sinceSeconds !== undefined) return env.wallNow - sinceSeconds * 1000;
  return timeOf(sinceTime);
}

/** A container that waits for its restart shows the log of the run that has ended, also as the previous one. */
function logOf({ runs, before, reasons }: PodWorker, name: string, previous: boolean): Run | undefined {
  const run = runs[name];
  if (!previous) return run?.state === 'CREATED' ? before[name] : run;
  return run?.state === 'EXITED' && reasons[name] !== undefined ? run : before[name];
}

function waitingReason({ status }: PodWorker, name: string): string {
  const all = [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])];
  return all.find((one) => one.name === name)?.state?.waiting?.reason ?? 'ContainerCreating';
}

function execute(k: Kubelet, worker: PodWorker, name: string, request: KubeletRequest, caller: Caller): void {
  const run = worker.runs[name];
  if (run?.state !== 'RUNNING') {
    reply(k, caller, 404, `container not found ("${name}")`);
    return;
  }
  const command = request.command ?? [];
  const about = { uid: worker.uid, container: name, detail: 'exec' };
  const { stream, tty = false, input, size } = request;
  const session = { ...(stream && { session: { tty, ...(size && { size }) } }), ...(input !== undefined && { input }) };
  const question = {
    type: 'execSync' as const,
    containerId: run.id,
    command,
    timeoutSeconds: 0,
    isTyped: true as const,
    ...session,
  };
  const id = callRuntime<ExecSync>(k, question, about);
  k.state.callers.set(String(id), caller);
}

/** A piece of what somebody follows. */
export function passDown(k: Kubelet, { requestId, text, isError }: StreamData): void {
  const caller = k.state.callers.get(String(requestId));
  if (caller === undefined) return;
  k.out.push(sendData(caller.from, caller.requestId, text, isError));
}

/** What somebody types in a session with a container. */
export function passUp(k: Kubelet, from: Address, input: StreamInput): void {
  for (const [id, caller] of k.state.callers.entries()) {
    if (caller.from !== from || caller.requestId !== input.streamId) continue;
    k.out.push(sendInput(`containerd@${k.env.host}`, Number(id), input));
    if (input.isOver) k.state.callers.delete(id);
    return;
  }
}

/** The runtime has answered what somebody asked the kubelet for. */
export function callerAnswered(k: Kubelet, body: ReadLogsResponse | ExecSyncResponse | PortForwardResponse): void {
  const caller = k.state.callers.delete(String(body.requestId));
  if (caller === undefined) return;
  if (body.error !== undefined) reply(k, caller, 500, body.error);
  else if (body.type === 'portForwardResponse') reply(k, caller, 200, { page: body.page });
  else if (body.type === 'readLogsResponse') reply(k, caller, 200, body.text);
  else {
    const { stdout, stderr, exitCode, forDisplay } = body;
    reply(k, caller, 200, { stdout, stderr, exitCode, ...(forDisplay && { forDisplay }) });
  }
}

function reply(k: Kubelet, { from, requestId }: Caller, status: number, body: unknown): void {
  const answer: KubeletResponse = { type: 'kubeletResponse', reply: true, requestId, status, body };
  k.out.push(send(from, answer));
}
