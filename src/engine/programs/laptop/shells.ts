import { writing } from '../../../model/protocol/access.ts';
import { timer } from '../../kernel/types.ts';
import { reportChanges } from '../../os/node/administration.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { nodeDiskAt } from '../../os/node/node-files.ts';
import { isTool } from '../../os/shell/builtins.ts';
import { usedBytes } from '../../os/shell/disk.ts';
import { ROOT } from '../../os/shell/file-system.ts';
import { INTERACT, isUnfinished } from '../../os/shell/interactive.ts';
import { programFile } from '../../os/shell/program-files.ts';
import { runShell } from '../../os/shell/run.ts';
import { deadlineOf } from '../../os/shell/slice.ts';
import { specials } from '../../os/shell/special-builtins.ts';
import { baseName } from '../../os/shell/tools/io.ts';
import type { Answer, CommandEvent } from '../../os/shell/world.ts';
import { noteSettings, notingFiles } from './access.ts';
import { noteApplied, noteEnd, withNotes } from './ended.ts';
import { filesAt, USER } from './files.ts';
import { addJob, endJob, JOB_COMMANDS, nodeKiller, reportJobs, statusesOf, stop, stopShell } from './jobs.ts';
import { installedKubectl } from './kubectl-version.ts';
import { promptOf } from './logins.ts';
import { adviceFor } from './missing-programs.ts';
import { laptopNetwork } from './network.ts';
import { laptopProcesses } from './processes.ts';
import type { LaptopCall, TerminalWorld } from './program.ts';
import { noteAccess, noteCommands, noteLine } from './ran-lines.ts';
import { show, waitFor } from './screen.ts';
import type { Shell, Terminal } from './state.ts';
import { HOLD_MS, type LaptopStep, PROCESS_TIMER, SHELL_TIMER } from './step.ts';
import { makeCall } from './system-calls.ts';
import { type Line, nextLine } from './typing.ts';

const HISTORY_KEPT = 200;
const MORE_PROMPT = '> ';
/** What a pipe or a `$(...)` takes. */
const CAPTURE_MAX = 16_000_000;

/** Lets a shell go on until it waits again. */
export function runShellOf(step: LaptopStep, id: string, answer?: Answer): void {
  const { laptop, effects, env } = step;
  const shell = laptop.shells.get(id);
  if (shell === undefined) return;
  const events: CommandEvent[] = [];
  const resumed = answer?.for === 'line' ? sized(step, shell) : shell.state;
  const { state, wait, lines } = notingFiles(step, id, () => {
    const result = runShell(resumed, worldOf(step, id, events), answer);
    noteCommands(laptop, shell.terminal, id, env.now, events);
    return result;
  });
  if (id === shell.terminal) noteSettings(step, id, resumed, state);
  if (shell.host !== undefined) effects.push(...reportChanges(nodeDiskAt(env, shell.host)?.files, shell.host));
  const text = lines.map((line) => `${line}\n`).join('') + state.partial;
  const said = shell.owner === undefined ? '' : shell.said + text;
  // What it started may have changed its jobs.
  const { jobs } = laptop.shells.get(id) as Shell;
  const { process: before, ...rest } = shell;
  const was = shell.state.pending;
  const is = state.pending;
  const isSameProgram = is?.progress !== undefined && is.progress.turns[0] === was?.progress?.turns[0];
  if (before !== undefined && !isSameProgram) {
    stop(step, before);
    if (shell.owner === undefined) noteEnd(laptop, shell.terminal, was?.argv ?? [], text);
  }
  const kept = isSameProgram ? before : undefined;
  const process = kept ?? (wait.for === 'call' ? String(laptop.nextProcess++) : undefined);
  laptop.shells.set(id, { ...rest, jobs, said, state: { ...state, partial: '' }, ...(process && { process }) });
  if (shell.owner === undefined) showFrom(step, shell, text);
  switch (wait.for) {
    case 'call':
      if (wait.call.ask === 'logout') {
        end(step, id, 255);
        break;
      }
      if (deadlineOf(state) < Infinity) effects.push(timer(SHELL_TIMER + id, Math.max(0, deadlineOf(state) - env.now)));
      if (is !== was) takeCall(step, id, process as string, wait.call as LaptopCall);
      break;
    case 'line':
      if (state.pending?.argv[0] === INTERACT) readCommand(step, id);
      else if (wait.isQuestion && isCommandNext(step, id)) step.tasks.push({ shell: id, answer: { for: 'line' } });
      else readLine(step, id);
      break;
    case 'time':
      effects.push(timer(SHELL_TIMER + id, Math.max(0, wait.until - env.now)));
      break;
    case 'exit':
      end(step, id, wait.code);
      break;
  }
}

