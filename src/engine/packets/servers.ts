import { onceForEach, onceForText } from '../../model/once-for-each.ts';
import { healthOfProxy } from '../components/kube-proxy/health-ports.ts';
import type { KubeProxyState } from '../components/kube-proxy/state.ts';
import { proxyConfigOf } from '../components/runtime/add-ons.ts';
import type { HttpAnswer } from '../components/runtime/http-answers.ts';
import { NODE } from '../components/runtime/image-programs.ts';
import { appendLog, lastLineOf } from '../components/runtime/logs.ts';
import { containersAt, requestOf } from '../components/runtime/network.ts';
import { listenerOf, serving } from '../components/runtime/processes.ts';
import { receive } from '../components/runtime/receive.ts';
import { versionOf } from '../components/runtime/shortcuts/steady-probes.ts';
import type { Container, ContainerdState, Sandbox } from '../components/runtime/state.ts';
import { WATCH_KEY } from '../components/runtime/work/state.ts';
import { startsWatching, WATCH_MS } from '../components/runtime/work/watch.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { nearestTick } from '../kernel/time.ts';
import type { MessageOf, Process } from '../kernel/types.ts';
import type { Connect } from '../os/network/messages.ts';
import { WORLD_ADDRESS } from '../os/network/outside-names.ts';
import { API_SERVER_AT } from '../os/shell/api-http.ts';
import { type HttpQuestion, type HttpReply, RAW, STAND_IN, type Transport } from '../os/shell/network.ts';
import { networkOf } from './machine-network.ts';
import { fullState } from './shared-rules.ts';
import { resumeProbesOn } from './steady-probes.ts';

/** An HTTP request as a process gets it. */
export interface Asked {
  readonly host: string;
  readonly path: string;
  readonly port: number;
  /** Where it comes from, as the process sees it. */
  readonly client: string;
  /** Of a program's request; those of users have none, and stand in no access log. */
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly hops?: number | undefined;
  readonly isCall?: true;
  readonly calledMs?: number;
}

/** The process on that machine that listens on the address: a container or kube-proxy, each with its start; undefined when none does. */
export function serverAt(
  kernel: Kernel,
  machine: string,
  address: string,
  port: number,
  transport?: Transport,
  isLoopback = address === '127.0.0.1',
): string | undefined {
  if (address === WORLD_ADDRESS) return WEB_PORTS.has(port) && !transport ? WORLD : undefined;
  const network = networkOf(kernel, machine);
  const { runtime } = network;
  const own = network.isLocal(address) ? network.address : address;
  const container = runtime && listenerOf(containersAt(runtime, own) ?? [], port, kernel.now, isLoopback, transport);
  if (container !== undefined) return nameOfServer(container, port);
  if (transport) return undefined;
  const apiServer = own === network.address && port === API_PORT && kernel.processes.get(`apiserver@${machine}`);
  if (apiServer) return `${API_SERVER} ${apiServer.startedAt} ${port}`;
  const proxy = own === network.address ? kernel.processes.get(`kube-proxy@${machine}`) : undefined;
  if (
    proxy === undefined ||
    healthOfProxy(fullState(kernel, proxy) as KubeProxyState, port, kernel.now, isLoopback) === undefined
  )
    return undefined;
  return `${PROXY} ${proxy.startedAt} ${port}`;
}

const namesOf = onceForEach((_: Container) => new Map<number, string>());

/** Each request looks its container up by this name several times, so it is made once. */
function nameOfServer(container: Container, port: number): string {
  const names = namesOf(container);
  if (!names.has(port)) names.set(port, `${container.id} ${container.startedAt} ${port}`);
  return names.get(port) as string;
}

const partsOf = onceForText((server) => {
  const [id = '', startedAt] = server.split(' ');
  return { id, startedAt: Number(startedAt) };
});

const idOf = (server: string): string => partsOf(server).id;

const PROXY = 'kube-proxy';
/** Of a managed control plane, which runs in no container. */
const API_SERVER = 'apiserver';
const API_PORT = 6443;
/** One server stands for all of the internet. What it says does no harm in a script or a configuration. */
const WORLD = 'world';
export const OF_WORLD: HttpAnswer = {
  status: 200,
  body: '# A stand-in: this simulated cluster does not reach the internet.\n',
  headers: STAND_IN,
};

const UNKNOWN_SPEECH: HttpAnswer = { ...OF_WORLD, body: '' };

/** Whether that very process still runs. */
export function isServing(kernel: Kernel, machine: string, server: string): boolean {
  const { id, startedAt } = partsOf(server);
  if (id === PROXY || id === API_SERVER) return kernel.processes.get(`${id}@${machine}`)?.startedAt === startedAt;
  const container = networkOf(kernel, machine).runtime?.containers.get(id);
  return container?.state === 'RUNNING' && container.startedAt === startedAt;
}

