import { call } from '../../api/client/client.ts';
import { newRequestId, requestOf } from '../../api/client/connection.ts';
import { sendInput } from '../../api/client/kubelet-api.ts';
import { cancel, send, timer } from '../../kernel/types.ts';
import type { MachineRequest } from '../../os/node/machine-requests.ts';
import { Failure } from '../../os/shell/failure.ts';
import { install } from '../../os/shell/file-system.ts';
import { noteCall, notingFiles, opensCommand } from './access.ts';
import { filesAt } from './files.ts';
import { foregroundOf } from './foreground.ts';
import { logIn, runFor } from './logins.ts';
import { hangUp, listenerAt, publishedPorts, respond } from './ports.ts';
import { bypassesNetwork, DOCKERD, type LaptopCall, type ProcessEvent } from './program.ts';
import { namedServer } from './server-choice.ts';
import type { Process } from './state.ts';
import { type LaptopStep, PROCESS_TIMER } from './step.ts';
import { takeLine } from './typing.ts';

/** A person waits for minutes, not for ten seconds. */
const TIMEOUT_MS = 60_000;

/** Tags of the calls that a process waits for. */
export interface ProcessTag {
  readonly process: string;
}

export interface Reply {
  readonly reply: unknown;
}

/** Does what a process asks for. It goes on at once, or when the answer has come. */
export function makeCall(step: LaptopStep, id: string): void {
  const process = step.laptop.processes.get(id) as Process;
  noteCall(step, process);
  let known: Reply | undefined;
  try {
    known = notingFiles(step, process.shell, () => answer(step, id));
  } catch (error) {
    // The files of a node that has lost its power.
    if (!(error instanceof Failure)) throw error;
    known = { reply: undefined };
  }
  if (known) step.tasks.push({ process: id, reply: known.reply });
}

function answer(step: LaptopStep, id: string): Reply | undefined {
  const { laptop, client, env, effects } = step;
  const process = laptop.processes.get(id) as Process;
  const { ask } = process;
  switch (ask.ask) {
    case 'request': {
      const { timeoutMs = TIMEOUT_MS, as: { user, serverName, ...proof } = {} } = ask;
      const server = namedServer(step, process.host, serverName ?? proof.credentials?.host);
      const tag: ProcessTag = { process: id };
      const what = { ...ask.call, ...proof };
      effects.push(...call(client, env, what, tag, { timeoutMs, user, server }));
      return undefined;
    }
    case 'open': {
      const requestId = newRequestId(client, env);
      const { user = client.user, serverName, ...proof } = ask.as ?? {};
      const server = namedServer(step, process.host, serverName ?? proof.credentials?.host) ?? client.server;
      laptop.streams.set(String(requestId), {
        process: id,
        server,
        ...(opensCommand(ask) && { forDisplay: 'session' }),
      });
      const what = { ...ask.call, ...proof };
      const request = requestOf(client, requestId, user, what);
      effects.push(send(server, request));
      return { reply: requestId };
    }
    case 'machine': {
      const requestId = newRequestId(client, env);
      const { host, query } = ask;
      const isDirect =
        host !== undefined &&
        /^(tool|scp)$/.test(query.kind) &&
        laptop.notes.get(bypassesNetwork(host))?.value === true;
      const request: MachineRequest = { type: 'machineRequest', requestId, query, ...(isDirect && { host }) };
      laptop.streams.set(String(requestId), { process: id });
      effects.push(send(host === undefined || isDirect ? env.self : `machine@${host}`, request));
      return { reply: requestId };
    }
    case 'docker': {
      const requestId = newRequestId(client, env);
      // The daemon is there only after this step, in which another command may ask for it too.
      if (!env.localState?.('dockerd') && laptop.notes.get(DOCKERD)?.value !== env.messageId) {
        laptop.notes.set(DOCKERD, { value: env.messageId });
        effects.push({ effect: 'startProcess', component: 'dockerd', config: {}, tag: '' });
      }
      laptop.streams.set(String(requestId), { process: id, server: DOCKERD });
      effects.push(send(DOCKERD, { type: 'dockerRequest', requestId, call: ask.call }));
      return { reply: requestId };
    }
    case 'send': {
      const size = laptop.terminals.get(process.shell)?.size;
      const server = laptop.streams.get(String(ask.stream))?.server ?? client.server;
      effects.push(sendInput(server, ask.stream, { ...ask.data, size }));
      return { reply: undefined };
    }
    case 'close':
      closeStream(step, String(ask.stream));
      return { reply: undefined };
    case 'next': {
      const event = happened(step, id, ask);
      if (event !== undefined) return { reply: event };
      if (ask.until !== undefined)
        effects.push(timer(PROCESS_TIMER + id, Math.max(0, ask.until - env.wallNow), { periodic: true }));
      return undefined;
    }
    default:
      return answerHere(step, id, process, ask);
  }
}

