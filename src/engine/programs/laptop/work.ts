import type { TerminalSize } from '../../../model/cluster.ts';
import { addWork } from '../../../model/work.ts';
import type { StreamData } from '../../api/client/kubelet-api.ts';
import type { Answer, ApiResponse, WatchEvents } from '../../api/client/messages.ts';
import { type Address, type Body, cancel, type Message } from '../../kernel/types.ts';
import type { MachineResponse } from '../../os/node/machine-requests.ts';
import { interruptShell } from '../../os/shell/interactive.ts';
import { noteAnswer, noteEndOfStream } from './access.ts';
import { foregroundOf, type Outside, waitingAt } from './foreground.ts';
import { stop } from './jobs.ts';
import { inherit, logIn } from './logins.ts';
import { respond } from './ports.ts';
import type { ProcessEvent } from './program.ts';
import { show } from './screen.ts';
import { runShellOf } from './shells.ts';
import type { Terminal } from './state.ts';
import { type LaptopStep, PROCESS_TIMER, SHELL_TIMER } from './step.ts';
import { goOnWith, makeCall, notify, type ProcessTag } from './system-calls.ts';

const USUAL_SIZE: TerminalSize = { columns: 120, rows: 30 };

/** Ctrl-C and Ctrl-D, as a terminal sends them. */
const INTERRUPT = '\x03';

/** Takes what somebody types at a terminal, which is opened by that. A line counts when its end is typed. */
export function type(step: LaptopStep, id: string, text: string, size?: TerminalSize, inherits?: string): void {
  const { laptop } = step;
  if (!laptop.terminals.has(id) || laptop.terminals.get(id)?.isClosed) openTerminal(step, id);
  if (inherits !== undefined) inherit(laptop, id, inherits);
  const parts = text.replaceAll('\r\n', '\n').replaceAll('\r', '\n').split(INTERRUPT);
  parts.forEach((part, i) => {
    if (i > 0) interrupt(step, id);
    const terminal = laptop.terminals.get(id) as Terminal;
    laptop.terminals.set(id, { ...terminal, typed: terminal.typed + part, size: isSize(size) ? size : terminal.size });
    listen(step, id);
    work(step);
  });
}

const isSize = (size?: TerminalSize): size is TerminalSize =>
  [size?.columns ?? 0, size?.rows ?? 0].every((count) => Number.isInteger(count) && count > 0 && count <= 1000);

/** The program that waits for an editor or a download goes on with what came of it. */
export function bring(step: LaptopStep, terminal: string, what: Outside, reply: unknown): void {
  const process = waitingAt(step.laptop, terminal, what)?.id;
  if (process !== undefined) step.tasks.push({ process, reply });
  work(step);
}

function openTerminal(step: LaptopStep, id: string): void {
  const { laptop } = step;
  const before = laptop.terminals.get(id);
  const fresh = { length: 0, firstPiece: 0, lastPiece: 0, history: [], size: USUAL_SIZE };
  const { isClosed: _, ...kept } = { ...fresh, ...before, typed: '', unfinished: '' };
  laptop.terminals.set(id, { ...kept, waitsFor: 'nothing' });
  logIn(step, id);
  work(step);
}

/** Whoever waits for a line gets it. */
function listen(step: LaptopStep, id: string): void {
  const { laptop } = step;
  const process = foregroundOf(laptop, id);
  if (process !== undefined) goOnWith(step, process);
  else if (laptop.shells.get(id)?.state.pending?.wait.for === 'line') step.tasks.push({ shell: id });
}

function interrupt(step: LaptopStep, id: string): void {
  const { laptop } = step;
  const shell = laptop.shells.get(id);
  if (shell === undefined) return;
  const process = foregroundOf(laptop, id);
  const waiting = laptop.processes.get(process ?? '');
  show(laptop, id, '^C\n');
  if (process !== undefined && waiting?.ask?.ask === 'next' && waiting.ask.keys) {
    notify(step, process, { type: 'line', text: INTERRUPT });
    work(step);
    return;
  }
  const { pending, frames } = shell.state;
  const status = frames.some(({ name }) => name === 'watch') ? 0 : pending?.argv[0] === 'kubectl' ? 1 : undefined;
  if (process !== undefined) stop(step, process);
  step.effects.push(cancel(SHELL_TIMER + id));
  const { process: _ended, ...idle } = shell;
  laptop.shells.set(id, { ...idle, state: interruptShell(shell.state, status) });
  const { endMark: _, ...terminal } = laptop.terminals.get(id) as Terminal;
  laptop.terminals.set(id, { ...terminal, typed: '', unfinished: '', waitsFor: 'nothing' });
  step.tasks.push({ shell: id });
  work(step);
}