/** Marks a failure at an address whose container the kernel has killed for lack of memory, and that does not serve again yet. */
export function withOomKill<Lost extends { machine: string; address: string }>(kernel: Kernel, failure: Lost): Lost {
  const { runtime } = networkOf(kernel, failure.machine);
  const [sandbox] = runtime?.sandboxes.by('ip', failure.address) ?? [];
  const ended = sandbox && runtime?.containers.by('sandbox', sandbox.id).findLast(({ state }) => state === 'EXITED');
  if (ended?.reason !== 'OOMKilled') return failure;
  const isBack = ({ config, state, upSince, program }: Container): boolean =>
    config.name === ended.config.name && state === 'RUNNING' && kernel.now > upSince + program.startMs;
  return runtime?.containers.by('sandbox', ended.podSandboxId).some(isBack)
    ? failure
    : { ...failure, isOutOfMemory: true };
}

const WEB_PORTS = new Set([80, 443]);

/** Whether that process decides whom it calls: a Node.js app, or on this port the proxy of an Ingress or a Gateway. */
export function makesOwnCalls(kernel: Kernel, machine: string, server: string, port: number): boolean {
  const { runtime } = networkOf(kernel, machine);
  const container = runtime?.containers.get(idOf(server));
  if (runtime === undefined || container === undefined) return false;
  if (container.apps && serving(container, port, kernel.now, true)?.program.answeredBy === NODE) return true;
  return proxyConfigOf(runtime, container, port) !== undefined;
}

/** The hash of that process's container, and whether it is known to have no TLS on the port. */
export function serverOf(
  kernel: Kernel,
  machine: string,
  server: string,
  port: number,
): { readonly hash?: string; readonly isPlain: boolean } {
  const container = networkOf(kernel, machine).runtime?.containers.get(idOf(server));
  const program = container && serving(container, port, kernel.now)?.program;
  const isKnown = program !== undefined && !program.isUnknown && !program.isProxy;
  return { hash: container?.config.hash, isPlain: isKnown && !program.tls.includes(port) };
}

/** What it says to an HTTP request; undefined when it has ended. */
export function answerOf(
  kernel: Kernel,
  machine: string,
  server: string,
  request: Asked,
  upstream?: HttpReply,
): HttpAnswer | undefined {
  const isRaw = request.method === RAW;
  if (server === WORLD) return isRaw ? UNKNOWN_SPEECH : OF_WORLD;
  if (!isServing(kernel, machine, server)) return undefined;
  const id = idOf(server);
  if (id === PROXY)
    return isRaw
      ? UNKNOWN_SPEECH
      : healthOfProxy(
          fullState(kernel, kernel.processes.get(`kube-proxy@${machine}`) as Process) as KubeProxyState,
          request.port,
          kernel.now,
          true,
        );
  const runtime = networkOf(kernel, machine).runtime as ContainerdState;
  const row = id === API_SERVER ? undefined : runtime.containers.get(id);
  if (row === undefined || row.program.component === 'kube-apiserver')
    return isRaw ? UNKNOWN_SPEECH : { status: 200, body: '', headers: { [API_SERVER_AT]: machine } };
  const version = versionOf(runtime) + runtime.probeLines.changes;
  const answer = receive(runtime, row, request, kernel.now, upstream);
  // Any request is load, except one that comes from the pod itself and leaves no trace, as that of an exec probe.
  const { client } = request;
  const source = client.slice(0, client.indexOf(':'));
  const isOwn = source === '127.0.0.1' || source === runtime.sandboxes.get(row.podSandboxId)?.ip;
  if (!isOwn || versionOf(runtime) + runtime.probeLines.changes !== version)
    resumeProbesOn(kernel, machine, row.podUid);
  afterWork(kernel, machine);
  if (answer.resumesAfterMs !== undefined) setTimer(kernel, machine, `run/${id}`, answer.resumesAfterMs, false);
  if (answer.wakesApps) setTimer(kernel, machine, `app/${id}`, 0, true);
  return answer;
}

/** Writes a line into the log of a server's container, unless that ends with it already. */
export function logComplaint(kernel: Kernel, machine: string, server: string, line: string): void {
  const { runtime } = networkOf(kernel, machine);
  const id = idOf(server);
  if (runtime?.containers.has(id) && lastLineOf(runtime, id) !== line) appendLog(runtime, id, kernel.now, [line]);
}

/** A container has taken work without a message to its runtime, which may have to follow the consequences. */
export function afterWork(kernel: Kernel, machine: string): void {
  const runtime = networkOf(kernel, machine).runtime as ContainerdState;
  if (runtime.recentLoad?.isCrowded && runtime.recentLoad.sharedAt === kernel.now) resumeProbesOn(kernel, machine);
  if (startsWatching(runtime)) setTimer(kernel, machine, WATCH_KEY, WATCH_MS, true);
}

function setTimer(kernel: Kernel, machine: string, key: string, afterMs: number, periodic: boolean): void {
  const containerd = `containerd@${machine}`;
  kernel.agenda.cancel(containerd, key);
  const dueAt = nearestTick(kernel.now + afterMs);
  kernel.agenda.set(
    kernel.post(containerd, containerd, { type: 'timer', key }, dueAt, 0, periodic) as MessageOf<'timer'>,
  );
}

/** The request that a server sends from its own pod before it answers. */
export function connectFor(kernel: Kernel, machine: string, server: string, question: HttpQuestion): Connect {
  const runtime = networkOf(kernel, machine).runtime as ContainerdState;
  const { podSandboxId } = runtime.containers.get(idOf(server)) as Container;
  return requestOf(runtime, runtime.sandboxes.get(podSandboxId) as Sandbox, question, 0);
}