/** What a job says while its shell asks for a command takes the prompt's line, and the prompt comes again below. */
function showFrom({ laptop }: LaptopStep, { terminal, parent }: Shell, text: string): void {
  const isPrompted = parent !== undefined && text !== '' && laptop.terminals.get(terminal)?.waitsFor === 'command';
  show(laptop, terminal, isPrompted ? `\r\x1b[K${text}${promptOf(laptop.shells.get(terminal) as Shell)}` : text);
}

/** A line for `read`, once it is typed. */
function readLine(step: LaptopStep, id: string): void {
  const line = step.laptop.terminals.has(id) ? nextLine(step.laptop, id) : ({} as Line);
  if (line !== undefined) step.tasks.push({ shell: id, answer: { for: 'line', reply: line.text } });
}

/** A reader who goes on with the next command, or a saved run in which the program did not ask, must not lose that command. */
function isCommandNext({ laptop, programs }: LaptopStep, id: string): boolean {
  const [, name] = /^ *(\S+) +\S.*\n/.exec(laptop.terminals.get(id)?.typed ?? '') ?? [];
  if (name === undefined) return false;
  return (
    /^\w+=/.test(name) ||
    isTool(name) ||
    [specials, programs.laptop, programs.node].some((all) => Object.hasOwn(all, name))
  );
}

/** Before each command bash looks how large its window is. */
function sized({ laptop }: LaptopStep, { state, terminal }: Shell): Shell['state'] {
  const { columns, rows } = (laptop.terminals.get(terminal) as Terminal).size;
  return { ...state, vars: { ...state.vars, COLUMNS: String(columns), LINES: String(rows) } };
}

/** The first call of a program waits a moment if many have been begun in this step. */
function takeCall(step: LaptopStep, shell: string, id: string, ask: LaptopCall): void {
  const { processes, shells } = step.laptop;
  const { host } = shells.get(shell) as Shell;
  const isHeld = !processes.has(id) && step.allowance-- <= 0;
  processes.set(id, { shell, inbox: [], ...(host && { host }), ...processes.get(id), ask, isHeld });
  if (isHeld) step.effects.push(timer(PROCESS_TIMER + id, HOLD_MS));
  else makeCall(step, id);
}

