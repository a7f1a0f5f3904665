import { perform, undosIn } from '../engine/cluster.ts';
import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import { HIDDEN_TERMINAL } from '../model/laptop.ts';
import type { Act } from '../model/protocol/act.ts';
import type { DetourOrder } from '../model/protocol/detour.ts';
import type { History } from '../runs/history/history.ts';
import { refusalOf } from '../runs/history/playhead.ts';
import type { ShownRun } from './frames/shown-run.ts';
import type { Player } from './playback/player.ts';
import { PROMPT_MS } from './playback/results.ts';
import { Trial } from './playback/trial.ts';

type Input = Extract<ToWorker, { type: 'input' }>;

/**
 * A new action finishes the steps that are over within this virtual time. That is enough for pods to start, and well short
 * of the time after which Kubernetes gives up on a silent node.
 */
export const FINISHED_MS = 15_000;

/** What free play needs of the host. */
interface FreePlayHost {
  readonly shown: ShownRun;
  readonly player: Player;
  post(message: FromWorker): void;
  /** The history has come to another cluster. */
  show(): void;
}

/** What an action does to the clock and the history when the reader directs the cluster, and no lesson or script does. */
export class FreePlay {
  private isAskedFor = false;
  /** The reader wants results before steps. */
  private isBrisk = false;
  private readonly host: FreePlayHost;
  /** In a detour, how many inputs belong to the stops. */
  private lessonInputs: number | undefined;
  /** An input that misses a part of the engine is received again. */
  private prepared: Input | undefined;

  constructor(host: FreePlayHost) {
    this.host = host;
  }

  /** The page may say so before or after it has opened a run. */
  set(isOn: boolean, isBrisk: boolean): void {
    const begins = isOn && !this.isAskedFor;
    this.isAskedFor = isOn;
    this.isBrisk = isBrisk;
    if (begins) this.showLastResult();
  }

  /** A detour is free play too. */
  noteDetour(order: DetourOrder | undefined): void {
    if (order?.do === 'open') this.lessonInputs ??= this.host.shown.history?.entered.length;
    else if (order?.do !== 'guard' || order.isOn) this.lessonInputs = undefined;
  }

  get isOn(): boolean {
    return this.isAskedFor || this.lessonInputs !== undefined;
  }

  /** A detour is told to an audience, step by step. */
  get hasBursts(): boolean {
    return this.isAskedFor && this.isBrisk && this.lessonInputs === undefined;
  }

  /** A large cluster is too slow to run twice, and real programs keep its clock running anyway. */
  private triesInCopies({ isLarge }: History): boolean {
    return this.isOn && !isLarge && !this.host.player.isVisited();
  }

  /** Takes the cluster to the moment at which an input is to be entered. False if nothing is left to enter. */
  prepare(history: History, message: Input): boolean {
    const { player, post } = this.host;
    const { id, input, joins, isAlongside } = message;
    const isOwnAction = !joins && !isAlongside && terminalOf(input) !== HIDDEN_TERMINAL;
    player.stopHurrying(history);
    if (isOwnAction || player.results.aheadOf(history)?.terminal !== undefined) this.catchUp(history);
    if (input.act === 'type' && this.undoByCommand(history, input)) {
      post({ type: 'inputDone', id });
      return false;
    }
    if (isOwnAction && message !== this.prepared && this.triesInCopies(history)) this.finishStory(history, input);
    this.prepared = message;
    return true;
  }

  /** Call it when an input has been entered. Says whether its result will come without waiting for the story. */
  hurries(history: History, input: Act, mayJump = true): boolean {
    const { player } = this.host;
    const terminal = terminalOf(input);
    // At a fixed speed, a picture shows a click's request on its way.
    const isAwaited = terminal !== undefined || input.act === 'apply' || player.speed === 'story';
    if (!isAwaited || input.act === 'saveFile' || terminal === HIDDEN_TERMINAL || !this.triesInCopies(history))
      return false;
    player.results.expect(history, terminal, mayJump);
    return true;
  }

