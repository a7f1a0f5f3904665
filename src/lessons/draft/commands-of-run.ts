/** Replays a run to find out which command lines its terminals really ran, and what became of each. */

import { createCluster, type Message, ranLinesIn, type SimulatedCluster } from '../../engine/cluster.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { RanLine } from '../../model/protocol/ran-line.ts';
import type { Run } from '../../model/runs/run.ts';
import { Playhead, scriptOf } from '../../runs/history/playhead.ts';

export interface Command {
  readonly at: number;
  readonly line: string;
  /** The node on which its shell ran. */
  readonly host?: string;
  /** Lines that were typed for it, as in `kubectl exec -it`. */
  readonly input: string[];
  /** Absent if it still ran at the end. */
  endedAt?: number;
  isInterrupted?: boolean;
  hasFailed?: boolean;
  /** The shell's record of it. */
  ran?: RanLine | undefined;
  /** The file that it opened in an editor, and what was saved. */
  edit?: { readonly path: string; readonly before: string; readonly after?: string };
  readonly downloads: { readonly url: string; readonly text: string }[];
}

/** Something that was done without a terminal. */
export interface OtherAct {
  readonly at: number;
  readonly act: Act;
  /** For the end of a fault: its kind, if it was the only active fault of that kind. */
  readonly healed?: string;
}

interface Terminal {
  history: readonly string[];
  host?: string;
  /** Typed, but not begun as a command. */
  waiting: string[];
  running?: Command;
}

const INTERRUPT = '\x03';
const END_OF_INPUT = '\x04';

/** What was done in a run from its `first` input on, in the order in which it began. What was typed ahead and discarded by Ctrl-C is not in it. */
export function doneIn(run: Run, first = 0): (Command | OtherAct)[] {
  const cluster = createCluster(run.options, run.choices).outlive(() => {});
  const follower = new TerminalFollower(cluster);
  const head = new Playhead(cluster);
  head.onEnter = ({ input, refused }) => void (refused || head.entered < first || follower.hear(input));
  const script = scriptOf(run);
  head.replayTo(script, script.end.at, ({ to }: Message) => {
    if (to.startsWith('kubectl@')) follower.look();
    return false;
  });
  // In a story time stands still, so the last lines may not have begun yet.
  for (let second = 0; second < 30 && follower.hasWaiting; second++) {
    cluster.advanceTo(cluster.now + 1_000, () => Boolean(follower.look()));
  }
  follower.look();
  return follower.done;
}

class TerminalFollower {
  readonly done: (Command | OtherAct)[] = [];
  private readonly cluster: SimulatedCluster;
  private readonly terminals = new Map<string, Terminal>();

  constructor(cluster: SimulatedCluster) {
    this.cluster = cluster;
  }

  get hasWaiting(): boolean {
    return [...this.terminals.values()].some(({ waiting, running }) => waiting.length > 0 || running);
  }

  hear(act: Act): void {
    const { cluster } = this;
    if (!('terminal' in act) || act.act === 'copyFiles') {
      const kind = act.act === 'heal' ? cluster.faults.find(({ id }) => id === act.id)?.fault.kind : undefined;
      const isOnly = cluster.faults.filter(({ fault }) => fault.kind === kind).length === 1;
      this.done.push({ at: cluster.now, act, ...(isOnly && { healed: kind }) });
      return;
    }
    const terminal = this.terminals.get(act.terminal) ?? { history: cluster.commandHistory(act.terminal), waiting: [] };
    this.terminals.set(act.terminal, terminal);
    const { running } = terminal;
    const { editor, download } = cluster.terminal(act.terminal, Number.MAX_SAFE_INTEGER);
    if (act.act === 'type') this.type(act.terminal, terminal, act.text);
    else if (act.act === 'download') running?.downloads.push({ url: download ?? '', text: act.text ?? '' });
    else if (running && editor)
      running.edit = { path: editor.path, before: running.edit?.before ?? editor.text, after: act.text };
  }

  /** Notices commands that have begun or ended. */
  look(): void {
    const { cluster } = this;
    for (const [id, terminal] of this.terminals) {
      const history = cluster.commandHistory(id);
      const added = addedTo(terminal.history, history);
      const ran = ranLinesIn(cluster.kernel, id);
      if (terminal.running) terminal.running.ran = ran.at(-1 - added.length);
      for (const [i, line] of added.entries()) this.begin(terminal, line, ran.at(i - added.length));
      terminal.history = history;
      const { waitsFor, host, status } = cluster.terminal(id, Number.MAX_SAFE_INTEGER);
      terminal.host = host;
      if (waitsFor === 'line') terminal.running?.input.push(...terminal.waiting.splice(0));
      if (waitsFor === 'command' && terminal.running) terminal.running.hasFailed = status !== 0;
      if (waitsFor === 'command' || waitsFor === 'more') this.end(terminal);
    }
  }

  private type(id: string, terminal: Terminal, text: string): void {
    const [first = '', ...afterInterrupts] = text.split(INTERRUPT);
    const linesOf = (part: string): string[] => part.replaceAll(END_OF_INPUT, `${END_OF_INPUT}\n`).split('\n');
    terminal.waiting.push(...linesOf(first).slice(0, -1));
    for (const part of afterInterrupts) {
      const { running } = terminal;
      if (running?.input.length) running.input.pop();
      else if (running) running.isInterrupted = true;
      // Lines that the terminal has not even seen yet may still begin.
      if (running || this.cluster.terminal(id, Number.MAX_SAFE_INTEGER).waitsFor === 'more') terminal.waiting = [];
      terminal.waiting.push(...linesOf(part).slice(0, -1));
    }
  }

  private begin(terminal: Terminal, line: string, ran: RanLine | undefined): void {
    const lines = line.split('\n');
    const place = terminal.waiting.indexOf(lines[0] ?? '');
    // What stood before it was read by the previous command.
    const before = terminal.waiting.splice(0, place < 0 ? 0 : place + lines.length).slice(0, place);
    terminal.running?.input.push(...before.filter((one) => one.trim() !== ''));
    this.end(terminal);
    terminal.running = { at: this.cluster.now, line: line.trim(), ran, host: terminal.host, input: [], downloads: [] };
    this.done.push(terminal.running);
  }

  private end(terminal: Terminal): void {
    if (terminal.running) terminal.running.endedAt = this.cluster.now;
    terminal.running = undefined;
  }
}

/** The new entries of a history, which forgets its oldest ones when it is full. */
function addedTo(old: readonly string[], now: readonly string[]): readonly string[] {
  if (old === now) return [];
  for (let forgotten = 0; ; forgotten++) {
    const kept = old.slice(forgotten);
    if (kept.every((line, i) => line === now[i])) return now.slice(kept.length);
  }
}
