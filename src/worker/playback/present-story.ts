import { type Foresight, Lookahead } from '../../engine/cluster.ts';
import { type Beat, type Kept, LATE_STEP_MS, type Telling } from '../../model/protocol/story.ts';
import { isLarge } from '../../model/runs/sizes.ts';
import type { History } from '../../runs/history/history.ts';
import { hasOutlived, type Line, NO_LINE, StoryLines, type StoryPart, tellsAct } from './story-lines.ts';
import type { Stop } from './ticks.ts';

/** So many beats beyond the reader's are known at most: chaos has no end. */
const KNOWN_AHEAD = 40;
/** A step is known only when nothing more has joined it for so long. */
export const STEP_KNOWN_MS = 5_000;

interface Answers {
  /** The page ends stories on their answers. */
  readonly isOn: boolean;
  /** The main steps that follow from that time, if an answer runs the same action anyway. */
  storyFrom(history: History, since: number): Foresight | undefined;
}

interface Listener {
  onLeave(): void;
  /** The story's last step has been found. */
  onWhole(now: number): void;
}

/** Knows which story the cluster is in and where in it, and finds its steps in a copy. It never moves the clock. */
export class PresentStory {
  answers: Answers | undefined;
  line: Line = NO_LINE;
  /** It is there until the story is whole. */
  look: Foresight | undefined;
  /** The beat that is told, or was last; -1 before the first. */
  place = -1;
  /** Whether the place is still to be found, because the story is not yet known as far as this. */
  isFinding = false;
  /** Whether it was a running command that has last moved the clock between two steps. */
  isCarriedByCommand = false;
  /** Change it with `tell`. */
  telling: Telling = 'gist';
  private readonly lines: StoryLines;
  private readonly listener: Listener;

  constructor(post: (part: StoryPart) => void, listener: Listener) {
    this.lines = new StoryLines(post);
    this.listener = listener;
  }

  get id(): number | undefined {
    return this.line === NO_LINE ? undefined : this.line.id;
  }

  get next(): Beat | undefined {
    return this.line.beats[this.place + 1];
  }

  /** Whether nothing is left to tell. */
  get isTold(): boolean {
    return this.line.isWhole && this.next === undefined;
  }

  get isLooking(): boolean {
    return this.look !== undefined && this.line.beats.length - this.place <= KNOWN_AHEAD;
  }

  /** Another run. */
  forget(): void {
    this.lines.clear();
    this.leave();
  }

  /** Goes on with another story, or with none. */
  leave(line = NO_LINE): void {
    this.line = line;
    this.look = undefined;
    this.standAt(-1);
    this.isCarriedByCommand = false;
    this.listener.onLeave();
  }

  /** Something was done to the cluster, which ends the story that was told. */
  end({ branch, cluster: { now }, isLarge }: History): void {
    // Time may have been skipped further than the look ahead has come. The rest is found when somebody returns.
    this.lines.end(branch, now, this.look && this.look.now < now && !isLarge ? this.line : undefined);
    this.leave();
  }

  /** What follows from what was just done is a new story. */
  begin(history: History): void {
    this.end(history);
    this.tellFrom(history, history.cluster.now);
  }

  /** Looks at what follows from a moment of this branch: that is the present story now. */
  tellFrom(history: History, since: number, leadsToAnswer = this.answers?.isOn === true): void {
    const { telling } = this;
    let look = telling === 'gist' ? this.answers?.storyFrom(history, since) : undefined;
    let until = Number.POSITIVE_INFINITY;
    if (look === undefined) {
      const ahead = history.ahead(since);
      until = ahead.until;
      look = new Lookahead(ahead.copy, telling, until, leadsToAnswer);
    }
    this.leave(this.lines.begin(history.branch, { telling, since, until, changes: look.changes }));
    this.look = look;
  }

  wasToldFrom({ branch }: History, since: number): boolean {
    return this.lines.at(branch, since)?.since === since;
  }

