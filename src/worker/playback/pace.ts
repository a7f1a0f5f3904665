import type { Beat } from '../../model/protocol/story.ts';

/** Real time in which a flight that is told can be followed. */
const FLIGHT_MS = 400;
/** Real time that the motion of a beat takes, at least and at most, without the waits in it. */
const MOTION_MS = [900, 2_600] as const;
/** Real time of a wait in which nothing is told: a short one, and one of a second or more. */
const WAIT_MS = [150, 700] as const;
/** Real time in which a step's actor lights up, in which a message travels alone, and in which its answer comes back. */
const LIGHTS_UP_MS = 250;
const HOP_MS = 800;
const ANSWER_MS = 550;
/** More hops than these share their time, because the page takes a step for stalled after a few seconds. */
const MOST_HOPS = 3;
/** Real time in which the effect of a message is seen before its answer leaves. */
const EFFECT_MS = 250;
/** Requests are seen as fast as they come, for so long at most. */
const REQUESTS_MS = 4_000;
/** A wait longer than this is shortened. */
const SKIP_OVER_MS = 40;

/** Virtual time that was skipped. */
export interface Skip {
  readonly from: number;
  readonly to: number;
}

/** Undefined for a time so short that nobody would call it skipped. */
export const skipOf = (from: number, to: number): Skip | undefined =>
  to - from > SKIP_OVER_MS / 2 ? { from, to } : undefined;

/** A piece of virtual time, and the real time that it gets. */
interface Stretch extends Skip {
  readonly realMs: number;
  readonly isWait: boolean;
}

/**
 * How time runs while a beat is told: slowly while its messages fly, so that each can be followed, and quickly through
 * the waits between them.
 */
export class Motion {
  readonly to: number;
  private stretches: readonly Stretch[];
  private place = 0;
  /** Real time that the present stretch has had. */
  private spentMs = 0;
  private skipped: Skip | undefined;

  constructor(beat: Beat, now: number, to = beat.to, isOneByOne = false) {
    this.to = Math.max(now, to);
    this.stretches = (isOneByOne && !beat.isOfRequests ? oneByOne : stretchesOf)(beat, now, this.to);
  }

  /** Shortens it evenly, if it would take more real time than that. */
  fitInto(mostMs: number): void {
    const scale = mostMs / this.stretches.reduce((sum, { realMs }) => sum + realMs, 0);
    if (scale < 1) this.stretches = this.stretches.map((stretch) => ({ ...stretch, realMs: stretch.realMs * scale }));
  }

  /** Virtual per real time, just now. */
  get rate(): number {
    const stretch = this.stretches[this.place];
    return stretch === undefined ? 0 : (stretch.to - stretch.from) / stretch.realMs;
  }

  /** Virtual time after so much more real time. */
  after(realMs: number): number {
    let left = realMs;
    for (;;) {
      const stretch = this.stretches[this.place];
      if (stretch === undefined) return this.to;
      const { from, to, realMs: whole, isWait } = stretch;
      if (this.spentMs + left < whole) {
        this.spentMs += left;
        return from + ((to - from) * this.spentMs) / whole;
      }
      left -= whole - this.spentMs;
      this.spentMs = 0;
      this.place++;
      if (isWait) this.skipped = skipOf(from, to) ?? this.skipped;
    }
  }

  /** All of it at once. */
  finish(): void {
    this.after(Number.POSITIVE_INFINITY);
  }

  /** The last wait, once it is over; each is handed out once. */
  takeSkip(): Skip | undefined {
    const { skipped } = this;
    this.skipped = undefined;
    return skipped;
  }
}

function stretchesOf({ messages, isOfRequests }: Beat, now: number, to: number): readonly Stretch[] {
  if (isOfRequests && to > now) return [{ from: now, to, realMs: Math.min(to - now, REQUESTS_MS), isWait: false }];
  const flights = messages
    .map(({ sentAt, dueAt }) => ({ from: Math.max(sentAt, now), to: Math.min(dueAt, to), ms: dueAt - sentAt }))
    .filter((flight) => flight.to > flight.from && flight.ms > 0);
  const edges = [...new Set([now, to, ...flights.flatMap((flight) => [flight.from, flight.to])])].sort((a, b) => a - b);
  const flying: Stretch[] = [];
  const stretches = edges.slice(1).map((edge, i): Stretch => {
    const from = edges[i] as number;
    const inAir = flights.filter((flight) => flight.from <= from && flight.to >= edge);
    if (inAir.length === 0) return { from, to: edge, realMs: waitOf(edge - from), isWait: true };
    // The quickest of them decides: it is to be followed too.
    const realMs = Math.max(...inAir.map(({ ms }) => ((edge - from) / ms) * FLIGHT_MS));
    const stretch = { from, to: edge, realMs, isWait: false };
    flying.push(stretch);
    return stretch;
  });
  const motionMs = flying.reduce((sum, { realMs }) => sum + realMs, 0);
  const [least, most] = MOTION_MS;
  const scale = Math.min(most, Math.max(least, motionMs)) / Math.max(1, motionMs);
  return stretches.map((stretch) => (stretch.isWait ? stretch : { ...stretch, realMs: stretch.realMs * scale }));
}

/** The actor lights up, each hop travels alone, and the effect is seen before the answer comes back. */
function oneByOne({ hops = [] }: Beat, now: number, to: number): readonly Stretch[] {
  const stretches: Stretch[] = [];
  let at = now;
  const add = (until: number, realMs: number, isWait: boolean): void => {
    const end = Math.min(Math.max(at, until), to);
    stretches.push({ from: at, to: end, realMs, isWait });
    at = end;
  };
  const hopMs = HOP_MS * Math.min(1, MOST_HOPS / hops.filter(({ isAnswer }) => !isAnswer).length);
  for (const [i, hop] of hops.entries()) {
    const pauseMs = hop.isAnswer ? EFFECT_MS : i === 0 ? LIGHTS_UP_MS : 0;
    if (hop.to <= now) continue;
    if (hop.from > at) add(hop.from, Math.max(pauseMs, waitOf(hop.from - at)), true);
    else if (pauseMs > 0) add(at, pauseMs, false);
    add(hop.to, hop.isAnswer ? ANSWER_MS : hopMs, false);
  }
  if (to > at) add(to, waitOf(to - at), true);
  return stretches;
}

const waitOf = (length: number): number =>
  length <= SKIP_OVER_MS ? Math.max(1, length) : WAIT_MS[length < 1_000 ? 0 : 1];
