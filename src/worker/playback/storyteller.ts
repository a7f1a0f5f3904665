import { type Beat, type Kept, LATE_STEP_MS, type Told } from '../../model/protocol/story.ts';
import type { History } from '../../runs/history/history.ts';
import { Burst } from './burst.ts';
import { Motion } from './pace.ts';
import { PresentStory, STEP_KNOWN_MS } from './present-story.ts';
import { hasOutlived, type StoryPart } from './story-lines.ts';
import type { Stop } from './ticks.ts';

const ALL = Number.POSITIVE_INFINITY;

/** Takes the real cluster from beat to beat of the present story when it is asked to. */
export class Storyteller {
  readonly story: PresentStory;
  isOneByOne = false;
  /** Of the beat that is under way. */
  motion: Motion | undefined;
  /** How many more beats were asked for. */
  private wanted = 0;
  /** The reader has asked for the end. */
  private isRushed = false;
  private isStill = false;
  /** While the story goes on by itself: whether it has to wait before a step. */
  private waitsBefore: ((beat: Beat) => boolean) | undefined;
  /** The last position that was given out. */
  private said: Told | undefined;
  private burst: Burst | undefined;
  private isHeld = false;

  constructor(post: (part: StoryPart) => void) {
    this.story = new PresentStory(post, { onLeave: () => this.standStill(), onWhole: (now) => this.moveToEnd(now) });
  }

  private standStill(burst?: Burst): void {
    this.wanted = 0;
    this.isRushed = false;
    this.motion = undefined;
    this.burst = burst;
  }

  /** Time has jumped. A burst goes on after a command that has fast-forwarded. */
  find(history: History): void {
    this.standStill(history.isPast ? undefined : this.burst);
    this.story.find(history);
  }

  /** While the sentence of the story before stands, the first step of this one waits. */
  keep(kept: Kept | undefined): void {
    this.story.keep(kept);
    if (kept !== 'sentence') return;
    this.wanted = 0;
    this.burst = undefined;
  }

