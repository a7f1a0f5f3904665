import { cancel, timer } from '../kernel/types.ts';
import { builtins } from '../shell/builtins.ts';
import { isUnfinished } from '../shell/interactive.ts';
import { runShell } from '../shell/run.ts';
import { isShell } from '../shell/shells.ts';
import type { ShellWait } from '../shell/state.ts';
import type { Answer, Io, ShellWorld } from '../shell/world.ts';
import { type Desk, SHELL_TIMER } from './desk.ts';
import { listDirectory, makeDirectory, readFile, removePath, writeFile } from './files.ts';
import { show, waitFor } from './screen.ts';
import type { Shell, Terminal } from './state.ts';
import { nextLine } from './typing.ts';

const PROMPT = '$ ';
const MORE_PROMPT = '> ';
/** What a pipe or a `$(...)` takes. */
const CAPTURE_MAX = 16_000_000;

/** Lets a shell go on until it waits again. */
export function runShellOf(desk: Desk, id: string, answer?: Answer, speaker?: string): void {
  const { laptop, tasks, effects, env } = desk;
  const shell = laptop.shells.get(id);
  if (shell === undefined) return;
  const { state, wait, lines } = runShell(shell.state, worldOf(desk, id, speaker), answer);
  const text = lines.map((line) => `${line}\n`).join('') + state.partial;
  const said = shell.owner === undefined ? '' : shell.said + text;
  // What it started may have changed its jobs.
  const { jobs } = laptop.shells.get(id) as Shell;
  laptop.shells.set(id, { ...shell, jobs, said, state: { ...state, partial: '' } });
  if (shell.owner === undefined) show(laptop, shell.terminal, text);
  switch (wait.for) {
    case 'program':
      // One that has only been started has not run yet.
      if (laptop.processes.get(wait.id)?.ask === undefined) tasks.push({ process: wait.id });
      break;
    case 'line':
      readCommand(desk, id);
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

/** The next complete command that was typed, or a prompt for it. */
export function readCommand({ laptop, tasks }: Desk, id: string): void {
  for (;;) {
    const terminal = laptop.terminals.get(id);
    if (terminal === undefined) {
      // Nobody types for a shell that a program has started.
      tasks.push({ shell: id, answer: { for: 'line' } });
      return;
    }
    const { unfinished, waitsFor } = terminal;
    const prompt = unfinished === '' ? 'command' : 'more';
    if (waitsFor !== prompt) {
      show(laptop, id, unfinished === '' ? PROMPT : MORE_PROMPT);
      waitFor(laptop, id, prompt);
    }
    const line = nextLine(laptop, id);
    if (line === undefined) return;
    if (line.text === undefined && unfinished === '') {
      tasks.push({ shell: id, answer: { for: 'line' } });
      return;
    }
    const text = unfinished + (line.text ?? '');
    const isWhole = !isUnfinished(text);
    const now = laptop.terminals.get(id) as Terminal;
    laptop.terminals.set(id, { ...now, unfinished: isWhole ? '' : `${text}\n`, waitsFor: 'nothing' });
    if (!isWhole) continue;
    tasks.push({ shell: id, answer: { for: 'line', text } });
    return;
  }
}

/** A shell is over: whoever it ran for is told, or its terminal is closed. */
function end({ laptop, tasks, effects }: Desk, id: string, code: number): void {
  const shell = laptop.shells.delete(id) as Shell;
  effects.push(cancel(SHELL_TIMER + id));
  if (shell.owner !== undefined) {
    tasks.push({ process: shell.owner, reply: { out: shell.said, code } });
    return;
  }
  show(laptop, id, 'exit\n');
  laptop.terminals.set(id, { ...(laptop.terminals.get(id) as Terminal), isClosed: true, waitsFor: 'nothing' });
}

function worldOf(desk: Desk, id: string, speaker: string | undefined): ShellWorld {
  const { laptop, env } = desk;
  const { files } = laptop;
  return {
    now: env.now,
    wallNow: env.wallNow,
    random: () => env.random(),
    hostname: 'laptop',
    captureMax: CAPTURE_MAX,
    readFile: (path) => readFile(files, path),
    writeFile: (path, text, append) => writeFile(files, path, text, append),
    remove: (path) => removePath(files, path),
    list: (path) => listDirectory(files, path),
    makeDirectory: (path) => makeDirectory(files, path),
    start: (argv, io) => (io.answer?.for === 'program' ? hear(io, speaker) : start(desk, id, argv, io)),
    leave: (wait, io) => leave(desk, id, wait, io),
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

function start({ laptop, programs, env }: Desk, shell: string, argv: readonly string[], io: Io) {
  const [path = ''] = argv;
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (!Object.hasOwn(programs, name)) {
    if (Object.hasOwn(builtins, name) || isShell(path)) return undefined;
    io.err(`bash: ${path}: command not found`);
    return 127;
  }
  const id = String(laptop.nextProcess++);
  const variables = Object.fromEntries(io.env().map((entry) => entry.split(/=(.*)/s, 2)));
  laptop.processes.set(id, {
    argv: [name, ...argv.slice(1)],
    env: variables as Record<string, string>,
    cwd: io.cwd,
    ...(io.isPiped && { input: io.input() }),
    isSeen: !io.isCaptured && laptop.shells.get(shell)?.owner === undefined,
    shell,
    startedAt: env.wallNow,
    told: 0,
    inbox: [],
  });
  return { for: 'program', id } as const;
}

/** `&`: the process goes on, and the shell does not wait for it. */
function leave({ laptop, tasks }: Desk, id: string, wait: ShellWait, io: Io): void {
  if (wait.for !== 'program') return;
  const shell = laptop.shells.get(id) as Shell;
  const job = 1 + Math.max(0, ...Object.keys(shell.jobs).map(Number));
  laptop.shells.set(id, { ...shell, jobs: { ...shell.jobs, [job]: wait.id } });
  io.err(`[${job}] ${PROCESS_BASE + Number(wait.id)}`);
  tasks.push({ process: wait.id });
}

/** Process ids look like those of a computer that has been on for a while. */
const PROCESS_BASE = 16_000;
