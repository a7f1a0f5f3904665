import {
  type Choice,
  type Crash,
  continueFrom,
  type Message,
  type Moment,
  type Outcome,
  type Position,
  perform,
  type SimulatedCluster,
} from '../engine/cluster.ts';
import { isLarge } from '../model/sizes.ts';
import { titleOf } from './act-title.ts';
import { isBefore, Playhead, type RecordedInput, type Script } from './playhead.ts';
import type { BranchView, HistoryView, Input } from './protocol.ts';
import { FULL, MAX_INPUT_CHARS, sizeOf, sizeUpTo } from './runs/room.ts';

/** Memory for the past of all branches together; beyond it moments are thinned out, the oldest most. */
export const HISTORY_BYTES = 96 * 2 ** 20;
/** Engine work between two kept moments: about what going to a moment costs at most. */
const KEPT_EVERY_MS = 30;
/** The same in messages: clocks may stand still. */
const KEPT_EVERY_MESSAGES = 3_000;
/** A moment of many objects costs more: keeping it must stay a small part of the work. */
const WORK_PER_COST = 6;
/** A large cluster has memory for only a few moments, so most of those that it kept at that rate would be dropped. */
const LARGE = { workPerCost: 24, messages: 100 * KEPT_EVERY_MESSAGES };
const MACHINES_PER_LIMIT = 350;
/** Up to so much work, going to a moment counts as quick. */
const QUICK_MS = 4 * KEPT_EVERY_MS;
/** The few moments of a large cluster lie almost evenly: an older one counts half only after so much work. */
const LARGE_AGE_MS = 30_000;
/** About what each message before a moment adds to its memory: the objects that it wrote; measured. */
const MESSAGE_BYTES = 180;

interface Kept extends Position {
  readonly moment: Moment;
  /** How many inputs of the branch came before. */
  readonly entered: number;
  readonly pending: Playhead['pending'];
  /** Engine work since the beginning of the run, in ms. */
  readonly work: number;
  readonly bytes: number;
}

