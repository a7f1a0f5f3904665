import { startInteractive } from '../../os/shell/interactive.ts';
import { startShell } from '../../os/shell/state.ts';
import { HOME } from './files.ts';
import { lineOfShell } from './ran-lines.ts';
import type { Laptop, Process, Shell } from './state.ts';
import type { LaptopStep } from './step.ts';

/** Who is logged in: the user on the laptop, root on a node. */
const account = (host: string | undefined): { HOME: string; USER: string } =>
  host === undefined ? { HOME, USER: 'user' } : { HOME: '/root', USER: 'root' };

/** Gives a terminal a new shell, on the laptop or on a node; the one that it had waits for its end. */
export function logIn(step: LaptopStep, terminal: string, host?: string): void {
  const { shells } = step.laptop;
  const variables = account(host);
  const outer = shells.get(terminal);
  const state = { ...startInteractive(variables), cwd: variables.HOME };
  shells.set(terminal, { state, terminal, said: '', jobs: [], ...(host && { host }), ...(outer && { outer }) });
  step.tasks.push({ shell: terminal });
}

/** A shell that waits at the laptop's prompt takes over the settings of the laptop's shell in another terminal. */
export function inherit({ shells, terminals }: Laptop, terminal: string, from: string): void {
  const heir = shells.get(terminal);
  let source = shells.get(from);
  while (source?.outer !== undefined) source = source.outer;
  const isAtPrompt = terminals.get(terminal)?.waitsFor === 'command';
  if (heir === undefined || source === undefined || heir.host !== undefined || !isAtPrompt) return;
  const { cwd, vars, exported, functions } = source.state.subs[0]?.outer ?? source.state;
  shells.set(terminal, { ...heir, state: { ...heir.state, cwd, vars, exported, functions } });
}

/** Starts a shell that runs one command line for a process: beside it, or on a node. */
export function runFor(step: LaptopStep, owner: string, source: string, on: string | undefined): void {
  const { shells, processes } = step.laptop;
  const caller = (processes.get(owner) as Process).shell;
  const { terminal, state: outer, host: here } = shells.get(caller) as Shell;
  const exported = Object.fromEntries(Object.entries(outer.vars).filter(([name]) => outer.exported.includes(name)));
  const there = on === undefined ? undefined : account(on);
  const state = { ...startShell(['bash', '-c', source], there ?? exported), cwd: there?.HOME ?? outer.cwd };
  const host = on ?? here;
  const shell = `${owner}/shell`;
  const forDisplay = lineOfShell(step.laptop, caller);
  shells.set(shell, { state, terminal, owner, said: '', jobs: [], forDisplay, ...(host && { host }) });
  step.tasks.push({ shell });
}

/** What a shell asks for a command with. */
export const promptOf = ({ host, state }: Shell): string =>
  host === undefined ? '$ ' : `root@${host}:${state.cwd.replace(/^\/root\b/, '~')}# `;
