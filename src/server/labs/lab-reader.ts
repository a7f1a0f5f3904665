/** A reader of a lab who needs no browser: they press each block's main button, and wait for what follows. */

import { posix } from 'node:path';
import { createCluster, perform, ranLinesIn, type SimulatedCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { Command } from '../../labs/commands.ts';
import { ERROR_LINE, type Step } from '../../labs/offers.ts';
import { namespaceIn, type PodsNow } from '../../labs/placeholder-values.ts';
import { isEndless, opensSession } from '../../labs/purposes.ts';
import { type LabSettings, optionsOf } from '../../labs/settings.ts';
import { type Desk, isExit, isNested, PATIENCE_MS, Typist } from '../../labs/typist.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { HIDDEN_TERMINAL, LAPTOP_HOME } from '../../model/laptop.ts';
import { hasWritten } from '../../model/protocol/ran-line.ts';
import type { TerminalView } from '../../model/protocol/terminal.ts';
import type { Conditions } from '../../model/steps/conditions.ts';
import { Performer, stepHostOf } from '../../runs/steps/performer.ts';
import { errorAt, withoutEscapes } from '../../runs/steps/typed-commands.ts';
import { Watch } from '../../runs/steps/watch.ts';
import { type Download, type Downloader, fetchAsBrowser, OFFLINE, SERVED_INSIDE } from './downloads.ts';
import { foregroundServers } from './foreground-servers.ts';
import { stoppedBy } from './interruptions.ts';
import { filesReadBy } from './problems.ts';
import { ServedHosts } from './served-hosts.ts';
import { Waiting } from './waiting.ts';

const PAUSE_MS = 100;
const LOOK_MS = 500;
/** A reader reads on for a while, and looks until the cluster is calm. */
const READING_MS = 5_000;
/** A reader who is to watch what a command does starts the watch at once. */
const HURRY_MS = 400;
const OF_MACHINES = /\b(docker|minikube|kind|kubeadm|systemctl|ssh) /;
const TASK_PATIENCE_MS = 300_000;
/** A command that says how long it waits gets that long, up to this. */
const LONGEST_WAIT_MS = 900_000;
const PROMPT =
  /(?:\$|(?:root|I have no name!|(?<!\S)[\w.-]+)@\S+[#$]|(?<!\S)\w+=?[#>]|[~/]\S* [#$]|(?:ba)?sh-[\d.]+[#$]|\[[^\]]+\][#$]|#) $/;
/** Programs such as psql have prompts of their own. */
const ANY_PROMPT = /[#$>] $/;
const QUESTION = /([[(]y\/n[\])])[:?]? ?$|[:?] $/i;
const MOST_ANSWERS = 12;
const END = Number.MAX_SAFE_INTEGER;

export interface Outcome {
  /** `runs`: it goes on, as it should. `hangs`: it should have ended, and was stopped. `edits`, `opens`: it has opened an editor, or a nested shell. `dropped`: a file was kept. */
  readonly ending: 'done' | 'failed' | 'runs' | 'hangs' | 'edits' | 'opens' | 'dropped';
  readonly output: string;
  /** The line that says why it has failed. */
  readonly error?: string;
  /** The container's shell or the node in which it ran, if it did not run on the laptop. */
  readonly place?: string;
  /** Typing it again changes nothing. */
  readonly isRepeatable?: boolean;
  /** The host that it would have downloaded from, if the check were not offline. */
  readonly needsHost?: string;
  /** It has started a container in the foreground, which listens on a port. */
  readonly isServer?: true;
  /** All that a command which goes on has printed by now. */
  readonly outputNow?: () => string;
}

export class LabReader {
  readonly #cluster: SimulatedCluster;
  readonly #typist: Typist;
  readonly #download: Downloader;
  readonly servedHosts: ServedHosts;
  #neededHost: string | undefined;
  /** The last command of each terminal, if it was left running. The oldest comes first. */
  #running: { readonly terminal: string; readonly text: string }[] = [];
  #terminal = '1';
  /** The terminal that the last step was typed in, as it was just before. */
  #typedAt: TerminalView | undefined;
  /** The servers that `docker run` had in the foreground at that moment. */
  #earlierServers: readonly string[] = [];
  /** The files that the set-up, a clone or an archive has brought, by their absolute paths. */
  readonly #authorsFiles = new Set<string>();
  #watch: Watch;
  readonly #waiting: Waiting;
  /** The wait after the last block has been put off until a watch runs. */
  #isWaitDue = false;

  constructor(settings: LabSettings, files: Readonly<Record<string, string>>, download = fetchAsBrowser) {
    loadAllParts();
    this.#cluster = createCluster(optionsOf(settings));
    this.#download = download;
    this.#waiting = new Waiting(this.#cluster);
    this.servedHosts = new ServedHosts(this.#cluster);
    this.#typist = new Typist(this.#desk());
    if (Object.keys(files).length > 0) perform(this.#cluster, { act: 'copyFiles', terminal: HIDDEN_TERMINAL, files });
    this.#cluster.advance(PAUSE_MS);
    this.#watch = new Watch(this.#cluster, this.#cluster.fork());
  }

  #desk(): Desk {
    const cluster = this.#cluster;
    return {
      current: () => this.#terminal,
      show: (terminal) => {
        this.#terminal = terminal;
      },
      look: async (terminal) => cluster.terminal(terminal, END),
      lastCommand: async (terminal) => cluster.commandHistory(terminal).at(-1) ?? '',
      read: async (path) => cluster.laptopFile(path),
      files: async () => cluster.laptop().files,
      mayReplace: async (path) => !this.#authorsFiles.has(path),
      pods: async () => this.podsNow().pods,
      act: (act) => {
        this.#typedAt = cluster.terminal(act.terminal, END);
        this.#earlierServers = foregroundServers(cluster);
        this.#running = this.#running.filter(({ terminal }) => terminal !== act.terminal);
        perform(cluster, act);
      },
      pause: async () => {
        const terminal = this.#terminal;
        const url = cluster.terminal(terminal, END).download;
        if (url !== undefined) perform(cluster, { act: 'download', terminal, url, ...(await this.#fetch(url)) });
        cluster.advance(PAUSE_MS);
        return cluster.now;
      },
      tellOfCopy: () => {},
    };
  }

  async #fetch(url: string): Promise<Download> {
    const host = URL.canParse(url) ? new URL(url).hostname : url;
    if (this.servedHosts.has(host)) return SERVED_INSIDE;
    const answer = await this.#download(url);
    if (answer === OFFLINE) this.#neededHost = host;
    return answer;
  }

  /** Presses Ctrl-C if the settings say so, or else the page's text. Returns the command that it has stopped. */
  interruptAsTold(prose: string, ctrlC: boolean | undefined): string | undefined {
    if (ctrlC === false) return undefined;
    const stopped = ctrlC ? this.#running.at(-1) : stoppedBy(prose, this.#running);
    if (stopped === undefined) return undefined;
    this.#desk().act({ act: 'type', terminal: stopped.terminal, text: '\x03' });
    this.readOn();
    return stopped.text;
  }

  get cluster(): SimulatedCluster {
    return this.#cluster;
  }

  async do(step: Step): Promise<Outcome> {
    const cluster = this.#cluster;
    const isUnpacking = 'line' in step && /\b(git clone|tar|unzip)\b/.test(step.text);
    const known = new Set(isUnpacking ? cluster.laptop().files : []);
    this.#typedAt = undefined;
    this.#neededHost = undefined;
    this.servedHosts.look();
    const ending = await this.#typist.do(step);
    if (isUnpacking) this.keepFiles(known);
    const before = this.#typedAt as TerminalView | undefined;
    if (ending === 'dropped' || before === undefined)
      return { ending: ending === 'dropped' ? ending : 'done', output: '' };
    if ('path' in step)
      return { ending: ending === 'failed' ? ending : 'done', output: '', error: errorAt(cluster, before.id) };
    if (before.host !== undefined || OF_MACHINES.test(step.text)) this.#waiting.expectAnything();
    if (this.#isWaitDue) this.readOn();
    const outcome = this.#outcomeOf(step, before);
    if (outcome.ending === 'runs') this.#running.push({ terminal: before.id, text: step.text });
    return { ...outcome, needsHost: this.#neededHost };
  }

  /** From now on no block is saved over the files that the laptop has, apart from those named. */
  keepFiles(except: ReadonlySet<string> = new Set()): void {
    for (const path of this.#cluster.laptop().files)
      if (!except.has(path)) this.#authorsFiles.add(`${LAPTOP_HOME}/${path}`);
  }

  #outcomeOf(command: Command, before: TerminalView): Outcome {
    const cluster = this.#cluster;
    const { id, from } = before;
    const view = (): TerminalView => cluster.terminal(id, from);
    const isInContainer = before.waitsFor === 'line';
    const hasPrompt =
      !isInContainer ||
      ANY_PROMPT.test(withoutEscapes(cluster.terminal(id, Math.max(0, from - 20)).text.slice(0, Math.min(from, 20))));
    const isOver = (): boolean => {
      const { waitsFor, text, isClosed } = view();
      return (
        isClosed ||
        !['line', 'nothing', 'more'].includes(waitsFor) ||
        (waitsFor === 'line' && /\n/.test(text) && ANY_PROMPT.test(withoutEscapes(text)))
      );
    };
    const runsOn = (command.isEndless ?? isEndless(command.text)) || !hasPrompt || /(^| )read /.test(command.text);
    const allowance = runsOn ? READING_MS : statedWaitOf(command.text) + (view().waitsFor === 'line' ? PATIENCE_MS : 0);
    for (let waited = 0, answers = 0; waited < allowance && !isOver(); waited += LOOK_MS) {
      // A reader would take a question's default, or agree.
      const [question, choice] =
        QUESTION.exec(view().waitsFor === 'line' ? withoutEscapes(view().text.slice(-200)) : '') ?? [];
      if (question !== undefined && answers++ < MOST_ANSWERS)
        perform(cluster, { act: 'type', terminal: id, text: choice ? 'y\n' : '\n' });
      cluster.advance(LOOK_MS);
    }
    const outputNow = (): string => outputIn(view().text, command.text, isOver());
    const output = outputNow();
    const place = isInContainer
      ? `the shell of \`${cluster.commandHistory(id).at(-1)}\``
      : before.host && `the node ${before.host}`;
    if (!isOver() && foregroundServers(cluster).some((one) => !this.#earlierServers.includes(one)))
      return { ending: 'runs', isServer: true, output, place, outputNow };
    // A shell without a terminal has no prompt.
    if (!isOver() && (runsOn || (opensSession(command.text) && /sh$/.test(command.text) && view().waitsFor === 'line')))
      return { ending: 'runs', output, place, outputNow };
    if (!isOver()) {
      perform(cluster, { act: 'type', terminal: id, text: '\x03' });
      cluster.advance(READING_MS);
      return { ending: 'hangs', output, place };
    }
    if (!isNested(before) && isNested(view())) return { ending: 'opens', output };
    if (view().waitsFor === 'editor') return { ending: 'edits', output, place };
    const error =
      view().waitsFor === 'line'
        ? this.#errorInContainer(id, output, isInContainer)
        : this.#errorOf(command, id, output);
    const line = ranLinesIn(cluster.kernel, id).at(-1);
    const isRepeatable =
      !isInContainer &&
      view().waitsFor === 'command' &&
      line !== undefined &&
      !hasWritten(line) &&
      !/^(cd|exit)\b/.test(command.text);
    return { ending: error === undefined ? 'done' : 'failed', output, error, place, isRepeatable };
  }

  #errorOf({ text }: Command, terminal: string, output: string): string | undefined {
    const cluster = this.#cluster;
    const { status } = cluster.terminal(terminal, END);
    // A shell ends with the status of its last command, which has been looked at already.
    if (isExit(text)) return undefined;
    // The shell keeps only the end of a long error, and remarks may stand before it.
    const recorded = errorAt(cluster, terminal);
    const error =
      recorded && (output.split('\n').find((line) => ERROR_LINE.test(line) || line.startsWith('fatal')) ?? recorded);
    if (status !== 0) return error ?? (output.split('\n').at(-1) || `exit code ${status}`);
    // A pipeline or a substitution hides the status of a command, but its error is on the screen.
    const isHandled = /\|\||\b(if|until|while|for)\b|2>/.test(text);
    return error !== undefined && !isHandled && output.includes(error) ? error : undefined;
  }

  /** A shell in a container keeps its exit codes to itself, so it is asked. */
  #errorInContainer(terminal: string, output: string, wasOpen: boolean): string | undefined {
    const cluster = this.#cluster;
    const { from } = cluster.terminal(terminal, END);
    const prompt = withoutEscapes(cluster.terminal(terminal, Math.max(0, from - 200)).text);
    if (!wasOpen) return undefined;
    // The client of a database has no exit codes.
    if (/(>|[=-]#) $/.test(prompt)) return /^(ERROR|\(error\)).*/m.exec(output)?.[0];
    perform(cluster, { act: 'type', terminal, text: 'echo $?\n' });
    cluster.advance(LOOK_MS);
    const status = /^\d+$/m.exec(withoutEscapes(cluster.terminal(terminal, from).text))?.[0] ?? '0';
    return status === '0' ? undefined : output.split('\n').at(-1) || `exit code ${status}`;
  }

  awaitPods(): Promise<void> {
    return this.#typist.awaitPods();
  }

  podsNow(): PodsNow {
    const cluster = this.#cluster;
    return { pods: cluster.list('Pod') as Pod[], namespace: namespaceIn(cluster.laptopFile('.kube/config')) };
  }

  /** The objects of a kind that have this name, in any namespace. */
  objectsNamed(kind: string, name: unknown): object[] {
    return this.#cluster.list(kind).filter(({ metadata }) => metadata.name === name);
  }

  get directory(): string {
    return this.#cluster.terminal(this.#terminal, END).directory ?? LAPTOP_HOME;
  }

  /** The text of the files that a command names after `-f`. */
  manifestsOf(command: string): string {
    return filesReadBy(command)
      .map((path) => this.textAt(path))
      .join('\n---\n');
  }

  /** The text of a file, or of the files in a folder, by a path from the terminal's directory. */
  textAt(path: string): string {
    const cluster = this.#cluster;
    const absolute = posix.resolve(this.directory, path.replace(/^~/, LAPTOP_HOME));
    const inside = (): string[] =>
      cluster.laptop().files.filter((file) => posix.dirname(`${LAPTOP_HOME}/${file}`) === absolute);
    return (
      cluster.laptopFile(absolute) ??
      inside()
        .map((file) => cluster.laptopFile(file))
        .join('\n---\n')
    );
  }

  readOn(furtherMs = 0): void {
    this.#isWaitDue = false;
    this.#cluster.advance(READING_MS + furtherMs);
    this.#waiting.untilCalm();
  }

  /** Goes on to a watch, and waits only once that runs. */
  hurryOn(): void {
    this.#isWaitDue = true;
    this.#cluster.advance(HURRY_MS);
  }

  get editorText(): string | undefined {
    return this.#cluster.terminal(this.#terminal, END).editor?.text;
  }

  /** Closes the editor that a command has opened, and saves `text`. Returns its file. */
  closeEditor(text?: string): string | undefined {
    const terminal = this.#terminal;
    const { editor } = this.#cluster.terminal(terminal, END);
    if (editor !== undefined) perform(this.#cluster, { act: 'leaveEditor', terminal, text });
    return editor?.path;
  }

  async turnPage(): Promise<void> {
    await this.#typist.leaveTemporaryPods();
    await this.#typist.turnPage();
    this.#watch = new Watch(this.#cluster, this.#cluster.fork());
  }

  /** Whether the conditions hold now, counted from the beginning of the page. */
  holds(conditions: Conditions): boolean {
    return this.#watch.holds(conditions);
  }

  waitFor(conditions: Conditions): boolean {
    return new Performer(stepHostOf(this.#cluster), {}, this.#watch).waitFor(conditions, TASK_PATIENCE_MS);
  }
}

/** How long a command says that it sleeps or waits. */
function statedWaitOf(command: string): number {
  const [, amount = '0', unit] = /(?:\bsleep |--timeout[= ])(\d+)([mh])?/.exec(command) ?? [];
  const ms = Number(amount) * (unit === 'h' ? 3_600_000 : unit === 'm' ? 60_000 : 1000);
  return /\b(for|while|until) /.test(command) ? PATIENCE_MS : Math.min(ms, LONGEST_WAIT_MS);
}

/** The command's own lines come first, and the next prompt last. */
function outputIn(shown: string, command: string, isOver: boolean): string {
  const text = withoutEscapes(shown).split('\n').slice(command.split('\n').length).join('\n');
  return (isOver ? text.replace(PROMPT, '') : text).replace(/^\s*\n/, '').trimEnd();
}
