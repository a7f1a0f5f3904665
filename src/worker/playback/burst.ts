import type { Beat } from '../../model/protocol/story.ts';
import { type Line, tellsAct } from './story-lines.ts';

/** Real time of a burst, however many steps it has. */
export const BURST_MS = 2_400;
/** Real time after which everything that the reader has written is in the cluster. */
export const WRITE_MS = 400;
/** Real time of one step in a burst, at least and at most. */
const STEP_MS = [30, 900] as const;
/** So many more steps are expected while the story is not known to its end. */
const UNKNOWN_STEPS = 2;
/** A cluster that waits for so long leaves the time to read the sentences before and after the wait. */
const WAIT_MS = 10_000;
/** A burst has the steps that begin within this virtual time, because chaos has no end. */
const SPAN_MS = 30_000;

/** Real time for which a burst stands still to learn whether its story ends or the cluster waits. */
const PATIENCE_MS = 500;

/** Real time for which a burst's sentence stands before that of its last step takes its place. */
const SHORTEST_MS = 1_000;

/** Whether the cluster itself has to wait before this step. A component's wait for its own old Lease is part of its restart. */
export const followsWait = ({ laterMs = 0, fact }: Beat): boolean =>
  laterMs >= WAIT_MS && !(fact.say === 'leaders-chosen' && fact.isAgain);

/** The steps between two waits of the cluster. They play through without stopping, under one sentence. */
export class Burst {
  /** The place of the step whose sentence stands meanwhile. */
  readonly head: number;
  /** Virtual time at which the reader's action has been written, once that is known. */
  writtenAt: number | undefined;
  private readonly line: Line;
  private readonly since: number;
  private leftMs = BURST_MS;
  private ageMs = 0;
  private stoodMs = 0;

  constructor(line: Line, head: number, since: number) {
    this.line = line;
    this.head = head;
    this.since = since;
  }

  /** Whether the step after this place is known to belong to the burst. */
  goesOnFrom(place: number): boolean {
    const next = this.line.beats[place + 1];
    return next !== undefined && this.takes(next) && !this.standsAtFault(place);
  }

  /** Whether a step after this place, of which none is known yet, could belong to the burst. */
  mayGoOnFrom(place: number): boolean {
    return this.line.beats[place + 1] === undefined && !this.standsAtFault(place);
  }

  /** A burst that reaches a wait at once would only flash its sentence. */
  lingersAt(place: number): boolean {
    return this.ageMs < SHORTEST_MS && place > this.head && this.line.beats[place + 1] !== undefined;
  }

  /** A fault that the cluster takes long to get over leaves the time to read its sentence. */
  private standsAtFault(place: number): boolean {
    const { beats, isWhole } = this.line;
    const beat = beats[place];
    if (beat === undefined || place !== this.head || !tellsAct(beat)) return false;
    return !isWhole || beats.some(followsWait);
  }

  takes(beat: Beat): boolean {
    return !followsWait(beat) && beat.from < this.since + SPAN_MS;
  }

  /** Whether it has stood still for too long, although nothing has followed its last step for this much virtual time. */
  isOverAfter(quietMs: number): boolean {
    return this.stoodMs >= PATIENCE_MS && quietMs >= WAIT_MS;
  }

  /** Real time for the step at this place. */
  shareOf(place: number): number {
    const coming = this.line.beats.slice(place);
    const end = coming.findIndex((beat) => !this.takes(beat));
    const steps = end >= 0 ? end : coming.length + (this.line.isWhole ? 0 : UNKNOWN_STEPS);
    const [least, most] = STEP_MS;
    return Math.min(most, Math.max(least, this.leftMs / Math.max(1, steps)));
  }

  /** Lets real time pass, and says how far the clock has to be by then, whether or not the steps are known. */
  pass(realMs: number, isMoving: boolean): number {
    const { since, writtenAt = since } = this;
    this.ageMs += realMs;
    if (isMoving) this.leftMs -= realMs;
    this.stoodMs = isMoving ? 0 : this.stoodMs + realMs;
    return this.ageMs >= WRITE_MS ? writtenAt : since + ((writtenAt - since) * this.ageMs) / WRITE_MS;
  }
}