  /**
   * A run is stored as soon as an input is entered, so it may end before the result that its reader has seen. That result is
   * shown ahead of the clock again, and the clock stays at the stored moment.
   */
  showLastResult(): void {
    const { history } = this.host.shown;
    const last = history?.script.inputs.slice(history.setUpInputs).at(-1);
    if (history === undefined || last === undefined || history.isPast) return;
    const { now, isTypedIn } = history.cluster;
    const isUnderWay = isTypedIn || history.pending.length > 0;
    if (isUnderWay && now <= last.at + PROMPT_MS) this.hurries(history, last.input, false);
  }

  undo(history: History): void {
    if (this.undoLast(history) === undefined) this.host.post({ type: 'declined', why: 'nothingToUndo' });
  }

  /** How often a typed line would undo something here. */
  undosIn(history: History, terminal: string, text: string): number {
    return this.isOn && terminal !== HIDDEN_TERMINAL ? undosIn(history.cluster, terminal, text) : 0;
  }

  private undoLast(history: History): string | undefined {
    const { shown, show } = this.host;
    this.catchUp(history);
    const title = history.undoLast(this.lessonInputs);
    if (title === undefined) return undefined;
    // The page has to know the branch before its first frame, to give it its parent's past.
    shown.tellHistory(history.branch, title);
    show();
    return title;
  }

  /** The command never becomes a part of the run, so it cannot undo itself. */
  private undoByCommand(history: History, { terminal, text }: Extract<Act, { act: 'type' }>): boolean {
    const count = this.undosIn(history, terminal, text);
    if (count === 0) return false;
    const prompt = history.cluster.terminal(terminal).text.split('\n').at(-1) || '$ ';
    const titles = Array.from({ length: count }, () => this.undoLast(history));
    /** @translate notes */
    const lines = titles.map((title) => (title === undefined ? 'There is nothing to undo.\n' : `Undone: ${title}\n`));
    this.host.post({ type: 'undoTyped', terminal, text: prompt + text + lines.join('') });
    return true;
  }

  /** The reader has seen a result or is about to, so it belongs to the history, and whatever comes next happens after it. */
  catchUp(history: History): void {
    const { results } = this.host.player;
    results.tryAtOnce(history);
    const ahead = results.aheadOf(history);
    if (ahead !== undefined) history.advanceTo(ahead.changedAt);
    results.forget();
  }

  /** A reader who has paused or gone back has chosen this very moment. */
  private finishStory(history: History, input: Act): void {
    const { player } = this.host;
    const { cluster } = history;
    if (!player.playing || player.speed !== 'story' || player.story.id === undefined || history.isPast) return;
    if (!beginsAction(history, input)) return;
    const finishedAt = player.isCountingDown ? cluster.now : player.story.lastEndBy(history, cluster.now + FINISHED_MS);
    // Two actions at the same instant would share a story.
    const end = Math.max(finishedAt, (history.lastActAt ?? 0) + 1);
    if (end > cluster.now && !isRefusedAt(history, end, input)) history.advanceTo(end);
  }
}

const terminalOf = (act: Act): string | undefined => ('terminal' in act ? act.terminal : undefined);

/** Ctrl-C, a saved file and a line for a running program belong to the command that is there already. */
function beginsAction({ cluster }: History, act: Act): boolean {
  if (act.act !== 'type') return !('terminal' in act) && act.act !== 'saveFile';
  const { waitsFor } = cluster.terminal(act.terminal, Number.MAX_SAFE_INTEGER);
  return waitsFor === 'command' && act.text.endsWith('\n') && act.text.trim() !== '';
}

/** The pod that the reader has clicked may be gone by the end of the story. */
function isRefusedAt({ cluster }: History, at: number, act: Act): boolean {
  if ('terminal' in act) return false;
  const copy = cluster.fork();
  copy.advanceTo(at);
  const take = perform(copy, act);
  if (typeof take !== 'function') return true;
  const trial = new Trial(copy, [{ input: { ...copy.position, input: act }, take }], undefined);
  trial.goOn(at + PROMPT_MS, () => false);
  return [...trial.outcomes.values()].some((outcome) => refusalOf(outcome) !== undefined);
}
