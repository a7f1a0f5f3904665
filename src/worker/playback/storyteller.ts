import { type Foresight, Lookahead } from '../../engine/cluster.ts';
import { type Beat, type Kept, LATE_STEP_MS, type Telling, type Told } from '../../model/protocol/story.ts';
import { isLarge } from '../../model/runs/sizes.ts';
import type { History } from '../../runs/history/history.ts';
import { Burst } from './burst.ts';
import { Motion, type Skip } from './pace.ts';
import { hasOutlived, type Line, StoryLines, type StoryPart, tellsAct } from './story-lines.ts';
import type { Stop } from './ticks.ts';

/** So many beats beyond the reader's are known at most: chaos has no end. */
const KNOWN_AHEAD = 40;

const STEP_KNOWN_MS = 5_000;

interface Answers {
  /** The page ends stories on their answers. */
  readonly isOn: boolean;
  /** The main steps that follow from that time, if an answer runs the same action anyway. */
  storyFrom(history: History, since: number): Foresight | undefined;
}

/** Tells stories: looks ahead in a copy of the cluster, and takes the real one from beat to beat when it is asked to. */
export class Storyteller {
  isOneByOne = false;
  /** Whether it was a running command that has last moved the clock between two steps. */
  isCarriedByCommand = false;
  answers: Answers | undefined;
  private readonly lines: StoryLines;
  private telling: Telling = 'gist';
  private line: Line | undefined;
  /** The beat that is told, or was last; -1 before the first. */
  private place = -1;
  /** Whether the place is still to be found, because the story is not yet known as far as this. */
  private isFinding = false;
  /** How many more beats were asked for. */
  private wanted = 0;
  /** The reader has asked for the end. */
  private isRushed = false;
  private isStill = false;
  /** While the story goes on by itself: whether it has to wait before a step. */
  private waitsBefore: ((beat: Beat) => boolean) | undefined;
  /** The last position that was given out. */
  private said: Told | undefined;
  private look: Foresight | undefined;
  private motion: Motion | undefined;
  private burst: Burst | undefined;
  private isHeld = false;

  constructor(post: (part: StoryPart) => void) {
    this.lines = new StoryLines(post);
  }

  // --- which story -----------------------------------------------------------------------------------------------

  /** Another run. */
  forget(): void {
    this.lines.clear();
    this.leave(undefined);
  }

  /** Whether the story has no step left that ends after that time. */
  isOverAt(now: number): boolean {
    return this.line === undefined || (this.line.isWhole && this.line.beats.every(({ to }) => to <= now));
  }

  /** Something was done to the cluster, which ends the story that was told. */
  end(history: History): void {
    const { branch, cluster } = history;
    const { now } = cluster;
    // Time may have been skipped further than the look ahead has come. The rest is found when somebody returns.
    const unseen = this.look && this.look.now < now && !history.isLarge ? this.line : undefined;
    this.lines.end(branch, now, unseen);
    this.leave(undefined);
  }

  /** What follows from what was just done is a new story. */
  begin(history: History): void {
    this.end(history);
    this.tellFrom(history, history.cluster.now);
  }

  /** What a command that only reads would leave of the present story. */
  keptAt(now: number): Kept {
    const { line } = this;
    if (line === undefined || this.isOverAt(now)) return 'steps';
    const place = line.beats.findLastIndex(({ to }) => to <= now);
    const stands = place < 0 ? line.keeps === 'sentence' : !hasOutlived(line, place, now, this.look?.now);
    return stands ? 'sentence' : 'steps';
  }

  /** The present story goes on from the one before. While that one's sentence stands, its own first step waits. */
  keep(kept: Kept): void {
    const { line } = this;
    if (line === undefined) return;
    line.keeps = kept;
    this.lines.write(line, [], undefined);
    if (kept !== 'sentence') return;
    this.wanted = 0;
    this.burst = undefined;
  }

  /** Time has jumped: finds the story that this moment belongs to, and where in it this is. */
  find(history: History): void {
    const { branch, cluster } = history;
    const { now } = cluster;
    const line = this.lines.at(branch, now);
    this.motion = undefined;
    // A burst goes on after a command that has fast-forwarded.
    if (history.isPast) this.burst = undefined;
    this.isCarriedByCommand = false;
    this.wanted = 0;
    this.isRushed = false;
    if (line === undefined) {
      // Nobody has told of it yet, as in a run that was opened: it began with what was done last.
      // In a large cluster, going through that again would take as long as it did the first time.
      const since = isLarge(cluster.options) ? undefined : history.lastActAt;
      this.leave(undefined);
      if (since !== undefined) this.tellFrom(history, since);
      else if (history.isPast || !cluster.settled) this.tellFrom(history, now);
    } else {
      if (line !== this.line) this.leave(line);
      if (!line.isWhole && this.look === undefined) {
        this.tellFrom(history, line.since);
        if (line.keeps) this.keep(line.keeps);
      }
    }
    this.isFinding = true;
    this.findPlace(now);
  }