/** What needs no message. */
function answerHere(step: LaptopStep, id: string, process: Process, ask: LaptopCall): Reply | undefined {
  const { laptop, env } = step;
  const { host } = process;
  const isPublished = (port: number): boolean => host === undefined && publishedPorts(laptop).includes(port);
  switch (ask.ask) {
    case 'read':
      return { reply: filesAt(laptop, env, host).readFile(ask.path) };
    case 'write':
      return { reply: ask.path === '/dev/null' || filesAt(laptop, env, host).writeFile(ask.path, ask.text, false) };
    case 'list':
      return { reply: filesAt(laptop, env, host).list(ask.path) };
    case 'install':
      return { reply: install(filesAt(laptop, env, host), ask.files) };
    case 'run':
      runFor(step, id, ask.source, ask.host);
      return undefined;
    case 'login':
      if (foregroundOf(laptop, process.shell) !== id || !laptop.terminals.has(process.shell)) return { reply: 0 };
      logIn(step, process.shell, ask.host);
      return undefined;
    case 'listen':
      if (listenerAt(laptop, host, ask.port) !== undefined || isPublished(ask.port)) return { reply: false };
      laptop.processes.set(id, {
        ...process,
        ports: [...(process.ports ?? []), ask.port],
        ...(ask.forDisplay && { forDisplay: ask.forDisplay }),
      });
      return { reply: true };
    case 'dial': {
      const [listener] = listenerAt(laptop, host, ask.port) ?? [];
      if (listener === undefined) return { reply: isPublished(ask.port) ? { isPublished: true } : undefined };
      if (ask.timeoutMs) step.effects.push(timer(PROCESS_TIMER + id, ask.timeoutMs, { periodic: true }));
      notify(step, listener, { type: 'request', from: id, port: ask.port, request: ask.request });
      return undefined;
    }
    case 'respond':
      return { reply: respond(step, ask.to, ask.reply) };
    case 'recall':
      return { reply: laptop.notes.get(ask.name)?.value };
    case 'remember':
      laptop.notes.set(ask.name, { value: ask.value });
      return { reply: undefined };
    case 'random':
      return { reply: env.random() };
    default:
      // An editor or a download: that comes from outside.
      return undefined;
  }
}

/** Something has happened that a process is to look at. */
export function notify(step: LaptopStep, id: string, event: ProcessEvent): void {
  const process = step.laptop.processes.get(id) as Process;
  step.laptop.processes.set(id, { ...process, inbox: [...process.inbox, event] });
  goOnWith(step, id);
}

/** A process that waits for the next thing to happen gets it, if there is one. */
export function goOnWith(step: LaptopStep, id: string): void {
  const { ask, isHeld } = step.laptop.processes.get(id) ?? {};
  if (ask?.ask !== 'next' || isHeld || step.tasks.some((task) => !('shell' in task) && task.process === id)) return;
  const reply = happened(step, id, ask);
  if (reply !== undefined) step.tasks.push({ process: id, reply });
}

/** The next thing that a process has not looked at yet, if there is one. */
function happened(step: LaptopStep, id: string, ask: LaptopCall & { ask: 'next' }): ProcessEvent | undefined {
  const { laptop, env } = step;
  const process = laptop.processes.get(id);
  if (process === undefined) return undefined;
  const [first, ...inbox] = process.inbox;
  if (first !== undefined) {
    laptop.processes.set(id, { ...process, inbox });
    return first;
  }
  const line = ask.line ? takeLine(laptop, id, ask.isHidden) : undefined;
  if (line !== undefined) return { type: 'line', ...line };
  return ask.until !== undefined && ask.until <= env.wallNow ? { type: 'time' } : undefined;
}

/** Tells the server that nobody listens any more. */
export function closeStream({ laptop, client, effects }: LaptopStep, stream: string): void {
  const closed = laptop.streams.delete(stream);
  if (closed === undefined) return;
  effects.push(send(closed.server ?? client.server, { type: 'stopWatch', watchId: Number(stream) } as never));
}

/** A process is over: nothing that it waited for means anything now. */
export function release(step: LaptopStep, id: string): void {
  const { laptop, effects } = step;
  for (const [stream, { process }] of [...laptop.streams.entries()]) if (process === id) closeStream(step, stream);
  effects.push(cancel(PROCESS_TIMER + id));
  hangUp(step, id);
}