/** An answer to a request of a process. */
export function takeAnswer(step: LaptopStep, { process }: ProcessTag, reply: Answer): void {
  const { items, rows } = Object(reply.body);
  addWork('served', (items ?? rows)?.length ?? 1);
  const asker = step.laptop.processes.get(process);
  if (asker?.ask?.ask === 'request') {
    noteAnswer(step, asker, reply);
    step.tasks.push({ process, reply });
  }
  work(step);
}

/** A message for one of the streams that are open, or a timer; false: it is for somebody else. */
export function hear(step: LaptopStep, { id, body, periodic }: Message): boolean {
  const { laptop } = step;
  // One for the laptop's own network: it is done when it has arrived.
  if (body.type === 'machineRequest') return true;
  if (body.type === 'timer') {
    const { key } = body as unknown as { key: string };
    if (key.startsWith(SHELL_TIMER)) step.tasks.push({ shell: key.slice(SHELL_TIMER.length) });
    else if (key.startsWith(PROCESS_TIMER)) wake(step, key.slice(PROCESS_TIMER.length));
    else return false;
    work(step);
    return true;
  }
  const stream = String((body as Partial<WatchEvents>).watchId ?? body.requestId ?? '');
  const owner = laptop.streams.get(stream)?.process;
  if (owner === undefined) return false;
  const event = eventOf(body, Number(stream), id, periodic);
  if (event.type === 'end' || event.type === 'done') {
    noteEndOfStream(step, stream, body);
    laptop.streams.delete(stream);
  }
  notify(step, owner, event);
  work(step);
  return true;
}

/** The connection to a server is lost, and with it every watch, log and session that went over it. */
export function endStreams(step: LaptopStep, server: Address): void {
  const { laptop, env } = step;
  for (const [id, open] of [...laptop.streams.entries()]) {
    if (open.server !== server) continue;
    const stream = Number(id);
    const answer: Answer = {
      tag: stream,
      status: 0,
      body: '',
      error: 'lost',
      cause: env.messageId,
      periodic: env.periodic,
    };
    laptop.streams.delete(id);
    notify(step, open.process, { type: 'end', stream, answer });
  }
  work(step);
}

function eventOf(body: Body, stream: number, cause: number, periodic: boolean): ProcessEvent {
  switch (body.type) {
    case 'watchEvents':
      return { type: 'events', stream, events: (body as unknown as WatchEvents).events };
    case 'machineResponse':
      return { type: 'done', stream, result: (body as MachineResponse).result };
    case 'streamData':
      return { type: 'data', stream, text: (body as StreamData).text, isError: 'isError' in body };
    case 'apiResponse': {
      const { status, body: content, warnings } = body as ApiResponse;
      return { type: 'end', stream, answer: { tag: stream, status, body: content, warnings, cause, periodic } };
    }
    case 'connectionRefused':
      return { type: 'end', stream, answer: { tag: stream, status: 0, body: '', error: 'refused', cause, periodic } };
    default:
      return { type: 'end', stream };
  }
}

/** Its time has come: to begin, or to wait no longer. */
function wake(step: LaptopStep, id: string): void {
  const process = step.laptop.processes.get(id);
  if (process?.isHeld) {
    step.laptop.processes.set(id, { ...process, isHeld: false });
    makeCall(step, id);
  } else if (process?.ask.ask === 'dial') respond(step, id, { failure: 'silence' });
  else goOnWith(step, id);
}

/** Lets shells and processes go on until all of them wait. */
function work(step: LaptopStep): void {
  for (let task = step.tasks.shift(); task !== undefined; task = step.tasks.shift()) {
    const shell = 'shell' in task ? task.shell : step.laptop.processes.get(task.process)?.shell;
    if (shell !== undefined)
      runShellOf(step, shell, 'shell' in task ? task.answer : { for: 'call', reply: task.reply });
  }
}