  /** How much is told from now on; the present story is told anew. */
  tell(telling: Telling, history: History | undefined): void {
    if (telling === this.telling) return;
    this.telling = telling;
    if (history === undefined || this.line === undefined) return;
    this.tellFrom(history, this.line.since);
    this.isFinding = true;
  }

  /** Goes on with another story, or with none. */
  leave(line: Line | undefined): void {
    this.line = line;
    this.place = -1;
    this.isFinding = false;
    this.wanted = 0;
    this.isRushed = false;
    this.look = undefined;
    this.motion = undefined;
    this.burst = undefined;
    this.isCarriedByCommand = false;
  }

  /** Looks at what follows from a moment of this branch: that is the present story now. */
  tellFrom(history: History, since: number, leadsToAnswer = this.answers?.isOn === true): void {
    const recorded = this.telling === 'gist' ? this.answers?.storyFrom(history, since) : undefined;
    const { look, until } = recorded
      ? { look: recorded, until: Number.POSITIVE_INFINITY }
      : this.lookFrom(history, since, leadsToAnswer);
    this.leave(this.lines.begin(history.branch, { telling: this.telling, since, until, changes: look.changes }));
    this.look = look;
  }

  private lookFrom(
    history: History,
    since: number,
    leadsToAnswer: boolean,
  ): { readonly look: Foresight; readonly until: number } {
    const { copy, until } = history.ahead(since);
    return { look: new Lookahead(copy, this.telling, until, leadsToAnswer), until };
  }

  private findPlace(now: number): void {
    const { line } = this;
    if (line === undefined || !this.isFinding) return;
    this.place = line.beats.findLastIndex(({ to }) => to <= now);
    this.isFinding = !line.isWhole && this.place === line.beats.length - 1;
  }

  // --- what the reader asks for ----------------------------------------------------------------------------------

  /** Tells everything that is left, at once. */
  rush(history: History): void {
    if (this.line === undefined && !history.cluster.settled) this.begin(history);
    if (this.line === undefined) return;
    this.isRushed = true;
    this.goOn(Number.POSITIVE_INFINITY, true);
  }

  /** When the last step ends that is over by that time. It looks ahead as far as it needs to. */
  lastEndBy(history: History, latest: number): number {
    const { look, line } = this;
    // A step is known only when nothing more has joined it for a while.
    const isFarEnough = (): boolean => look === undefined || look.now > latest + STEP_KNOWN_MS;
    while (this.look !== undefined && !isFarEnough()) this.lookOn(history, isFarEnough);
    if (line?.isWhole && line.endsAt <= latest) return line.endsAt;
    return line?.beats.findLast(({ to }) => to <= latest)?.to ?? history.cluster.now;
  }

  /** Tells the next beat, or a later one; `still`: without its motion. */
  goOn(beats = 1, still = false, waitsBefore?: (beat: Beat) => boolean): void {
    this.waitsBefore = waitsBefore;
    this.burst = undefined;
    this.wanted += beats;
    this.isStill = still;
    this.isHeld = false;
    // What still moves is done at once, unless it is only to go on after a pause.
    if (beats > 0 || still) this.motion?.finish();
  }

  /** Lets the step that was just asked for run on into those that follow it, up to the cluster's next wait. */
  runOn(history: History): void {
    const { line } = this;
    if (line === undefined || !this.mayBurst || history.isPast) return;
    const asked = this.place + this.wanted;
    this.burst = new Burst(line, this.place < 0 || this.said?.isOutdated ? asked : this.place, history.cluster.now);
  }

  /** The reader's action is written by then. */
  expectWrite(at: number): void {
    if (this.burst !== undefined) this.burst.writtenAt = at;
  }

  /** The rest of the present story is told step by step. */
  noteStepping(): void {
    if (this.line !== undefined) this.line.isStepped = true;
    this.burst = undefined;
    this.isRushed = false;
  }

  /** A reader who wants details, or has asked for a step of the present story, is told one step at a time. */
  get mayBurst(): boolean {
    return this.line?.telling === 'gist' && !this.line.isStepped;
  }

