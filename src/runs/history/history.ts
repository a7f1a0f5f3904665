import {
  type Crash,
  continueFrom,
  type Message,
  type Moment,
  type Outcome,
  type Position,
  perform,
  type SimulatedCluster,
} from '../../engine/cluster.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { HistoryView } from '../../model/protocol/playback.ts';
import { isLarge } from '../../model/runs/sizes.ts';
import { titleOf } from './act-title.ts';
import { type Branch, type Kept, keptBefore, keptOnDemand, upTo } from './branch.ts';
import { BranchTree } from './branch-tree.ts';
import { Checkpoints } from './checkpoints.ts';
import { startOfLastChange } from './last-action.ts';
import { isBefore, Playhead, type RecordedInput, type Running, type Script } from './playhead.ts';
import { isFar, Replays, type Steps } from './replays.ts';
import { FULL, MAX_INPUT_CHARS, sizeOf, sizeOfAll } from './room.ts';

/** Going back in a run that was opened may take so many times as long as in one that was played. */
const FEWER_WHILE_LOADING = 10;

/** What was done before the first moment of a history that begins in the middle of a run. */
export interface Earlier {
  readonly inputs: readonly RecordedInput[];
  readonly running: readonly Running[];
  /** With this, the past can be reached all the same. `cluster` makes the run's first cluster when somebody goes there. */
  readonly beginning?: Position & { cluster(): SimulatedCluster };
  /** How long it would take to replay, in ms, if that is slow. */
  readonly workMs?: number;
}

/**
 * The past of a run and its other futures. A run is its first moment and its inputs; kept moments make any time of it
 * quick to reach. Acting in the past begins a new branch.
 */
export class History {
  private head: Playhead;
  readonly tree: BranchTree;
  private readonly checkpoints: Checkpoints;
  private readonly replays: Replays;
  private readonly now: () => number;
  readonly isLarge: boolean;
  /** Who hears of a component that fails; without anybody it throws. */
  readonly tellCrash: ((crash: Crash) => void) | undefined;

  constructor(cluster: SimulatedCluster, realNow: () => number, tellCrash?: (crash: Crash) => void, earlier?: Earlier) {
    this.tellCrash = tellCrash;
    this.now = realNow;
    this.isLarge = isLarge(cluster.options);
    this.tree = new BranchTree({
      forkedAt: earlier?.beginning?.at ?? cluster.now,
      inputs: [...(earlier?.inputs ?? [])],
      kept: [],
      end: cluster.position,
      lastChoice: cluster.kernel.choices.last,
      savedChoices: cluster.kernel.choices.saved,
      hasGaps: earlier?.workMs !== undefined,
    });
    this.checkpoints = new Checkpoints(this.tree.all, realNow, this.isLarge);
    this.replays = new Replays({ checkpoints: this.checkpoints, isLarge: this.isLarge, realNow, tellCrash });
    this.head = new Playhead(this.replays.secured(cluster), earlier?.inputs.length, earlier?.running);
    this.checkpoints.work = earlier?.workMs ?? 0;
    this.keep();
    if (earlier?.beginning) this.current.kept.unshift(keptOnDemand(earlier.beginning));
  }

  /** So many of the first inputs have only set the stage, and begin no story. */
  setUpInputs = 0;

  /** Whether what happens just now happened before. */
  isReplaying = false;

  private get current(): Branch {
    return this.tree.current;
  }

  /** What is shown. */
  get cluster(): SimulatedCluster {
    return this.head.cluster;
  }

  /** Whether what is shown is older than the newest moment of its branch. */
  get isPast(): boolean {
    return this.head.isIn(this.current);
  }

  get branch(): number {
    return this.current.id;
  }

  get newest(): number {
    return this.current.end.at;
  }

  get script(): Script & Readonly<Pick<Branch, 'name' | 'lastChoice'>> {
    return this.current;
  }

  get branches(): readonly Branch[] {
    return this.tree.all;
  }

  /** The earliest moment that can be shown. */
  get beginning(): Position {
    const [{ at, after }] = this.current.kept as [Kept];
    return { at, after };
  }

  /** About how long a replay of this branch would take, in ms. */
  get workMs(): number {
    return this.checkpoints.workOf(this.current);
  }

  // --- time ------------------------------------------------------------------------------------------------------

  /** Moves time; in the past every input is entered again where it was. True when it got to the target. */
  advanceTo(target: number, stop?: (message: Message) => boolean): boolean {
    if (this.isPast) {
      this.isReplaying = true;
      try {
        return this.head.replayTo(this.current, target, stop);
      } finally {
        this.isReplaying = false;
      }
    }
    const from = this.now();
    const { workRemoved } = this.cluster;
    let arrived: boolean;
    try {
      arrived = this.cluster.advanceTo(target, stop);
    } finally {
      // A missing part stops the cluster on its way.
      if (this.cluster.workRemoved > workRemoved) this.keepRemovedWork();
      this.markEnd();
    }
    this.head.settle();
    this.checkpoints.work += this.now() - from;
    if (this.checkpoints.isDue(this.current)) this.keep();
    return arrived;
  }

