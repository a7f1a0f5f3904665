/** Types a lab's steps into the right terminal, as a reader would. The panel and `kube-orrery check --labs` share it. */

import { HIDDEN_TERMINAL, isAtLaptopPrompt, LAPTOP_HOME, linesToWrite } from '../model/laptop.ts';
import type { Act } from '../model/protocol/act.ts';
import type { TerminalView } from '../model/protocol/terminal.ts';
import { quoted } from '../model/text/shell-word.ts';
import type { Command } from './commands.ts';
import type { Step, Writing } from './offers.ts';
import { hasPlaceholder, type Placeholder, placeholderIn } from './placeholders.ts';
import { forwardedPorts, isEndless, onlyWatches, opensSession, usesClusterTool, visitsContainer } from './purposes.ts';

export type TerminalAct = Extract<Act, { readonly terminal: string }>;

/** The reader's terminals. */
export interface Desk {
  /** The name of the terminal that is shown. */
  current(): string;
  show(terminal: string): void;
  look(terminal: string): Promise<TerminalView>;
  lastCommand(terminal: string): Promise<string>;
  /** The text of the laptop's file, by its absolute path. */
  read(path: string): Promise<string | undefined>;
  act(act: TerminalAct): void;
  /** Lets a moment pass, and returns the cluster's time. */
  pause(): Promise<number>;
  /** Puts a line at the prompt for the reader to complete. Resolves with whether they have entered it. */
  offer(line: string, placeholder: Placeholder): Promise<boolean>;
  /** A file has been replaced, and its old text is now in `copy`. */
  tellOfCopy(copy: string): void;
}

/** `open`: it still runs, or has opened a shell or an editor. `dropped`: nobody has filled in its placeholder. */
export type Ending = 'done' | 'failed' | 'open' | 'dropped';

/** A command that has not ended after so long is left running, and the next one gets another terminal. */
const PATIENCE_MS = 180_000;
/** A command that should run on, such as a port-forward, has so long to fail. */
const START_MS = 1_000;
/** A shell in a container has so long to end. */
const LEAVING_MS = 5_000;
/** Once there are so many terminals, one that only watches or waits in a container is taken back. */
const ENOUGH_TERMINALS = 3;
const CTRL_C = '\x03';
const CTRL_D = '\x04';

const isBusy = ({ isClosed, waitsFor }: TerminalView): boolean => waitsFor === 'nothing' && !isClosed;

export class Typist {
  readonly #desk: Desk;

  constructor(desk: Desk) {
    this.#desk = desk;
  }

  /** `onSent` is called when the step has become part of the run, so that it must not be done again. */
  do(step: Step, onSent: () => void = () => {}): Promise<Ending> {
    return 'path' in step ? this.#write(step, onSent) : this.#type(step, onSent);
  }

  /** A page does not expect the container's shell that the one before it has left open. */
  async turnPage(): Promise<void> {
    const desk = this.#desk;
    const view = await desk.look(desk.current());
    const isInSession = view.waitsFor === 'line' || (isBusy(view) && opensSession(await desk.lastCommand(view.id)));
    if (isInSession) await this.#changeTerminal();
  }

  async #type(command: Command, onSent: () => void): Promise<Ending> {
    const desk = this.#desk;
    await this.#freePortsOf(command.text);
    const view = await this.#prepareFor(command);
    const terminal = view.id;
    // Whatever this was meant to leave has been left already.
    if (command.text === 'exit' && isAtLaptopPrompt(view)) return 'done';
    if (!hasPlaceholder(command.text)) desk.act({ act: 'type', terminal, text: `${command.text}\n` });
    else if (!(await this.#typeWithReader(terminal, command.text))) return 'dropped';
    onSent();
    return this.#endIn(terminal, isEndless(command.text) ? START_MS : PATIENCE_MS);
  }

  async #typeWithReader(terminal: string, command: string): Promise<boolean> {
    const desk = this.#desk;
    const lines = (command.includes('<<') ? command : command.replace(/\s*\\\n\s*/g, ' ')).split('\n');
    for (const [i, line] of lines.entries()) {
      const placeholder = placeholderIn(line, command);
      if (placeholder === undefined) desk.act({ act: 'type', terminal, text: `${line}\n` });
      else if (!(await desk.offer(line, placeholder))) {
        if (i > 0) desk.act({ act: 'type', terminal, text: CTRL_C });
        return false;
      }
    }
    return true;
  }