  /** Where time has to go back to for a beat that was told: its place, and its moment. */
  earlier(to: 'previous' | number): { readonly place: number; readonly at: number } | undefined {
    const place = to === 'previous' ? this.place - 1 : to;
    const beat = this.line?.beats[place];
    // A beat that was paused on its way has not been told yet.
    if (place === this.place && this.isHeld && this.isMoving) return undefined;
    return beat === undefined || place > this.place ? undefined : { place, at: beat.to };
  }

  /** Of the present story. */
  get id(): number | undefined {
    return this.line?.id;
  }

  get beats(): readonly Beat[] {
    return this.line?.beats ?? [];
  }

  /** With more detail, even a command that only reads has steps. */
  get tellsMainSteps(): boolean {
    return this.telling === 'gist';
  }

  get told(): number {
    return this.place;
  }

  /** What the present step does not show yet. */
  get heldBack(): Beat['heldBack'] {
    return this.line?.beats[this.place]?.heldBack;
  }

  /** How many acts of this very moment have been told. A story that begins now begins with them again. */
  actsToldAt(now: number): number {
    if (this.line?.since !== now) return 0;
    return this.line.beats.slice(0, this.place + 1).filter((beat) => beat.to === now && tellsAct(beat)).length;
  }

  /** Time has gone back to the moment of that beat. */
  standAt(place: number): void {
    this.place = place;
    this.isFinding = false;
  }

  /** Time has gone on by itself: what happened meanwhile has been seen. */
  keepUp(now: number): void {
    const seenUntil = this.isCarriedByCommand ? now - LATE_STEP_MS : now;
    const place = this.line?.beats.findLastIndex(({ to }) => to <= seenUntil) ?? -1;
    if (!this.isFinding && place > this.place) this.place = place;
  }

  hold(): void {
    if (this.isInBurst) this.burst = undefined;
    this.isHeld = true;
    this.isRushed = false;
  }

  release(): void {
    this.isHeld = false;
  }

  // --- time ------------------------------------------------------------------------------------------------------

  /** Whether there is something to do: to look ahead, or to move. */
  get isBusy(): boolean {
    return this.isLooking || (this.motion !== undefined && !this.isHeld) || this.canGoOn || this.burstLingers;
  }

  /** Whether the reader has asked for a beat that is not known yet. */
  get keepsReaderWaiting(): boolean {
    const isAsked = this.canGoOn || (this.isInBurst && !this.isMoving);
    return isAsked && this.isLooking && this.line?.beats[this.place + 1] === undefined;
  }

  /** Whether a beat is under way. */
  get isMoving(): boolean {
    return this.motion !== undefined;
  }

  /** Whether a step has been asked for, and is not shown yet. */
  get isGoingOn(): boolean {
    return this.wanted > 0 || this.isMoving || this.isInBurst;
  }

  /** Whether nothing is left to tell. */
  get isTold(): boolean {
    return this.line === undefined || (this.line.isWhole && this.place >= this.line.beats.length - 1);
  }

  private get isLooking(): boolean {
    return this.look !== undefined && (this.line?.beats.length ?? 0) - this.place <= KNOWN_AHEAD;
  }

  private get canGoOn(): boolean {
    return this.motion === undefined && (this.wanted > 0 || this.burstGoesOn) && !this.isFinding;
  }

  private get burstGoesOn(): boolean {
    return this.burst?.goesOnFrom(this.place) === true;
  }

  private get burstLingers(): boolean {
    return this.burst?.lingersAt(this.place) === true && !this.isHeld;
  }

  /** Whether a burst is under way, or may turn out to be when the next step is known. */
  get isInBurst(): boolean {
    if (this.burst === undefined) return false;
    if (this.isMoving || this.wanted > 0 || this.burstGoesOn || this.burstLingers) return true;
    return this.look !== undefined && this.burst.mayGoOnFrom(this.place);
  }

  /** Virtual per real time, just now. */
  get rate(): number {
    return this.isHeld ? 0 : (this.motion?.rate ?? 0);
  }

  takeSkip(): Skip | undefined {
    return this.motion?.takeSkip();
  }

