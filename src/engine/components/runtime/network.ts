import { cancel, type Effect, type Env, send, timer } from '../../kernel/types.ts';
import type { Question } from '../../programs/shell/state.ts';
import type { Answer } from '../../programs/shell/world.ts';
import type { Connect, ConnectAnswer } from '../network/messages.ts';
import { answerHttp } from './http-answers.ts';
import { listenerOf, neighboursOf, serving } from './processes.ts';
import { isLoopback } from './software/program.ts';
import type { Ask, Container, ContainerdState, Sandbox } from './state.ts';
import { addressOf, hostsFile } from './system-files.ts';

/** Time-outs of the resolver and of web clients. */
const DNS_TIMEOUT_MS = 5_000;
const HTTP_TIMEOUT_MS = 10_000;
/** A program takes so long to start: a loop without a pause is no faster than that. */
const START_MS = 15;
/** The network tells of a time-out itself; a little later a script gives up in any case. */
const SLACK_MS = 100;

/** Starts to answer a script's question: by /etc/hosts, or over the machine's network. */
export function askNetwork(
  state: ContainerdState,
  container: Container,
  question: Question,
  asker: { for: 'script'; containerId: string } | { for: 'exec'; key: string },
  env: Env,
): Effect[] {
  const sandbox = state.sandboxes.get(container.podSandboxId);
  if (!sandbox) return [];
  const requestId = state.nextId++;
  const body = requestOf(state, sandbox, question, requestId);
  const key = asker.for === 'script' ? asker.containerId : asker.key;
  const said = askOwnPod(state, container, question, env);
  state.asks.set(String(requestId), {
    for: asker.for,
    key,
    question,
    ...(said && { said }),
    ...(body.address && { address: body.address }),
  });
  if (said || (body.http === undefined && body.lookUp === undefined)) return [timer(`net/${requestId}`, START_MS)];
  return [
    send(`machine@${env.host}`, body, { delayMs: START_MS }),
    timer(`net/${requestId}`, body.patienceMs + SLACK_MS),
  ];
}

/** What a server answers that listens on the pod's loopback alone: no packet from elsewhere gets there. */
function askOwnPod(state: ContainerdState, container: Container, question: Question, { now }: Env): Ask['said'] {
  const url = question.for === 'http' ? hostAndPort(question.url) : undefined;
  const row = url && isLoopback(url.host) && listenerOf(neighboursOf(state, container), url.port, now, true);
  return row && !serving(row, url.port, now) ? answerHttp(state, row, url, now) : undefined;
}

function requestOf(state: ContainerdState, sandbox: Sandbox, question: Question, requestId: number): Connect {
  const { config } = sandbox;
  const source = addressOf(state, sandbox);
  const url = question.for === 'http' ? hostAndPort(question.url) : undefined;
  const name = question.for === 'lookup' ? question.name : (url?.host ?? '');
  const {
    type = 'A',
    server = config.dns?.servers[0] ?? LOOPBACK,
    isExact,
  } = question.for === 'lookup' ? question : {};
  const { timeoutMs, host = name } = { host: undefined, ...question };
  // A pod's loopback is its own, not the machine's.
  const own = (address: string): string => (address === LOOPBACK && !config.hostNetwork ? source : address);
  const known = type !== 'A' ? undefined : ADDRESS.test(name) ? name : localName(state, sandbox, name);
  const searches = isExact ? [] : (config.dns?.searches ?? []);
  return {
    type: 'connect',
    requestId,
    pod: `Pod/${config.namespace}/${config.name}`,
    source,
    ...(known === undefined
      ? { lookUp: { server: own(server), name, searches, type } }
      : { address: url ? own(known) : known }),
    ...(url && { http: { ...url, host } }),
    patienceMs: timeoutMs || (url ? HTTP_TIMEOUT_MS : DNS_TIMEOUT_MS),
  };
}

const LOOPBACK = '127.0.0.1';
const ADDRESS = /^\d+\.\d+\.\d+\.\d+$/;

/** The address that /etc/hosts gives a name. */
function localName(state: ContainerdState, sandbox: Sandbox, name: string): string | undefined {
  for (const line of hostsFile(state, sandbox).split('\n')) {
    const [address, ...names] = line.split(/\s+/);
    if (names.includes(name) && !line.startsWith('#')) return address;
  }
  return undefined;
}

/** What is to be done when a question is over, and its answer for the script that waits. */
export interface NetworkStep {
  readonly effects: Effect[];
  readonly answered?: { readonly asker: Ask; readonly answer: Answer };
}

type Heard = Omit<ConnectAnswer, 'type' | 'reply' | 'requestId'>;

/** The network has answered a question, or without `heard` its timer has rung. */
export function networkAnswered(state: ContainerdState, requestId: number, heard?: Heard): NetworkStep {
  const ask = state.asks.delete(String(requestId));
  if (ask === undefined) return { effects: [] };
  const answer = answerOf(ask, heard ?? { outcome: 'timeout', address: ask.address, ...ask.said });
  return { effects: [cancel(`net/${requestId}`)], answered: { asker: ask, answer } };
}

/** Failures as the wget of busybox says them. */
function answerOf({ question }: Ask, { outcome, address, status, body = '', headers, lookUp }: Heard): Answer {
  if (question.for === 'lookup') {
    if (address !== undefined) return { for: 'lookup', addresses: [address] };
    if (lookUp === undefined) return { for: 'lookup', addresses: [], isLost: true };
    const { records, name, ttl } = lookUp;
    return { for: 'lookup', addresses: records, ...(name && { name, ttl }) };
  }
  if (status !== undefined) return { for: 'http', status, body, ...(headers && { headers }) };
  const { host } = hostAndPort(question.url);
  if (address === undefined) return { for: 'http', body: `bad address '${host}'` };
  const asked = host === 'localhost' || host === LOOPBACK ? LOOPBACK : address;
  const refused = `can't connect to remote host (${asked}): Connection refused`;
  return { for: 'http', body: outcome === 'refused' ? refused : 'download timed out' };
}

/** Containers that share an address: those of one pod, or of all pods on the host's network. */
export function containersAt(state: ContainerdState, ip: string): Container[] | undefined {
  for (const key of state.sandboxes.keysBy('ip', ip)) return state.containers.by('sandbox', key);
  if (ip !== state.config.internalIP) return undefined;
  return state.containers
    .by('running', 'yes')
    .filter((row) => state.sandboxes.get(row.podSandboxId)?.config.hostNetwork === true);
}

function hostAndPort(url: string): { host: string; port: number; path: string } {
  const match = /^(\w+):\/\/(?:[^/@]*@)?([^/:]+)(?::(\d+))?(\/.*)?$/.exec(url);
  const [, scheme = 'http', host = '', port, path = '/'] = match ?? [];
  return { host, port: port ? Number(port) : scheme === 'https' ? 443 : 80, path };
}