  async #write({ path, text, isEdit }: Writing, onSent: () => void): Promise<Ending> {
    const desk = this.#desk;
    const { id, editor, host, directory = LAPTOP_HOME } = await this.#settled(desk.current(), 0);
    const absolute = path
      .replace(/^(?![~/])(\.\/)?/, `${directory}/`)
      .replace(/^~/, host === undefined || isEdit ? LAPTOP_HOME : '/root');
    const old = isEdit || host !== undefined || absolute.startsWith('/tmp/') ? undefined : await desk.read(absolute);
    // The block may be only an excerpt, or the reader may have changed the file.
    if (old?.trim() && old.trim() !== text.trim()) {
      desk.act(writing(`${absolute}.bak`, old));
      desk.tellOfCopy(`${path}.bak`);
    }
    const isEdited = editor !== undefined && `/${editor.path}`.endsWith(`/${path.replace(/^[.~]?\//, '')}`);
    const act: TerminalAct = isEdited ? { act: 'leaveEditor', terminal: id, text } : writing(absolute, text);
    // The hidden terminal is on the laptop, and a reader who has logged in to a node means that node's disk.
    const terminal = host === undefined || isEdit ? act.terminal : id;
    desk.act({ ...act, terminal });
    onSent();
    return this.#endIn(terminal, PATIENCE_MS);
  }

  /** Stops the earlier port-forward that has a port which this command wants. */
  async #freePortsOf(command: string): Promise<void> {
    const desk = this.#desk;
    const wanted = forwardedPorts(command);
    for (const terminal of wanted.length === 0 ? [] : (await desk.look(desk.current())).all) {
      const isRunning = isBusy(await desk.look(terminal));
      if (!isRunning || !forwardedPorts(await desk.lastCommand(terminal)).some((port) => wanted.includes(port)))
        continue;
      desk.act({ act: 'type', terminal, text: CTRL_C });
      await this.#settled(terminal, START_MS);
    }
  }

  /** Shows a terminal that takes the command now. */
  async #prepareFor({ text, isInside }: Command): Promise<TerminalView> {
    const desk = this.#desk;
    let view = await this.#settled(desk.current(), 0);
    const suitsContainer = isInside || !usesClusterTool(text);
    if (isBusy(view)) {
      const running = await desk.lastCommand(view.id);
      // `watch` shows only the present, so nothing is lost with it.
      const isWatch = running.startsWith('watch ');
      if (isWatch) desk.act({ act: 'type', terminal: view.id, text: CTRL_C });
      const isWorthWaiting = opensSession(running) ? suitsContainer : isWatch || !isEndless(running);
      if (isWorthWaiting) view = await this.#settled(view.id, PATIENCE_MS);
    }
    const isForContainer = view.waitsFor === 'line' && suitsContainer;
    return view.isClosed || view.waitsFor === 'command' || isForContainer ? view : this.#changeTerminal();
  }

  /** Shows a free terminal, with the directory and the variables of the one that was shown. */
  async #changeTerminal(): Promise<TerminalView> {
    const desk = this.#desk;
    const inherits = desk.current();
    let terminal = await this.#firstFree();
    if (Number(terminal) > ENOUGH_TERMINALS) terminal = (await this.#takeBack()) ?? terminal;
    desk.act({ act: 'type', terminal, text: '', inherits });
    desk.show(terminal);
    return this.#settled(terminal, 0);
  }

  async #firstFree(): Promise<string> {
    let number = 1;
    while (!isAtLaptopPrompt(await this.#desk.look(String(number)))) number++;
    return String(number);
  }

  /** Frees an earlier terminal in which nothing runs that the cluster or a later step could need. */
  async #takeBack(): Promise<string | undefined> {
    const desk = this.#desk;
    const { id: current, all } = await desk.look(desk.current());
    for (const terminal of all.filter((id) => id !== current && /^\d+$/.test(id))) {
      const view = await desk.look(terminal);
      const running = await desk.lastCommand(terminal);
      const isWatching = isBusy(view) && onlyWatches(running);
      // Leaving the shell of `kubectl run -it` or `attach` would end its pod.
      const isVisiting = view.waitsFor === 'line' && visitsContainer(running);
      if (!isWatching && !isVisiting) continue;
      desk.act({ act: 'type', terminal, text: isWatching ? CTRL_C : CTRL_D });
      if (isAtLaptopPrompt(await this.#settled(terminal, LEAVING_MS))) return terminal;
    }
    return undefined;
  }

  async #endIn(terminal: string, patienceMs: number): Promise<Ending> {
    const { waitsFor, status, isClosed } = await this.#settled(terminal, patienceMs);
    if (waitsFor !== 'command' && !isClosed) return 'open';
    return status === 0 ? 'done' : 'failed';
  }

  /** The terminal once it has read what was typed, and has had so long to finish its command. */
  async #settled(terminal: string, patienceMs: number): Promise<TerminalView> {
    let since: number | undefined;
    for (let waited = 0; ; ) {
      const view = await this.#desk.look(terminal);
      if (view.hasUnread ? waited > PATIENCE_MS : !isBusy(view) || waited >= patienceMs) return view;
      const now = await this.#desk.pause();
      since ??= now;
      waited = now - since;
    }
  }
}

/** Writes a file, by its absolute path, at a terminal that is not shown. */
const writing = (path: string, text: string): TerminalAct => ({
  act: 'type',
  terminal: HIDDEN_TERMINAL,
  text: `mkdir -p ${quoted(path.replace(/[^/]*$/, ''))} && ${linesToWrite(path, text)}`,
});
