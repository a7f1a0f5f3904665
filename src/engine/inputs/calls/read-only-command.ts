/** Runs a command line in a copy of the cluster, and finds out from what it does there whether it only reads. */
import type { RestRequest } from '../../../model/api/rest.ts';
import type { TerminalSize, TerminalView } from '../../../model/cluster.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Message } from '../../kernel/types.ts';
import type { KubectlState } from '../../programs/api-client/state.ts';
import { LAPTOP } from '../../setup/machines.ts';

interface Cluster {
  readonly kernel: Kernel;
  fork(): Cluster;
  terminal(id: string, since?: number): TerminalView;
  submitTyped(terminal: string, text: string, size?: TerminalSize): void;
  advanceTo(target: number, stop: (message: Message) => boolean): boolean;
}

const KUBECTL = `kubectl@${LAPTOP}`;
/** A command that takes longer waits for something to happen, so its answer is not about this moment. */
const LONGEST_MS = 1_000;
/** It takes the place of a terminal in which an earlier command still runs. */
const SPARE = 'read-only';
/** What a machine can be asked without running anything on it. */
const LOOK_UPS: ReadonlySet<string> = new Set(['find', 'apiServer']);
const SET_BY_SHELL = /^(COLUMNS|LINES|PIPESTATUS\[\d+\])$/;

/** Whether a request to the API server changes nothing. */
export const isRead = ({ method, path, query }: Pick<RestRequest, 'method' | 'path' | 'query'>): boolean =>
  !/\/pods\/[^/]+\/(exec|attach)$/.test(path) &&
  (method === 'GET' ||
    query?.dryRun === 'All' ||
    /^\/apis\/auth(entic|oriz)ation\.k8s\.io\/|\/pods\/[^/]+\/portforward$/.test(path));

/** The lines that a terminal would show, from the prompt on. Undefined if the command may change anything, or does not end. */
export function outputOfRead(original: Cluster, id: string, text: string, size?: TerminalSize): string | undefined {
  const { waitsFor, isClosed } = original.terminal(id, Number.MAX_SAFE_INTEGER);
  const isBusy = waitsFor === 'nothing' && !isClosed;
  if (!text.endsWith('\n') || !(waitsFor === 'command' || waitsFor === 'nothing')) return undefined;
  const terminal = isBusy ? SPARE : id;
  const copy = original.fork();
  // Typing nothing opens the terminal.
  if (!endsWithoutWrites(copy, terminal, '', size)) return undefined;
  const before = copy.terminal(terminal);
  const settings = settingsOf(copy.kernel, terminal);
  if (!endsWithoutWrites(copy, terminal, text, size) || settingsOf(copy.kernel, terminal) !== settings)
    return undefined;
  const shown = copy.terminal(terminal, before.from + before.text.lastIndexOf('\n') + 1).text;
  return shown.slice(0, shown.lastIndexOf('\n') + 1);
}

function endsWithoutWrites(copy: Cluster, terminal: string, text: string, size?: TerminalSize): boolean {
  const { kernel } = copy;
  copy.submitTyped(terminal, text, size);
  const typed = kernel.log.acts.at(-1);
  let hasArrived = false;
  let hasEnded = false;
  let hasWritten = false;
  copy.advanceTo(kernel.now + LONGEST_MS, (message) => {
    hasArrived ||= message.id === typed?.id;
    // Stopping a machine is an act of its own, and needs no message.
    hasWritten ||= mayWrite(message, kernel, terminal) || kernel.log.acts.at(-1) !== typed;
    hasEnded = hasArrived && copy.terminal(terminal, Number.MAX_SAFE_INTEGER).waitsFor === 'command';
    return hasWritten || hasEnded;
  });
  return hasEnded && !hasWritten;
}

/** Clicks and other terminals send their requests from the same address, and may still be at work. */
function mayWrite({ from, body }: Message, kernel: Kernel, terminal: string): boolean {
  const { laptop } = kernel.state<KubectlState>(KUBECTL) as KubectlState;
  if (from !== KUBECTL || laptop === undefined) return false;
  if (body.type !== 'apiRequest' && body.type !== 'machineRequest') return false;
  const isHarmless = body.type === 'apiRequest' ? isRead(body) : LOOK_UPS.has(body.query.kind);
  if (isHarmless) return false;
  const opener = laptop.streams.get(String(body.requestId))?.process;
  return [...laptop.processes.entries()].some(([id, { shell, ask }]) => {
    const isSender = id === opener || (ask.ask === 'request' && !isRead(ask.call));
    return isSender && laptop.shells.get(shell)?.terminal === terminal;
  });
}

/** What later commands could depend on: the laptop's files, and the shell's variables, directory and jobs. */
function settingsOf(kernel: Kernel, terminal: string): string {
  const { laptop } = kernel.state<KubectlState>(KUBECTL) as KubectlState;
  const { state, host, jobs } = laptop?.shells.get(terminal) ?? {};
  const { vars = {}, exported, functions, options, traps, cwd } = state ?? {};
  const files = [...(laptop?.files.entries() ?? [])];
  const own = Object.entries(vars).filter(([name]) => !SET_BY_SHELL.test(name));
  return JSON.stringify([files, host, jobs, own, exported, functions, options, traps, cwd]);
}
