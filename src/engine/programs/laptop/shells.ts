import { timer } from '../../kernel/types.ts';
import { builtins } from '../shell/builtins.ts';
import { ROOT } from '../shell/file-system.ts';
import { INTERACT, isUnfinished } from '../shell/interactive.ts';
import { runShell } from '../shell/run.ts';
import { isShell } from '../shell/shells.ts';
import { deadlineOf } from '../shell/slice.ts';
import { quoted, type ShellWait } from '../shell/state.ts';
import type { Answer, Io, Outcome, ShellWorld } from '../shell/world.ts';
import { BREATH_MS, type Desk, PROCESS_TIMER, SHELL_TIMER } from './desk.ts';
import { filesAt, USER } from './files.ts';
import { addJob, endJob, JOB_COMMANDS, reportJobs, stop, stopShell } from './jobs.ts';
import { promptOf } from './logins.ts';
import { show, waitFor } from './screen.ts';
import type { Shell, Terminal } from './state.ts';
import { nextLine } from './typing.ts';

const HISTORY_KEPT = 200;
const MORE_PROMPT = '> ';
/** What a pipe or a `$(...)` takes. */
const CAPTURE_MAX = 16_000_000;

/** Lets a shell go on until it waits again. */
export function runShellOf(desk: Desk, id: string, answer?: Answer, speaker?: string): void {
  const { laptop, tasks, effects, env } = desk;
  const shell = laptop.shells.get(id);
  if (shell === undefined) return;
  const { state, wait, lines } = runShell(
    answer?.for === 'line' ? sized(desk, shell) : shell.state,
    worldOf(desk, id, speaker),
    answer,
  );
  const text = lines.map((line) => `${line}\n`).join('') + state.partial;
  const said = shell.owner === undefined ? '' : shell.said + text;
  // What it started may have changed its jobs.
  const { jobs } = laptop.shells.get(id) as Shell;
  laptop.shells.set(id, { ...shell, jobs, said, state: { ...state, partial: '' } });
  if (shell.owner === undefined) showFrom(desk, shell, text);
  const awaited = shell.state.pending?.wait;
  if (awaited?.for === 'program' && deadlineOf(shell.state) <= env.now) stop(desk, awaited.id);
  switch (wait.for) {
    case 'program':
      if (deadlineOf(state) < Infinity) effects.push(timer(SHELL_TIMER + id, Math.max(0, deadlineOf(state) - env.now)));
      // One that has only been started has not run yet.
      if (laptop.processes.get(wait.id)?.ask === undefined) launch(desk, wait.id);
      break;
    case 'line':
      if (state.pending?.argv[0] === INTERACT) readCommand(desk, id);
      else readLine(desk, id);
      break;
    case 'time':
      effects.push(timer(SHELL_TIMER + id, Math.max(0, wait.until - env.now)));
      break;
    case 'exit':
      end(desk, id, wait.code);
      break;
    case 'lookup':
      tasks.push({ shell: id, answer: { for: 'lookup', addresses: [] } });
      break;
    case 'http':
      tasks.push({ shell: id, answer: { for: 'http', body: 'Could not resolve host' } });
      break;
    case 'signal':
      break;
  }
}

/** What a job says while its shell asks for a command takes the prompt's line, and the prompt comes again below. */
function showFrom({ laptop }: Desk, { terminal, parent }: Shell, text: string): void {
  const isPrompted = parent !== undefined && text !== '' && laptop.terminals.get(terminal)?.waitsFor === 'command';
  show(laptop, terminal, isPrompted ? `\r\x1b[K${text}${promptOf(laptop.shells.get(terminal) as Shell)}` : text);
}

/** A line for `read`, once it is typed. */
function readLine(desk: Desk, id: string): void {
  const line = desk.laptop.terminals.has(id) ? nextLine(desk.laptop, id) : {};
  if (line !== undefined) desk.tasks.push({ shell: id, answer: { for: 'line', ...line } });
}

/** Before each command bash looks how large its window is. */
function sized({ laptop }: Desk, { state, terminal }: Shell): Shell['state'] {
  const { columns, rows } = (laptop.terminals.get(terminal) as Terminal).size;
  return { ...state, vars: { ...state.vars, COLUMNS: String(columns), LINES: String(rows) } };
}

/** Lets a process that has just been started run, now or after a breath. */
function launch(desk: Desk, process: string): void {
  if (desk.allowance-- > 0) desk.tasks.push({ process });
  else desk.effects.push(timer(PROCESS_TIMER + process, BREATH_MS));
}

/** The next complete command that was typed, or a prompt for it. */
function readCommand(desk: Desk, id: string): void {
  const { laptop, tasks } = desk;
  for (;;) {
    const terminal = laptop.terminals.get(id);
    if (terminal === undefined) {
      // Nobody types for a shell that a program has started.
      tasks.push({ shell: id, answer: { for: 'line' } });
      return;
    }
    const { unfinished, waitsFor, typed, endMark } = terminal;
    if (typed.includes('\n') && endMark === undefined && desk.allowance-- <= 0) {
      desk.effects.push(timer(SHELL_TIMER + id, BREATH_MS));
      return;
    }
    const prompt = unfinished === '' ? 'command' : 'more';
    if (waitsFor !== prompt) {
      show(laptop, id, unfinished === '' ? promptOf(laptop.shells.get(id) as Shell) : MORE_PROMPT);
      waitFor(laptop, id, prompt);
    }
    const line = nextLine(laptop, id);
    if (line === undefined) return;
    if (line.text === undefined && unfinished === '') {
      tasks.push({ shell: id, answer: { for: 'line' } });
      return;
    }
    const text = addLine(desk, id, line.text);
    if (text === undefined) continue;
    show(laptop, id, reportJobs(laptop, id, 'ended'));
    tasks.push({ shell: id, answer: { for: 'line', text } });
    return;
  }
}

