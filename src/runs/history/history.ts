import {
  type Crash,
  continueFrom,
  type Message,
  type Outcome,
  type Position,
  perform,
  type SimulatedCluster,
} from '../../engine/cluster.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { BranchView, HistoryView } from '../../model/protocol/playback.ts';
import type { BranchPlace } from '../../model/runs/run.ts';
import { isLarge } from '../../model/runs/sizes.ts';
import { titleOf } from './act-title.ts';
import { type Branch, type Kept, keptBefore, keptOnDemand, nameOf, upTo } from './branch.ts';
import { Checkpoints } from './checkpoints.ts';
import { startOfLastChange } from './last-action.ts';
import { isBefore, Playhead, type RecordedInput, type Running, type Script } from './playhead.ts';
import { FULL, MAX_INPUT_CHARS, sizeOf, sizeOfAll } from './room.ts';

/** Going back in a run that was opened may take so many times as long as in one that was played. */
const FEWER_WHILE_LOADING = 10;
/** A replay through a gap keeps a checkpoint after so many messages. */
const GAP_MESSAGES = 50_000;
/** A gap of more virtual time than this takes noticeably long to replay. */
const FAR_MS = 120_000;

/** What was done before the first moment of a history that begins in the middle of a run. */
export interface Earlier {
  readonly inputs: readonly RecordedInput[];
  readonly running: readonly Running[];
  /** With this, the past can be reached all the same. `cluster` makes the run's first cluster when somebody goes there. */
  readonly beginning?: Position & { cluster(): SimulatedCluster };
  /** How long it would take to replay, in ms, if that is slow. */
  readonly workMs?: number;
}

/** Goes on until `stop` says true. Returns how much is done, from 0 to 1, or undefined at the end. */
export type Steps = (stop?: () => boolean) => number | undefined;

/**
 * The past of a run and its other futures. A run is its first moment and its inputs; kept moments make any time of it
 * quick to reach. Acting in the past begins a new branch.
 */
export class History {
  private head: Playhead;
  private readonly all: Branch[];
  private current: Branch;
  private nextId = 2;
  /** Grows when there is something new to say of branches and kept moments. */
  changes = 0;
  private readonly checkpoints: Checkpoints;
  private readonly now: () => number;
  readonly isLarge: boolean;
  /** Who hears of a component that fails; without anybody it throws. */
  readonly tellCrash: ((crash: Crash) => void) | undefined;

  constructor(cluster: SimulatedCluster, realNow: () => number, tellCrash?: (crash: Crash) => void, earlier?: Earlier) {
    this.tellCrash = tellCrash;
    this.head = new Playhead(this.secured(cluster), earlier?.inputs.length, earlier?.running);
    this.now = realNow;
    this.isLarge = isLarge(cluster.options);
    this.current = {
      id: 1,
      name: 'main',
      forkedAt: earlier?.beginning?.at ?? cluster.now,
      inputs: [...(earlier?.inputs ?? [])],
      kept: [],
      end: cluster.position,
      lastChoice: cluster.kernel.choices.last,
      savedChoices: cluster.kernel.choices.saved,
      hasGaps: earlier?.workMs !== undefined,
    };
    this.all = [this.current];
    this.checkpoints = new Checkpoints(this.all, realNow, this.isLarge);
    this.checkpoints.work = earlier?.workMs ?? 0;
    this.keep();
    if (earlier?.beginning) this.current.kept.unshift(keptOnDemand(earlier.beginning));
  }

  /** So many of the first inputs have only set the stage, and begin no story. */
  setUpInputs = 0;

