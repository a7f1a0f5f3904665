import { bytesBeside, type Moment, type SimulatedCluster } from '../../engine/cluster.ts';
import type { Branch, Kept } from './branch.ts';
import { isBefore, type Playhead } from './playhead.ts';

/** Memory for the past of all branches together; beyond it moments are thinned out, the oldest most. */
export const HISTORY_BYTES = 96 * 2 ** 20;
/** The log of messages grows for hours, and takes up to so much of that. A large cluster's log comes on top. */
const MOST_LOG_BYTES = 64 * 2 ** 20;
/** When memory is short, messages with their whole bodies get this share of it. */
const WHOLE_LOG_SHARE = 1 / 4;
/** When memory is short, checkpoints from before so many inputs keep only what a replay needs. */
const RECENT_INPUTS = 16;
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
/** A large cluster has too many rows to compare. Each message before a moment adds about so much to it; measured. */
const MESSAGE_BYTES = 180;

/** Decides which moments of a run's branches are kept, within a limit of memory. */
export class Checkpoints {
  /** Engine work since the last kept moment, in ms. */
  work = 0;
  /** What keeping a moment has cost lately, in ms. */
  private cost = 0;
  private readonly all: readonly Branch[];
  private readonly now: () => number;
  private readonly isLarge: boolean;

  constructor(all: readonly Branch[], realNow: () => number, isLarge: boolean) {
    this.all = all;
    this.now = realNow;
    this.isLarge = isLarge;
  }

  /** One moment of the largest cluster takes half of what a small one has for all. */
  limitFor(cluster: SimulatedCluster): number {
    return HISTORY_BYTES * Math.ceil(cluster.kernel.machines.size / MACHINES_PER_LIMIT);
  }

  private last({ kept }: Branch): Kept {
    return kept[kept.length - 1] as Kept;
  }

  isDue(branch: Branch, fewer = 1): boolean {
    const messages = branch.end.after - this.last(branch).after;
    const every = this.isLarge ? LARGE : { workPerCost: WORK_PER_COST, messages: KEPT_EVERY_MESSAGES };
    const workMs = Math.max(KEPT_EVERY_MS, this.cost * every.workPerCost);
    return this.work >= fewer * workMs || messages >= fewer * every.messages;
  }

  /** Keeps the newest moment of the branch that is shown, unless it has been kept already. */
  keep(shown: Branch, { entered, pending, cluster }: Playhead): boolean {
    const from = this.now();
    const { kept } = shown;
    const { at, after } = cluster.position;
    const before = kept[kept.length - 1];
    if (before?.at === at && before.after === after && before.entered === entered) return false;
    const moment = cluster.moment();
    const bytes = this.bytesAfter(before, moment, after);
    kept.push({ at, after, moment, entered, pending, work: (before?.work ?? 0) + this.work, bytes });
    this.work = 0;
    const cost = this.now() - from;
    this.cost = this.isLarge ? cost : (3 * this.cost + cost) / 4;
    this.makeRoom(shown, cluster);
    return true;
  }

  /** Keeps the moment that a replay has come to in a gap between two checkpoints, after so much work. */
  fillGap(branch: Branch, { entered, pending, cluster }: Playhead, workMs: number): void {
    const { kept } = branch;
    const { position } = cluster;
    const place = kept.findLastIndex((one) => isBefore(one, position) && one.entered <= entered);
    const before = kept[place];
    if (before === undefined) return;
    const moment = cluster.moment();
    const bytes = this.bytesAfter(before, moment, position.after);
    const work = Math.min(before.work + workMs, kept[place + 1]?.work ?? Number.POSITIVE_INFINITY);
    kept.splice(place + 1, 0, { ...position, moment, entered, pending, work, bytes });
    this.makeRoom(branch, cluster);
  }

  /** About how long a replay of the whole branch would take, in ms. */
  workOf(branch: Branch): number {
    return this.last(branch).work + this.work;
  }

  /** Asking for the moment of a checkpoint that is made on demand would make it. */
  private bytesAfter(before: Kept | undefined, moment: Moment, after: number): number {
    if (this.isLarge) return moment.bytes + (after - (before?.after ?? after)) * MESSAGE_BYTES;
    return before?.bytes ? bytesBeside(moment, before.moment) : moment.bytes;
  }