/** The next complete command that was typed, or a prompt for it. */
function readCommand(step: LaptopStep, id: string): void {
  const { laptop, tasks } = step;
  for (;;) {
    const terminal = laptop.terminals.get(id);
    if (terminal === undefined) {
      // Nobody types for a shell that a program has started.
      tasks.push({ shell: id, answer: { for: 'line' } });
      return;
    }
    const { unfinished, waitsFor, typed, endMark } = terminal;
    if (typed.includes('\n') && endMark === undefined && step.allowance-- <= 0) {
      step.effects.push(timer(SHELL_TIMER + id, HOLD_MS));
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
    const text = addLine(step, id, line.text);
    if (text === undefined) continue;
    if (text.trim() !== '') noteLine(laptop, id, text, `${text.replaceAll('\n', `\n${MORE_PROMPT}`)}\n`.length);
    show(laptop, id, reportJobs(laptop, id, 'ended'));
    tasks.push({ shell: id, answer: { for: 'line', reply: text } });
    return;
  }
}

/** Adds a line to the command that is being typed, and gives the command when it is whole or nothing more will come. */
function addLine({ laptop }: LaptopStep, id: string, line: string | undefined): string | undefined {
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
function end(step: LaptopStep, id: string, code: number): void {
  const { laptop, tasks } = step;
  const shell = laptop.shells.get(id) as Shell;
  stopShell(step, id);
  if (shell.parent !== undefined) {
    endJob(step, shell.parent, id, code === 0 ? 'Done' : `Exit ${code}`);
    return;
  }
  if (shell.owner !== undefined) {
    tasks.push({ process: shell.owner, reply: { out: shell.said, code } });
    return;
  }
  noteAccess(step, id, writing('shell'));
  show(laptop, id, 'exit\n');
  if (shell.outer?.process !== undefined) {
    laptop.shells.set(id, shell.outer);
    waitFor(laptop, id, 'nothing');
    tasks.push({ process: shell.outer.process, reply: code });
    return;
  }
  laptop.terminals.set(id, { ...(laptop.terminals.get(id) as Terminal), isClosed: true, waitsFor: 'nothing' });
}

function worldOf(step: LaptopStep, id: string, events: CommandEvent[]): TerminalWorld {
  const { laptop, env } = step;
  const { host, terminal, owner } = laptop.shells.get(id) as Shell;
  const programs = step.programs[host === undefined ? 'laptop' : 'node'];
  const files = filesAt(laptop, env, host);
  const has = (path: string): boolean => Object.hasOwn(programs, baseName(path)) || isTool(path);
  const disk = host === undefined ? undefined : nodeDiskAt(env, host)?.files;
  return {
    ...files,
    now: env.now,
    wallNow: env.wallNow,
    host,
    hostname: host ?? 'laptop',
    kubectlVersion: () => installedKubectl(files, env.version),
    isShown: owner === undefined,
    size: (laptop.terminals.get(terminal) as Terminal).size,
    random: () => env.random(),
    captureMax: CAPTURE_MAX,
    slicesPerPause: 8,
    user: host === undefined ? USER : ROOT,
    has,
    hasBridge: () => env.machineConfigs?.().some((one) => (one as MachineConfig).minikubeNetwork === 'bridge') === true,
    usedBytes: () => usedBytes(laptop.files),
    ...(host === undefined && { ...laptopNetwork(laptop, env), ...laptopProcesses(step, id) }),
    adviceFor: (name) => adviceFor(name, host === undefined && Object.hasOwn(step.programs.node, name)),
    programFile: (command, searchPath) =>
      disk &&
      programFile(
        { writtenAt: (path) => disk.get(path), realPath: files.realPath, isInstalled: has },
        command,
        searchPath,
      ),
    noteCommand: (event) => void events.push(event),
    noteApplied: (...outcome) => noteApplied(laptop, env.now, ...outcome),
    noteOpened(address) {
      const number = (laptop.forDisplay?.opened?.number ?? 0) + 1;
      laptop.forDisplay = { ...laptop.forDisplay, opened: { terminal, address, number } };
    },
    find: (words) => {
      const name = baseName(words[0] ?? '');
      const killer = host !== undefined && nodeKiller(step, id, name, words.slice(1));
      if (killer) return killer;
      if (Object.hasOwn(JOB_COMMANDS, name))
        return (argv, io) => JOB_COMMANDS[name]?.(step, id, argv.slice(1), io) ?? 0;
      const program = Object.hasOwn(programs, name) ? programs[name] : undefined;
      return program && withNotes(program, words);
    },
    jobs: { detach: (job) => addJob(step, id, job), list: () => statusesOf(laptop, id) },
    hasOpenInput: laptop.terminals.has(id),
  };
}