  /** Does what the user asks for, in a new branch when this is the past; says whether it began one. Undefined: it was refused, and nothing has happened. */
  input(input: Act, reply: (outcome: Outcome) => void, joins?: boolean): boolean | undefined {
    const position = this.cluster.position;
    // An act at this same instant may have left a request or a fault due, which a replay runs before the next act.
    this.cluster.advanceToPosition(position);
    const take = this.hasRoomFor(input) ? perform(this.cluster, input) : FULL;
    if (typeof take !== 'function') {
      reply(take);
      return undefined;
    }
    const isNew = this.isPast;
    if (isNew) this.tree.current = this.fork(position, titleOf(input));
    const entered: RecordedInput = { ...position, input, reply, ...(joins && { joins }) };
    this.current.inputs.push(entered);
    this.current.end = position;
    this.head.entered++;
    this.head.follow(entered, take);
    this.head.settle();
    return isNew;
  }

  /** Whether the run, with one more input, still fits into a file that can be opened. */
  hasRoomFor(input: Act, share = 1): boolean {
    return sizeOfAll(this.tree.all) + sizeOf(input) <= share * MAX_INPUT_CHARS;
  }

  /** Goes through a run that was recorded elsewhere as if it happened now; false when it is at its end. */
  load(script: Script, stop: () => boolean): boolean {
    this.loadUntil(script, script.end.at, stop);
    if (this.checkpoints.isDue(this.current)) this.keep();
    return this.head.isIn(script);
  }

  /** The same for a reader who waits for the end of the run: fewer moments are kept on the way. */
  loadQuickly(script: Script, stop: () => boolean): boolean {
    if (this.isLarge) return this.load(script, stop);
    const hasEnteredAll = (): boolean => this.head.entered === script.inputs.length;
    const last = script.inputs.at(-1);
    if (last !== undefined && !hasEnteredAll()) {
      this.loadUntil(script, last.at, stop);
      // The story of the last act is looked for as soon as the run is shown.
      if (hasEnteredAll()) this.keep();
    }
    if (hasEnteredAll()) this.loadUntil(script, script.end.at, stop);
    if (this.checkpoints.isDue(this.current, FEWER_WHILE_LOADING)) this.keep();
    return this.head.isIn(script);
  }

  private loadUntil(script: Script, at: number, stop: () => boolean): void {
    const from = this.now();
    const { head, current } = this;
    head.onEnter = (entered) => current.inputs.push(entered);
    try {
      head.replayTo(script, at, stop);
    } finally {
      head.onEnter = undefined;
      this.markEnd();
    }
    this.checkpoints.work += this.now() - from;
  }

  /** Where a loaded run did not go as it was recorded. */
  get differs(): Position | undefined {
    return this.head.differs;
  }

  /** Shows another time of this branch, or of that one: the same cluster, built anew from the nearest kept moment. */
  seek(at: number, id = this.current.id): void {
    this.seekInSteps(at, id)?.();
  }

  /**
   * The same, a little at a time. Each call of the result replays until `stop` says true, and returns how much is done,
   * from 0 to 1. Only the last call changes what is shown, and it returns undefined. `watch` gets the cluster first.
   */
  seekInSteps(at: number, id = this.current.id, watch?: (cluster: SimulatedCluster) => void): Steps | undefined {
    const branch = this.tree.get(id);
    if (branch === undefined) return undefined;
    if (!this.isPast) this.keep();
    const head = this.replays.headBefore(branch, at);
    watch?.(head.cluster);
    const goOn = this.replays.inSteps(head, branch, at);
    return (stop) => {
      const done = goOn(stop);
      if (done !== undefined) return done;
      this.head = head;
      this.tree.current = branch;
      branch.isUnseen = false;
      this.checkpoints.work = 0;
      this.tree.changes++;
      return undefined;
    };
  }

  /** Whether only a long replay leads to that time. */
  isFar(at: number, id = this.current.id): boolean {
    const branch = this.tree.get(id);
    return branch !== undefined && isFar(branch, at);
  }

  /** Makes such a time of this branch quick to reach, and shows nothing. */
  approachInSteps(at: number): Steps {
    return this.replays.inSteps(this.replays.headBefore(this.current, at), this.current, at);
  }

  /** A cluster at a time of any branch, apart from what is shown. */
  playheadAt(at: number, id = this.current.id): Playhead | undefined {
    const branch = this.tree.get(id);
    return branch && this.replays.at(branch, at);
  }

  /** The cluster just before one of this branch's inputs was entered. */
  momentBefore(input: RecordedInput): Moment {
    const { current } = this;
    const head = this.replays.headBefore(current, input.at - 1);
    head.replayTo({ inputs: current.inputs.slice(0, current.inputs.indexOf(input)), end: input }, input.at);
    return head.cluster.moment();
  }