  /** About what the past of the shown cluster's run takes. */
  bytes({ kernel }: SimulatedCluster): number {
    const counted = new Set<Kept>();
    let bytes = this.isLarge ? 0 : Math.min(MOST_LOG_BYTES, kernel.log.bytes);
    for (const { kept } of this.all) {
      for (const moment of kept) {
        if (counted.has(moment)) continue;
        counted.add(moment);
        bytes += moment.bytes;
      }
    }
    return bytes;
  }

  private makeRoom(shown: Branch, cluster: SimulatedCluster): void {
    if (this.bytes(cluster) > this.limitFor(cluster)) this.lightenOld(shown, cluster);
    while (this.bytes(cluster) > this.limitFor(cluster) && this.thinOut(shown));
  }

  /**
   * A moment holds on to more than itself: to the moments before the user's last acts, which experiments start from, and
   * to the messages of a log that an undo or a seek has left behind. Without this, each act would cost memory for good.
   */
  private lightenOld({ inputs }: Branch, cluster: SimulatedCluster): void {
    const { kernel } = cluster;
    const since = inputs.at(-RECENT_INPUTS)?.at ?? 0;
    const taken = this.all.flatMap(({ kept }) => kept.filter(({ bytes }) => bytes > 0));
    const inUse = new Set([kernel.log, ...taken.filter(({ at }) => at >= since).map(({ moment }) => moment.log.log)]);
    for (const old of taken.filter(({ at }) => at < since)) {
      const { dump, log, objectLimit, choices, bytes } = old.moment;
      old.moment = { dump, log, objectLimit, choices, bytes };
    }
    const logs = new Set(taken.map(({ moment }) => moment.log.log));
    // In a large cluster, a single act causes more messages than would stay whole.
    if (!this.isLarge) kernel.log.packEarly(WHOLE_LOG_SHARE * this.limitFor(cluster), logs);
    for (const log of logs) {
      if (inUse.has(log)) continue;
      log.forgetHeartbeats();
      log.forgetAsMuchAs(kernel.log);
    }
  }

  /** Lets go of the moment that will be missed least; false when none can go. */
  private thinOut(shown: Branch): boolean {
    const gone = this.leastMissed(shown);
    if (gone === undefined) return false;
    const counted = new Set<Kept>();
    for (const branch of this.all) {
      const place = branch.kept.indexOf(gone);
      if (place < 0) continue;
      const next = branch.kept[place + 1];
      // The next one now holds alone what the two have shared.
      if (next && !this.isLarge && !counted.has(next)) {
        next.bytes = this.bytesAfter(branch.kept[place - 1], next.moment, next.after);
        counted.add(next);
      }
      branch.kept = branch.kept.toSpliced(place, 1);
    }
    return true;
  }

  /** Each undo leaves a branch behind, so a branch's last moment can go too, once it has no other of its own. */
  private leastMissed(shown: Branch): Kept | undefined {
    const ofShown = new Set(shown.kept);
    let best: { kept: Kept; loss: number } | undefined;
    for (const branch of this.all) {
      const { kept } = branch;
      const isShown = branch === shown;
      const end = Math.max(this.last(branch).work, this.last(shown).work);
      for (let i = 1; i < kept.length; i++) {
        const [before, moment, after] = kept.slice(i - 1, i + 2) as [Kept, Kept, Kept?];
        const mayGo = isShown ? after !== undefined : !ofShown.has(moment) && (after || ofShown.has(before));
        if (!mayGo) continue;
        const age = 1 + (end - moment.work) / (this.isLarge ? LARGE_AGE_MS : QUICK_MS);
        const loss = (((after ?? moment).work - before.work) / age) * (isShown ? 1 : 0.1);
        if (best === undefined || loss < best.loss) best = { kept: moment, loss };
      }
    }
    return best?.kept;
  }

  /** From when on every moment of this branch is quick to reach. */
  quickFrom({ kept }: Branch): number {
    let i = kept.length - 1;
    while (i > 0 && (kept[i] as Kept).work - (kept[i - 1] as Kept).work <= QUICK_MS + this.cost * WORK_PER_COST) i--;
    return (kept[i] as Kept).at;
  }
}
