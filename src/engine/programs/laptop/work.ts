import type { TerminalSize } from '../../../model/cluster.ts';
import type { StreamData } from '../../api/client/kubelet-api.ts';
import type { Answer, ApiResponse, WatchEvents } from '../../api/client/messages.ts';
import { type Body, cancel, type Message } from '../../kernel/types.ts';
import { interruptShell } from '../shell/interactive.ts';
import { goOnWith, makeCall, notify, type ProcessTag } from './asks.ts';
import { type Desk, PROCESS_TIMER, SHELL_TIMER } from './desk.ts';
import type { ErrandDone } from './errands.ts';
import { foregroundOf, type Outside, waitingAt } from './foreground.ts';
import { stop } from './jobs.ts';
import { logIn } from './logins.ts';
import type { Happening } from './program.ts';
import { show } from './screen.ts';
import { runShellOf } from './shells.ts';
import type { Terminal } from './state.ts';

const USUAL_SIZE: TerminalSize = { columns: 120, rows: 30 };

/** Ctrl-C and Ctrl-D, as a terminal sends them. */
const INTERRUPT = '\x03';

/** Takes what somebody types at a terminal, which is opened by that. A line counts when its end is typed. */
export function type(desk: Desk, id: string, text: string, size?: TerminalSize): void {
  const { laptop } = desk;
  if (!laptop.terminals.has(id) || laptop.terminals.get(id)?.isClosed) openTerminal(desk, id);
  const parts = text.replaceAll('\r\n', '\n').replaceAll('\r', '\n').split(INTERRUPT);
  parts.forEach((part, i) => {
    if (i > 0) interrupt(desk, id);
    const terminal = laptop.terminals.get(id) as Terminal;
    laptop.terminals.set(id, { ...terminal, typed: terminal.typed + part, size: isSize(size) ? size : terminal.size });
    listen(desk, id);
    work(desk);
  });
}

const isSize = (size?: TerminalSize): size is TerminalSize =>
  [size?.columns ?? 0, size?.rows ?? 0].every((count) => Number.isInteger(count) && count > 0 && count <= 1000);

/** The program that waits for an editor or a download goes on with what came of it. */
export function bring(desk: Desk, terminal: string, what: Outside, reply: unknown): void {
  const process = waitingAt(desk.laptop, terminal, what)?.id;
  if (process !== undefined) desk.tasks.push({ process, reply });
  work(desk);
}

function openTerminal(desk: Desk, id: string): void {
  const { laptop } = desk;
  const before = laptop.terminals.get(id);
  const fresh = { length: 0, firstPiece: 0, lastPiece: 0, history: [], size: USUAL_SIZE };
  const { isClosed: _, ...kept } = { ...fresh, ...before, typed: '', unfinished: '' };
  laptop.terminals.set(id, { ...kept, waitsFor: 'nothing' });
  logIn(desk, id);
  work(desk);
}

/** Whoever waits for a line gets it. */
function listen(desk: Desk, id: string): void {
  const { laptop } = desk;
  const process = foregroundOf(laptop, id);
  if (process !== undefined) goOnWith(desk, process);
  else if (laptop.shells.get(id)?.state.pending?.wait.for === 'line') desk.tasks.push({ shell: id });
}

function interrupt(desk: Desk, id: string): void {
  const { laptop } = desk;
  const shell = laptop.shells.get(id);
  if (shell === undefined) return;
  const process = foregroundOf(laptop, id);
  const waiting = laptop.processes.get(process ?? '');
  show(laptop, id, '^C\n');
  if (process !== undefined && waiting?.ask?.ask === 'next' && waiting.ask.keys) {
    notify(desk, process, { type: 'line', text: INTERRUPT });
    work(desk);
    return;
  }
  const { pending, frames } = shell.state;
  const status = frames.some(({ name }) => name === 'watch') ? 0 : pending?.argv[0] === 'kubectl' ? 1 : undefined;
  if (process !== undefined) stop(desk, process);
  desk.effects.push(cancel(SHELL_TIMER + id));
  const { process: _ended, ...idle } = shell;
  laptop.shells.set(id, { ...idle, state: interruptShell(shell.state, status) });
  const { endMark: _, ...terminal } = laptop.terminals.get(id) as Terminal;
  laptop.terminals.set(id, { ...terminal, typed: '', unfinished: '', waitsFor: 'nothing' });
  desk.tasks.push({ shell: id });
  work(desk);
}

/** An answer to a request of a process. */
export function takeAnswer(desk: Desk, { process }: ProcessTag, reply: Answer): void {
  if (desk.laptop.processes.get(process)?.ask?.ask === 'request') desk.tasks.push({ process, reply });
  work(desk);
}

/** A message for one of the streams that are open, or a timer; false: it is for somebody else. */
export function hear(desk: Desk, { id, body, periodic }: Message): boolean {
  const { laptop } = desk;
  // One for the laptop's own network: it is done when it has arrived.
  if (body.type === 'errand') return true;
  if (body.type === 'timer') {
    const { key } = body as unknown as { key: string };
    if (key.startsWith(SHELL_TIMER)) desk.tasks.push({ shell: key.slice(SHELL_TIMER.length) });
    else if (key.startsWith(PROCESS_TIMER)) wake(desk, key.slice(PROCESS_TIMER.length));
    else return false;
    work(desk);
    return true;
  }
  const stream = String((body as Partial<WatchEvents>).watchId ?? body.requestId ?? '');
  const owner = laptop.streams.get(stream)?.process;
  if (owner === undefined) return false;
  const happening = happeningOf(body, Number(stream), id, periodic);
  if (happening.type === 'end' || happening.type === 'done') laptop.streams.delete(stream);
  notify(desk, owner, happening);
  work(desk);
  return true;
}

function happeningOf(body: Body, stream: number, cause: number, periodic: boolean): Happening {
  switch (body.type) {
    case 'watchEvents':
      return { type: 'events', stream, events: (body as unknown as WatchEvents).events };
    case 'errandDone':
      return { type: 'done', stream, result: (body as ErrandDone).result };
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
function wake(desk: Desk, id: string): void {
  const process = desk.laptop.processes.get(id);
  if (process?.isHeld) {
    desk.laptop.processes.set(id, { ...process, isHeld: false });
    makeCall(desk, id);
  } else goOnWith(desk, id);
}

/** Lets shells and processes go on until all of them wait. */
function work(desk: Desk): void {
  for (let task = desk.tasks.shift(); task !== undefined; task = desk.tasks.shift()) {
    const shell = 'shell' in task ? task.shell : desk.laptop.processes.get(task.process)?.shell;
    if (shell !== undefined)
      runShellOf(desk, shell, 'shell' in task ? task.answer : { for: 'call', reply: task.reply });
  }
}