interface Branch extends Script {
  readonly id: number;
  name: string;
  readonly parent?: number;
  /** Where it left its parent. */
  readonly forkedAt: number;
  readonly inputs: RecordedInput[];
  kept: Kept[];
  end: Position;
  /** The last random choice before its end. */
  lastChoice: Choice | undefined;
}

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
  /** Engine work since the last kept moment, in ms. */
  private work = 0;
  /** What keeping a moment has cost lately, in ms. */
  private cost = 0;
  private readonly now: () => number;
  readonly isLarge: boolean;
  /** Who hears of a component that fails; without anybody it throws. */
  readonly tellCrash: ((crash: Crash) => void) | undefined;

  constructor(cluster: SimulatedCluster, realNow: () => number, tellCrash?: (crash: Crash) => void) {
    this.tellCrash = tellCrash;
    this.head = new Playhead(this.secured(cluster));
    this.now = realNow;
    this.isLarge = isLarge(cluster.options);
    this.current = {
      id: 1,
      name: 'main',
      forkedAt: cluster.now,
      inputs: [],
      kept: [],
      end: cluster.position,
      lastChoice: cluster.kernel.choices.last,
    };
    this.all = [this.current];
    this.keep();
  }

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
    this.work += this.now() - from;
    if (this.isKeepingDue()) this.keep();
    return arrived;
  }

  /** Does what the user asks for, in a new branch when this is the past; says whether it began one. Undefined: it was refused, and nothing has happened. */
  input(input: Input, reply: (outcome: Outcome) => void): boolean | undefined {
    const position = this.cluster.position;
    const take = this.hasRoomFor(input) ? perform(this.cluster, input) : FULL;
    if (typeof take !== 'function') {
      reply(take);
      return undefined;
    }
    const isNew = this.isPast;
    if (isNew) this.fork(position, titleOf(input));
    const entered: RecordedInput = { ...position, input, reply };
    this.current.inputs.push(entered);
    this.current.end = position;
    this.head.entered++;
    this.head.follow(entered, take);
    this.head.settle();
    return isNew;
  }

  /** Whether the branch, with one more input, still fits into a file that can be opened. */
  hasRoomFor(input: Input, share = 1): boolean {
    const before = sizeUpTo(this.current.inputs, this.head.entered);
    return before + sizeOf(input) <= share * MAX_INPUT_CHARS;
  }

  /** Goes through a run that was recorded elsewhere as if it happened now; false when it is at its end. */
  load(script: Script, stop: () => boolean): boolean {
    const from = this.now();
    const { head, current } = this;
    head.onEnter = (entered) => current.inputs.push(entered);
    try {
      head.replayTo(script, script.end.at, stop);
    } finally {
      head.onEnter = undefined;
      this.markEnd();
    }
    this.work += this.now() - from;
    if (this.isKeepingDue()) this.keep();
    return head.isIn(script);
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
   * from 0 to 1. Only the last call changes what is shown, and it returns undefined.
   */
  seekInSteps(at: number, id = this.current.id): ((stop?: () => boolean) => number | undefined) | undefined {
    const branch = this.branchOf(id);
    if (branch === undefined) return undefined;
    if (!this.isPast) this.keep();
    const head = this.keptBefore(branch, at);
    const [from, to] = [head.cluster.now, Math.min(at, branch.end.at)];
    return (stop) => {
      let isStopped = false;
      const stops = (): boolean => {
        isStopped = stop?.() === true;
        return isStopped;
      };
      head.replayTo(branch, to, stops);
      if (isStopped) return (head.cluster.now - from) / (to - from || 1);
      this.head = head;
      this.current = branch;
      this.work = 0;
      this.changes++;
      return undefined;
    };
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

  /** When something was last done before the moment that is shown; undefined when nothing was. */
  get lastActAt(): number | undefined {
    return this.current.inputs[this.head.entered - 1]?.at;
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
    this.work = 0;
  }

  private at(branch: Branch, at: number): Playhead {
    const head = this.keptBefore(branch, at);
    head.replayTo(branch, Math.min(at, branch.end.at));
    return head;
  }

  private keptBefore(branch: Branch, at: number): Playhead {
    const isEarlier = (kept: Kept): boolean => kept.at <= at && !isBefore(branch.end, kept);
    const from = branch.kept.findLast(isEarlier) ?? (branch.kept[0] as Kept);
    return new Playhead(this.secured(continueFrom(from.moment)), from.entered, from.pending);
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
  cut(entered: number, { at, after }: Position): void {
    this.fork({ at, after }, 'class', entered);
    this.head = this.at(this.current, at);
    this.current.lastChoice = this.cluster.kernel.choices.last;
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
    };
    this.all.push(this.current);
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
      keptFrom: this.quickFrom(),
      bytes: this.bytes(),
      limit: this.limit,
    };
  }

  // --- kept moments ----------------------------------------------------------------------------------------------

  /** One moment of the largest cluster takes half of what a small one has for all. */
  private get limit(): number {
    return HISTORY_BYTES * Math.ceil(this.cluster.kernel.machines.size / MACHINES_PER_LIMIT);
  }

  private last({ kept }: Branch): Kept {
    return kept[kept.length - 1] as Kept;
  }

  private isKeepingDue(): boolean {
    const messages = this.current.end.after - this.last(this.current).after;
    const every = this.isLarge ? LARGE : { workPerCost: WORK_PER_COST, messages: KEPT_EVERY_MESSAGES };
    return this.work >= Math.max(KEPT_EVERY_MS, this.cost * every.workPerCost) || messages >= every.messages;
  }

  /** Keeps the newest moment. */
  private keep(): void {
    const from = this.now();
    const { entered, pending, cluster } = this.head;
    const { kept } = this.current;
    const { at, after } = cluster.position;
    const before = kept[kept.length - 1];
    if (before?.at === at && before.after === after && before.entered === entered) return;
    const moment = cluster.moment();
    const bytes = moment.bytes + (after - (before?.after ?? after)) * MESSAGE_BYTES;
    kept.push({ at, after, moment, entered, pending, work: (before?.work ?? 0) + this.work, bytes });
    this.work = 0;
    const cost = this.now() - from;
    this.cost = this.isLarge ? cost : (3 * this.cost + cost) / 4;
    while (this.bytes() > this.limit && this.thinOut());
    this.changes++;
  }

  private bytes(): number {
    const counted = new Set<Kept>();
    let bytes = 0;
    for (const { kept } of this.all) {
      for (const moment of kept) {
        if (counted.has(moment)) continue;
        counted.add(moment);
        bytes += moment.bytes;
      }
    }
    return bytes;
  }

  /** Lets go of the moment that will be missed least; false when only firsts and lasts are left. */
  private thinOut(): boolean {
    let best: { kept: Kept; loss: number } | undefined;
    for (const branch of this.all) {
      const { kept } = branch;
      const isShown = branch === this.current;
      const end = this.last(branch).work;
      for (let i = 1; i < kept.length - 1; i++) {
        const [before, moment, after] = kept.slice(i - 1, i + 2) as [Kept, Kept, Kept];
        const age = 1 + (end - moment.work) / (this.isLarge ? LARGE_AGE_MS : QUICK_MS);
        const loss = ((after.work - before.work) / age) * (isShown ? 1 : 0.1);
        if (best === undefined || loss < best.loss) best = { kept: moment, loss };
      }
    }
    if (best === undefined) return false;
    for (const branch of this.all) branch.kept = branch.kept.filter((moment) => moment !== best.kept);
    return true;
  }

  /** Lets go of all kept moments but the first: every other one takes longer to reach. */
  forgetPast(): void {
    for (const branch of this.all) branch.kept.length = 1;
    this.changes++;
  }

  /** From when on every moment of this branch is quick to reach. */
  private quickFrom(): number {
    const { kept } = this.current;
    let i = kept.length - 1;
    while (i > 0 && (kept[i] as Kept).work - (kept[i - 1] as Kept).work <= QUICK_MS + this.cost * WORK_PER_COST) i--;
    return (kept[i] as Kept).at;
  }
}

/** What a branch has up to a position, with so many of its inputs. */
const upTo = ({ inputs, kept }: Branch, end: Position, entered: number): Pick<Branch, 'inputs' | 'kept' | 'end'> => ({
  inputs: inputs.slice(0, entered),
  kept: kept.filter((one) => !isBefore(end, one) && one.entered <= entered),
  end,
});

/** A name for the branch that begins with an act. */
function nameOf(title: string, known: readonly Branch[]): string {
  const name = title.slice(0, 40);
  let n = 1;
  while (known.some((branch) => branch.name === (n === 1 ? name : `${name} (${n})`))) n++;
  return n === 1 ? name : `${name} (${n})`;
}