  /** Tells everything that is left, at once. */
  rush(history: History): void {
    if (this.story.id === undefined && !history.cluster.settled) this.story.begin(history);
    if (this.story.id === undefined) return;
    this.isRushed = true;
    this.goOn(ALL, true);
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
  runOn({ isPast, cluster }: History): void {
    const { line, place } = this.story;
    if (!this.mayBurst || isPast) return;
    this.burst = new Burst(line, place < 0 || this.said?.isOutdated ? place + this.wanted : place, cluster.now);
  }

  /** The reader's action is written by then. */
  expectWrite(at: number): void {
    if (this.burst !== undefined) this.burst.writtenAt = at;
  }

  /** The rest of the present story is told step by step. */
  noteStepping(): void {
    this.story.line.isStepped = true;
    this.burst = undefined;
    this.isRushed = false;
  }

  /** A reader who wants details, or has asked for a step of the present story, is told one step at a time. */
  get mayBurst(): boolean {
    return this.story.line.telling === 'gist' && !this.story.line.isStepped;
  }

  /** Where time has to go back to for a beat that was told: its place, and its moment. */
  earlier(to: 'previous' | number): { readonly place: number; readonly at: number } | undefined {
    const { line, place: present } = this.story;
    const place = to === 'previous' ? present - 1 : to;
    // A beat that was paused on its way has not been told yet.
    if (place > present || (place === present && this.isHeld && this.isMoving)) return undefined;
    return line.beats[place] && { place, at: line.beats[place].to };
  }

  hold(): void {
    if (this.isInBurst) this.burst = undefined;
    this.isHeld = true;
    this.isRushed = false;
  }

  release(): void {
    this.isHeld = false;
  }

  /** Whether there is something to do: to look ahead, or to move. */
  get isBusy(): boolean {
    return this.story.isLooking || (this.isMoving && !this.isHeld) || this.canGoOn || this.burstLingers;
  }

  /** Whether the reader has asked for a beat that is not known yet. */
  get keepsReaderWaiting(): boolean {
    const isAsked = this.canGoOn || (this.isInBurst && !this.isMoving);
    return isAsked && this.story.isLooking && this.story.next === undefined;
  }

  get isMoving(): boolean {
    return this.motion !== undefined;
  }

  /** Whether a step has been asked for, and is not shown yet. */
  get isGoingOn(): boolean {
    return this.wanted > 0 || this.isMoving || this.isInBurst;
  }

  private get canGoOn(): boolean {
    return !this.isMoving && (this.wanted > 0 || this.burstGoesOn) && !this.story.isFinding;
  }

  private get burstGoesOn(): boolean {
    return this.burst?.goesOnFrom(this.story.place) === true;
  }

  private get burstLingers(): boolean {
    return this.burst?.lingersAt(this.story.place) === true && !this.isHeld;
  }

  /** Whether a burst is under way, or may turn out to be when the next step is known. */
  private get isInBurst(): boolean {
    if (this.burst === undefined) return false;
    if (this.isMoving || this.wanted > 0 || this.burstGoesOn || this.burstLingers) return true;
    return this.story.look !== undefined && this.burst.mayGoOnFrom(this.story.place);
  }

  /** Virtual per real time, just now. */
  get rate(): number {
    return this.isHeld ? 0 : (this.motion?.rate ?? 0);
  }

  /** Where in the story the cluster is. On the way to its end nothing stands long enough to be read: that is not told. */
  positionAt(now: number): Told | undefined {
    const { id, line, place, look, isCarriedByCommand } = this.story;
    if (id === undefined) return undefined;
    if (this.wanted === ALL && this.said?.story === id) return this.said;
    const isLate = isCarriedByCommand && now - (line.beats[place]?.to ?? now) <= LATE_STEP_MS;
    const isShown = !this.isMoving && !(this.isInBurst && place >= 0);
    const isOutdated = isShown && !isLate && hasOutlived(line, place, now, look?.now);
    const { head = Number.POSITIVE_INFINITY } = this.burst ?? {};
    const isInBurst = place > head || (place === head && !isShown && !this.isMoving);
    this.said = {
      story: id,
      beat: place,
      isShown,
      ...(isInBurst && { burstFrom: head }),
      ...(isOutdated && { isOutdated }),
      ...(line.isOverrun && { isOverrun: true }),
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
    if (this.story.isLooking) this.story.lookOn(history, stop);
    this.endStalledBurst(history);
  }

  /** To find that only retries follow, the copy runs for many minutes. The burst's last step is read meanwhile. */
  private endStalledBurst({ cluster }: History): void {
    const { look, line, place } = this.story;
    const last = line.beats[place];
    if (!look || !last || this.wanted > 0 || !this.keepsReaderWaiting) return;
    if (!this.burst?.isOverAfter(look.now - last.to - STEP_KNOWN_MS)) return;
    this.burst = undefined;
    cluster.publish();
  }

  private beginNext(history: History): void {
    const { story } = this;
    const { line, next: beat } = story;
    if (beat === undefined) {
      if (story.look === undefined) this.passEnd(history);
    } else if (this.waitsBefore?.(beat)) {
      this.wanted = 0;
      this.burst = undefined;
      history.cluster.publish();
    } else {
      story.place++;
      this.wanted = Math.max(0, this.wanted - 1);
      if (!this.burst?.takes(beat)) this.burst = undefined;
      const to = story.isTold ? Math.max(beat.to, line.endsAt) : beat.to;
      this.motion = this.paced(new Motion(beat, history.cluster.now, to, this.isOneByOne));
      // Steps without motion would make a burst flicker. The page leaves out the dots instead.
      if (this.wanted > 0 || (this.isStill && this.burst === undefined)) this.motion.finish();
    }
  }

  /** In the past, what was done next begins the next story. */
  private passEnd(history: History): void {
    const { wanted } = this;
    const { until } = this.story.line;
    this.wanted = 0;
    // Where it has come to was not told on the way.
    if (wanted === ALL) history.cluster.publish();
    if (wanted === ALL || until === Number.POSITIVE_INFINITY) return;
    history.advanceTo(until);
    this.find(history);
    this.wanted = wanted;
  }

  private paced(motion: Motion): Motion {
    if (this.burst) motion.fitInto(this.burst.shareOf(this.story.place));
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
    const { line, isTold } = this.story;
    const last = line.beats.at(-1);
    if (isTold && last && !this.isMoving && now < line.endsAt)
      this.motion = this.paced(new Motion(last, now, line.endsAt));
  }
}