  /** How much is told from now on; the present story is told anew. */
  tell(telling: Telling, history: History | undefined): void {
    if (telling === this.telling) return;
    this.telling = telling;
    if (history === undefined || this.line === NO_LINE) return;
    this.tellFrom(history, this.line.since);
    this.isFinding = true;
  }

  /** Time has jumped: finds the story that this moment belongs to, and where in it this is. */
  find(history: History): void {
    const { branch, cluster } = history;
    const line = this.lines.at(branch, cluster.now);
    this.isCarriedByCommand = false;
    if (line !== this.line) this.leave(line);
    if (line === undefined) {
      // Nobody has told of it yet, as in a run that was opened: it began with what was done last.
      // In a large cluster, going through that again would take as long as it did the first time.
      const since = isLarge(cluster.options) ? undefined : history.lastActAt;
      if (since !== undefined || history.isPast || !cluster.settled) this.tellFrom(history, since ?? cluster.now);
    } else if (!line.isWhole && this.look === undefined) {
      this.tellFrom(history, line.since);
      this.keep(line.keeps);
    }
    this.findPlace(cluster.now);
  }

  private findPlace(now: number): void {
    this.place = this.placeAt(now);
    this.isFinding = !this.line.isWhole && this.next === undefined;
  }

  private placeAt(now: number): number {
    return this.line.beats.findLastIndex(({ to }) => to <= now);
  }

  standAt(place: number): void {
    this.place = place;
    this.isFinding = false;
  }

  /** Time has gone on by itself: what happened meanwhile has been seen. */
  keepUp(now: number): void {
    if (this.isFinding) return;
    this.place = Math.max(this.place, this.placeAt(this.isCarriedByCommand ? now - LATE_STEP_MS : now));
  }

  /** Whether the story has no step left that ends after that time. */
  isOverAt(now: number): boolean {
    return this.line.isWhole && this.line.beats.every(({ to }) => to <= now);
  }

  /** What a command that only reads would leave of the present story. One that begins at this very moment is told again. */
  keptAt(now: number): Kept | undefined {
    const { line } = this;
    if (line.since === now) return line.keeps;
    if (this.isOverAt(now)) return 'steps';
    const place = this.placeAt(now);
    const stands = place < 0 ? line.keeps === 'sentence' : !hasOutlived(line, place, now, this.look?.now);
    return stands ? 'sentence' : 'steps';
  }

  /** The present story goes on from the one before. */
  keep(kept: Kept | undefined): void {
    if (this.line === NO_LINE || kept === this.line.keeps) return;
    this.line.keeps = kept;
    this.lines.write(this.line, [], undefined);
  }

  /** How many acts of this very moment have been told. A story that begins now begins with them again. */
  actsToldAt(now: number): number {
    if (this.line.since !== now) return 0;
    return this.line.beats.slice(0, this.place + 1).filter((beat) => beat.to === now && tellsAct(beat)).length;
  }

  /** Looks ahead until every step that is over by that time is known, and says when the last of them ends. */
  lastEndBy(history: History, latest: number): number {
    const { line } = this;
    const isFarEnough = (): boolean => this.look === undefined || this.look.now > latest + STEP_KNOWN_MS;
    while (!isFarEnough()) this.lookOn(history, isFarEnough);
    if (line.isWhole && line.endsAt <= latest) return line.endsAt;
    return line.beats[this.placeAt(latest)]?.to ?? history.cluster.now;
  }

  lookOn({ cluster }: History, stop: Stop): void {
    const { look, line } = this;
    if (look === undefined) return;
    const isWhole = look.goOn(stop);
    if (look.beats.length === line.beats.length && !isWhole) return;
    this.lines.write(line, look.beats.slice(line.beats.length), isWhole ? look : undefined);
    if (isWhole) {
      this.look = undefined;
      this.listener.onWhole(cluster.now);
    }
    if (this.isFinding) this.findPlace(cluster.now);
    cluster.publish();
  }
}