  /** A copy of this branch as it was then, to see what follows; until something else was done to it. */
  ahead(at: number): { readonly copy: SimulatedCluster; readonly until: number } {
    const isHere = at === this.cluster.now;
    const head = isHere ? this.head : this.replays.at(this.current, at);
    const until = this.current.inputs[head.entered]?.at ?? Number.POSITIVE_INFINITY;
    return { copy: isHere ? this.cluster.fork() : head.cluster, until };
  }

  /** When something was last done before the moment that is shown. Undefined if nothing was, or only a long replay leads there. */
  get lastActAt(): number | undefined {
    const [first] = this.current.kept as [Kept];
    const at = this.current.inputs[this.head.entered - 1]?.at;
    const isOwn = at !== undefined && this.head.entered > Math.max(first.entered, this.setUpInputs);
    return isOwn && !(keptBefore(this.current, at) === first && this.isFar(at)) ? at : undefined;
  }

  /** The inputs up to the moment that is shown. */
  get entered(): readonly RecordedInput[] {
    return this.current.inputs.slice(0, this.head.entered);
  }

  /** How many those are, without copying them. */
  get enteredCount(): number {
    return this.head.entered;
  }

  /** The acts that wait for their outcome, and the typed commands that have not ended. */
  get pending(): Playhead['pending'] {
    return this.head.pending;
  }

  /** Gives a function that undoes all that happens from now on, and says whether anything has. */
  undoing(): () => boolean {
    const { current } = this;
    const undoBranches = this.tree.undoing();
    const { entered } = this.head;
    const { position } = this.cluster;
    return () => {
      if (this.head.entered === entered && !isBefore(position, this.cluster.position)) return false;
      undoBranches();
      this.head = this.replays.at({ ...current, ...upTo(current, position, entered) }, position.at);
      return true;
    };
  }

  /** Forgets all but the first moment. */
  restart(): void {
    const [first] = this.current.kept as [Kept];
    this.current.inputs.length = 0;
    this.current.kept = [first];
    this.current.end = first;
    this.current.lastChoice = first.moment.choices.last;
    this.head = new Playhead(this.replays.secured(continueFrom(first.moment)));
    this.checkpoints.work = 0;
  }

  private markEnd(): void {
    this.current.end = this.cluster.position;
    this.current.lastChoice = this.cluster.kernel.choices.last;
  }

  // --- branches --------------------------------------------------------------------------------------------------

  /** Shows the end of a new branch, which is this one up to there and with only so many inputs. */
  cut(entered: number, { at, after }: Position, title = 'class'): void {
    this.tree.current = this.fork({ at, after }, title, entered);
    this.head = this.replays.at(this.current, at);
    this.current.lastChoice = this.cluster.kernel.choices.last;
  }

  /** Goes on from the shown moment in a new branch, so that the present one stays as it is. */
  branchOff(title: string): void {
    if (!this.isPast) this.keep();
    this.tree.current = this.fork(this.cluster.position, title);
  }

  /**
   * Shows a new branch that ends just before the last action that changed something, and gives that action's title. The
   * first `kept` inputs are never undone, nor are those that have set the stage.
   */
  undoLast(kept = 0): string | undefined {
    const done = this.entered;
    const place = startOfLastChange(done, this.cluster);
    const first = done[place];
    if (first === undefined || place < Math.max(kept, this.setUpInputs)) return undefined;
    const title = titleOf(first.input);
    /** @translate subjects */
    this.cut(place, first, `before ${title}`);
    return title;
  }

  /** The time to which `undoLast` would go back. */
  get lastChangeAt(): number | undefined {
    const done = this.entered;
    return done[startOfLastChange(done, this.cluster)]?.at;
  }

  /** The last input has removed a cluster: a branch that is not shown ends just before it. */
  private keepRemovedWork(): void {
    const { current } = this;
    const last = current.inputs.at(-1);
    if (last === undefined) return;
    this.fork({ at: last.at, after: last.after }, `before ${titleOf(last.input)}`, current.inputs.length - 1);
  }

  private fork(at: Position, title: string, entered = this.head.entered): Branch {
    return this.tree.fork({ title, at, entered, lastChoice: this.cluster.kernel.choices.last });
  }

  view(): HistoryView {
    return {
      branches: this.tree.view(),
      current: this.current.id,
      keptFrom: this.checkpoints.quickFrom(this.current),
      bytes: this.checkpoints.bytes(this.cluster),
      limit: this.checkpoints.limitFor(this.cluster),
    };
  }

  private keep(): void {
    if (this.checkpoints.keep(this.current, this.head)) this.tree.changes++;
  }

  /** Lets go of all kept moments but the first: every other one takes longer to reach. */
  forgetPast(): void {
    for (const branch of this.tree.all) branch.kept.length = 1;
    this.tree.changes++;
  }
}