  /** Where in the story the cluster is. On the way to its end nothing stands long enough to be read: that is not told. */
  positionAt(now: number): Told | undefined {
    const { line, place, motion } = this;
    if (this.wanted === Number.POSITIVE_INFINITY && this.said?.story === line?.id) return this.said;
    const isLate = this.isCarriedByCommand && now - (line?.beats[place]?.to ?? now) <= LATE_STEP_MS;
    const isShown = motion === undefined && !(this.isInBurst && place >= 0);
    const isOutdated = isShown && !isLate && line !== undefined && hasOutlived(line, place, now, this.look?.now);
    const { head = Number.POSITIVE_INFINITY } = this.burst ?? {};
    const isInBurst = place > head || (place === head && !isShown && motion === undefined);
    this.said = line && {
      story: line.id,
      beat: place,
      isShown,
      ...(isInBurst && { burstFrom: head }),
      ...(isOutdated && { isOutdated }),
      ...(this.isRushed && isShown && { isRushed: true }),
    };
    return this.said;
  }

  /** Moves on by what belongs to so much real time, and looks ahead. */
  advance(history: History, realMs: number, stop: Stop): void {
    if (this.canGoOn) this.beginNext(history);
    const hasLingered = this.burstLingers;
    const dueAt = this.burst?.pass(realMs, this.isMoving) ?? 0;
    if (hasLingered && !this.burstLingers) history.cluster.publish();
    if (dueAt > history.cluster.now) history.advanceTo(dueAt, stop);
    if (this.motion !== undefined && !this.isHeld) this.move(history, this.motion, realMs, stop);
    if (this.isLooking) this.lookOn(history, stop);
    this.endStalledBurst(history);
  }

  /** To find that only retries follow, the copy runs for many minutes. The burst's last step is read meanwhile. */
  private endStalledBurst({ cluster }: History): void {
    const { look, line, burst } = this;
    const last = line?.beats[this.place];
    if (!look || !last || this.wanted > 0 || !this.keepsReaderWaiting) return;
    if (!burst?.isOverAfter(look.now - last.to - STEP_KNOWN_MS)) return;
    this.burst = undefined;
    cluster.publish();
  }

  private beginNext(history: History): void {
    const { line } = this;
    const beat = line?.beats[this.place + 1];
    const { now } = history.cluster;
    if (line === undefined || beat === undefined) {
      if (this.look !== undefined) return;
      // What was done next in the past begins the next story.
      const { until } = line ?? { until: Number.POSITIVE_INFINITY };
      const { wanted } = this;
      this.wanted = 0;
      // Where it has come to was not told on the way.
      if (wanted === Number.POSITIVE_INFINITY) history.cluster.publish();
      if (until === Number.POSITIVE_INFINITY || wanted === Number.POSITIVE_INFINITY) return;
      history.advanceTo(until);
      this.find(history);
      this.wanted = wanted;
      return;
    }
    if (this.waitsBefore?.(beat)) {
      this.wanted = 0;
      this.burst = undefined;
      history.cluster.publish();
      return;
    }
    this.place++;
    this.wanted = Math.max(0, this.wanted - 1);
    if (!this.burst?.takes(beat)) this.burst = undefined;
    const isLast = line.isWhole && this.place === line.beats.length - 1;
    this.motion = this.paced(new Motion(beat, now, isLast ? Math.max(beat.to, line.endsAt) : beat.to, this.isOneByOne));
    // Steps without motion would make a burst flicker. The page leaves out the dots instead.
    if (this.wanted > 0 || (this.isStill && this.burst === undefined)) this.motion.finish();
  }

  private paced(motion: Motion): Motion {
    if (this.burst) motion.fitInto(this.burst.shareOf(this.place));
    return motion;
  }

  private move(history: History, motion: Motion, realMs: number, stop: Stop): void {
    history.advanceTo(Math.max(motion.after(realMs), history.cluster.now), stop);
    if (history.cluster.now < motion.to) return;
    this.motion = undefined;
    this.moveToEnd(history.cluster.now);
    history.cluster.publish();
  }

  /** The last step may have begun before it was known what comes of it. */
  private moveToEnd(now: number): void {
    const { line } = this;
    const last = line?.beats.at(-1);
    if (!line?.isWhole || last === undefined || this.place < line.beats.length - 1) return;
    if (this.motion === undefined && now < line.endsAt) this.motion = this.paced(new Motion(last, now, line.endsAt));
  }

  private lookOn(history: History, stop: Stop): void {
    const { look, line } = this;
    if (look === undefined || line === undefined) return;
    const isWhole = look.goOn(stop);
    const first = line.beats.length;
    if (look.beats.length === first && !isWhole) return;
    this.lines.write(line, look.beats.slice(first), isWhole ? look : undefined);
    const { cluster } = history;
    if (isWhole) {
      this.look = undefined;
      this.moveToEnd(cluster.now);
    }
    this.findPlace(cluster.now);
    cluster.publish();
  }
}