  /** Whether what happens just now happened before. */
  isReplaying = false;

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
    return this.all;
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
    if (isNew) this.fork(position, titleOf(input));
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
    return sizeOfAll(this.all) + sizeOf(input) <= share * MAX_INPUT_CHARS;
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
    const branch = this.branchOf(id);
    if (branch === undefined) return undefined;
    if (!this.isPast) this.keep();
    const head = this.headBefore(branch, at);
    watch?.(head.cluster);
    const goOn = this.replayInSteps(head, branch, at);
    return (stop) => {
      const done = goOn(stop);
      if (done !== undefined) return done;
      this.head = head;
      this.current = branch;
      branch.isUnseen = false;
      this.checkpoints.work = 0;
      this.changes++;
      return undefined;
    };
  }

  /** Whether a time lies far into a part of the run that has not been replayed since the run was loaded. */
  isFar(at: number, id = this.current.id): boolean {
    const branch = this.branchOf(id);
    return branch?.hasGaps === true && Math.min(at, branch.end.at) - keptBefore(branch, at).at > FAR_MS;
  }

  /** Makes such a time of this branch quick to reach, and shows nothing. */
  approachInSteps(at: number): Steps {
    return this.replayInSteps(this.headBefore(this.current, at), this.current, at);
  }

  /** A cluster at a time of any branch, apart from what is shown. */
  playheadAt(at: number, id = this.current.id): Playhead | undefined {
    const branch = this.branchOf(id);
    return branch && this.at(branch, at);
  }

  /** A copy of this branch as it was then, to see what follows; until something else was done to it. */
  ahead(at: number): { readonly copy: SimulatedCluster; readonly until: number } {
    const isHere = at === this.cluster.now;
    const head = isHere ? this.head : this.at(this.current, at);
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

  /** The acts that wait for their outcome, and the typed commands that have not ended. */
  get pending(): Playhead['pending'] {
    return this.head.pending;
  }

  scriptOf(id: number): Script | undefined {
    return this.branchOf(id);
  }

  /** Gives a function that undoes all that happens from now on, and says whether anything has. */
  undoing(): () => boolean {
    const { current, nextId } = this;
    const { end, lastChoice } = current;
    const { entered } = this.head;
    const { position } = this.cluster;
    const inputs = current.inputs.length;
    return () => {
      if (this.head.entered === entered && !isBefore(position, this.cluster.position)) return false;
      this.all.splice(0, this.all.length, ...this.all.filter(({ id }) => id < nextId));
      this.nextId = nextId;
      this.current = Object.assign(current, upTo(current, end, inputs), { lastChoice });
      this.head = this.at({ ...current, ...upTo(current, position, entered) }, position.at);
      this.changes++;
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
    this.head = new Playhead(this.secured(continueFrom(first.moment)));
    this.checkpoints.work = 0;
  }

  private at(branch: Branch, at: number): Playhead {
    const head = this.headBefore(branch, at);
    this.replayInSteps(head, branch, at)();
    return head;
  }

  private headBefore(branch: Branch, at: number): Playhead {
    const from = keptBefore(branch, at);
    return new Playhead(this.secured(continueFrom(from.moment)), from.entered, from.pending);
  }

  private replayInSteps(head: Playhead, branch: Branch, at: number): Steps {
    const from = head.cluster.now;
    const to = Math.min(at, branch.end.at);
    const keptEvery = branch.hasGaps && !this.isLarge ? GAP_MESSAGES : Number.POSITIVE_INFINITY;
    let messages = 0;
    let workMs = 0;
    return (stop) => {
      let isStopped = false;
      const stops = (): boolean => {
        isStopped = stop?.() === true;
        return ++messages >= keptEvery || isStopped;
      };
      for (;;) {
        const began = this.now();
        head.replayTo(branch, to, stops);
        workMs += this.now() - began;
        if (isStopped) return (head.cluster.now - from) / (to - from || 1);
        if (messages < keptEvery) return undefined;
        this.checkpoints.fillGap(branch, head, workMs);
        messages = 0;
        workMs = 0;
      }
    };
  }

  private markEnd(): void {
    this.current.end = this.cluster.position;
    this.current.lastChoice = this.cluster.kernel.choices.last;
  }

  private secured(cluster: SimulatedCluster): SimulatedCluster {
    return this.tellCrash === undefined ? cluster : cluster.outlive(this.tellCrash);
  }

  private branchOf(id: number): Branch | undefined {
    return this.all.find((known) => known.id === id);
  }

  // --- branches --------------------------------------------------------------------------------------------------

  /** Shows the end of a new branch, which is this one up to there and with only so many inputs. */
  cut(entered: number, { at, after }: Position, title = 'class'): void {
    this.fork({ at, after }, title, entered);
    this.head = this.at(this.current, at);
    this.current.lastChoice = this.cluster.kernel.choices.last;
  }

  /** Goes on from the shown moment in a new branch, so that the present one stays as it is. */
  branchOff(title: string): void {
    if (!this.isPast) this.keep();
    this.fork(this.cluster.position, title);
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
    this.current = current;
  }

  private fork(at: Position, title: string, entered = this.head.entered): void {
    const parent = this.current;
    const id = this.nextId++;
    this.current = {
      id,
      name: nameOf(title, this.all),
      parent: parent.id,
      forkedAt: at.at,
      ...upTo(parent, at, entered),
      lastChoice: this.cluster.kernel.choices.last,
      savedChoices: parent.savedChoices,
      hasGaps: parent.hasGaps,
    };
    this.all.push(this.current);
    this.changes++;
  }

  /** Puts the shown branch of a loaded run back among its others. Branches that the replay has begun are among those. */
  addBranches(shown: BranchPlace, others: readonly Branch[]): void {
    Object.assign(this.current, shown);
    this.all.splice(0, this.all.length, ...[this.current, ...others].sort((a, b) => a.id - b.id));
    this.nextId = (this.all.at(-1) as Branch).id + 1;
    this.changes++;
  }

  rename(id: number, name: string): void {
    const branch = this.branchOf(id);
    if (branch === undefined || name.trim() === '') return;
    branch.name = name.trim().slice(0, 60);
    this.changes++;
  }

  /** Lets go of a branch that is not shown. What left it stays where it is. */
  remove(id: number): void {
    const index = this.all.findIndex((branch) => branch.id === id);
    if (index < 0 || id === this.current.id) return;
    const [gone] = this.all.splice(index, 1) as [Branch];
    this.changes++;
    const stays = new Set(this.all.flatMap(({ inputs }) => inputs));
    for (const entered of gone.inputs) {
      if (!stays.has(entered))
        entered.reply?.({ error: { message: 'its branch was deleted before there was an answer' } });
    }
  }

  /** Nothing of it goes on: who still waits for an outcome waits no longer. */
  close(): void {
    for (const entered of this.all.flatMap(({ inputs }) => inputs)) {
      entered.reply?.({});
      entered.reply = undefined;
    }
  }

  view(): HistoryView {
    const branches = this.all.map(({ id, name, parent, forkedAt, end, inputs }): BranchView => {
      const acts = inputs.filter((input) => input.at >= forkedAt || parent === undefined).length;
      return { id, name, forkedAt, end: end.at, acts, ...(parent !== undefined && { parent }) };
    });
    return {
      branches,
      current: this.current.id,
      keptFrom: this.checkpoints.quickFrom(this.current),
      bytes: this.checkpoints.bytes(),
      limit: this.checkpoints.limitFor(this.cluster),
    };
  }

  private keep(): void {
    if (this.checkpoints.keep(this.current, this.head)) this.changes++;
  }

  /** Lets go of all kept moments but the first: every other one takes longer to reach. */
  forgetPast(): void {
    for (const branch of this.all) branch.kept.length = 1;
    this.changes++;
  }
}