/** Adds a line to the command that is being typed, and gives the command when it is whole or nothing more will come. */
function addLine({ laptop }: Desk, id: string, line: string | undefined): string | undefined {
  const { endMark: open, ...terminal } = laptop.terminals.get(id) as Terminal;
  const text = terminal.unfinished + (line ?? '');
  const isInside = open !== undefined && line?.trim() !== open;
  if (line !== undefined && (isInside || isUnfinished(text))) {
    const endMark = isInside ? open : /^[^'"#<]*<<-?\s*['"]?([A-Za-z_]+)(?![^\s'"])/.exec(line)?.[1];
    laptop.terminals.set(id, {
      ...terminal,
      unfinished: `${text}\n`,
      waitsFor: 'nothing',
      ...(endMark && { endMark }),
    });
    return undefined;
  }
  const history = text.trim() === '' ? terminal.history : [...terminal.history, text].slice(-HISTORY_KEPT);
  laptop.terminals.set(id, { ...terminal, history, unfinished: '', waitsFor: 'nothing' });
  return text;
}

/** A shell is over, and its jobs with it: whoever it ran for is told, or its terminal is closed. */
function end(desk: Desk, id: string, code: number): void {
  const { laptop, tasks } = desk;
  const shell = laptop.shells.get(id) as Shell;
  stopShell(desk, id);
  if (shell.parent !== undefined) {
    endJob(laptop, shell.parent, id, code === 0 ? 'Done' : `Exit ${code}`);
    if (laptop.shells.get(shell.parent)?.state.pending?.argv[0] === 'wait') tasks.push({ shell: shell.parent });
    return;
  }
  if (shell.owner !== undefined) {
    tasks.push({ process: shell.owner, reply: { out: shell.said, code } });
    return;
  }
  show(laptop, id, 'exit\n');
  const login = shell.outer?.state.pending?.wait;
  if (shell.outer !== undefined && login?.for === 'program') {
    laptop.shells.set(id, shell.outer);
    waitFor(laptop, id, 'nothing');
    tasks.push({ process: login.id, reply: code });
    return;
  }
  laptop.terminals.set(id, { ...(laptop.terminals.get(id) as Terminal), isClosed: true, waitsFor: 'nothing' });
}

function worldOf(desk: Desk, id: string, speaker: string | undefined): ShellWorld {
  const { laptop, env } = desk;
  const { host } = laptop.shells.get(id) as Shell;
  return {
    now: env.now,
    wallNow: env.wallNow,
    random: () => env.random(),
    hostname: host ?? 'laptop',
    captureMax: CAPTURE_MAX,
    slicesPerPause: 8,
    has: (name) => isInstalled(desk, host, name) || Object.hasOwn(builtins, name) || isShell(name),
    ...filesAt(laptop, env, host),
    user: host === undefined ? USER : ROOT,
    start: (argv, io) => (io.answer?.for === 'program' ? hear(io, speaker) : start(desk, id, argv, io)),
    detach: (job) => addJob(desk, id, job),
    hasOpenInput: laptop.terminals.has(id),
  };
}

/** Passes on what a program says; its exit code, or that it goes on. */
function hear({ answer, out, err }: Io, process = ''): number | ShellWait {
  if (answer?.for !== 'program') return 0;
  for (const { to, text } of answer.said) {
    if (to === 'out') out(text);
    else err(text.replace(/\n$/, ''));
  }
  return answer.code ?? { for: 'program', id: process };
}

/** Everybody here may do everything: what follows `sudo` just runs. */
function sudo(args: readonly string[]): Outcome {
  const at = args.findIndex((arg) => !/^-|^\w+=/.test(arg));
  return (args[at] ?? 'su') === 'su' ? 0 : { script: quoted(args.slice(at)) };
}

const isInstalled = ({ programs }: Desk, host: string | undefined, name: string): boolean =>
  Object.hasOwn(programs, name) && (host !== undefined || !programs[name]?.isOnNodes);

function start(desk: Desk, shell: string, argv: readonly string[], io: Io): Outcome | undefined {
  const { laptop, env } = desk;
  const { host, terminal, owner } = laptop.shells.get(shell) as Shell;
  const [path = ''] = argv;
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (name === 'sudo') return sudo(argv.slice(1));
  if (Object.hasOwn(JOB_COMMANDS, name)) return JOB_COMMANDS[name]?.(desk, shell, argv.slice(1), io);
  if (!isInstalled(desk, host, name)) return undefined;
  const id = String(laptop.nextProcess++);
  const variables = Object.fromEntries(io.env().map((entry) => entry.split(/=(.*)/s, 2)));
  laptop.processes.set(id, {
    argv: [name, ...argv.slice(1)],
    env: variables as Record<string, string>,
    cwd: io.cwd,
    ...(io.isPiped && { input: io.input() }),
    isSeen: !io.isCaptured && owner === undefined,
    ...(host && { host }),
    size: (laptop.terminals.get(terminal) as Terminal).size,
    shell,
    startedAt: env.wallNow,
    told: 0,
    inbox: [],
  });
  return { for: 'program', id } as const;
}
