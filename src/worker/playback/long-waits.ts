import type { Countdown } from '../../model/protocol/playback.ts';
import type { Beat } from '../../model/protocol/story.ts';
import type { Storyteller } from './storyteller.ts';

/** A story passes over a shorter wait by itself. */
export const LONG_WAIT_MS = 60_000;
/** The story takes over so long before a wait's end, because the first messages of its step are sent by then. */
const HANDOVER_MS = 1_000;
/** Two stories mean the same wait if its ends are no further apart. */
const SAME_END_MS = 2_000;

interface Wait {
  readonly story: number | undefined;
  /** The place of the step that follows it. */
  readonly beat: number;
  readonly until: number;
  isOver: boolean;
}

/** Keeps a story from passing over a long wait by itself. The cluster then goes through that wait in real time. */
export class LongWaits {
  private readonly story: Storyteller;
  private last: Wait | undefined;

  constructor(story: Storyteller) {
    this.story = story;
  }

  /** Whether the story has to wait before its next step. If so, the countdown has begun. */
  beginsBefore(beat: Beat, now: number): boolean {
    const begins = beat.from + (beat.laterMs ?? 0);
    // A step may also take long in itself, as the rest of a slow rollout does.
    const until = [
      { from: now, to: begins },
      { from: Math.max(now, begins), to: beat.to },
    ].find(({ from, to }) => to - from > LONG_WAIT_MS || this.isRestOfLast(now, to))?.to;
    if (until !== undefined) this.last = { story: this.story.id, beat: this.story.told + 1, until, isOver: false };
    return until !== undefined;
  }

  /** Each action begins a new story, which must not pass over the last minute of a countdown. */
  private isRestOfLast(now: number, until: number): boolean {
    const { last } = this;
    return last?.isOver === false && Math.abs(until - last.until) < SAME_END_MS && until - now > HANDOVER_MS;
  }

  /** While the story waits: the time at which it goes on. */
  get handoverAt(): number | undefined {
    const { last, story } = this;
    const stands = last !== undefined && last.story === story.id && last.beat === story.told + 1 && !story.isTold;
    return stands && !last.isOver ? last.until - HANDOVER_MS : undefined;
  }

  /** The story goes on, because the wait is over or the reader does not want to wait. */
  end(): void {
    if (this.last !== undefined) this.last.isOver = true;
  }

  /** Time has gone back, so the story comes to this wait anew. */
  rewind(): void {
    this.last &&= { ...this.last, story: undefined };
  }

  /** It stays while the wait is being skipped, so that the reader sees it run down. */
  countdownAt(now: number): Countdown | undefined {
    const { last, story } = this;
    if (last === undefined) return undefined;
    const { beat, until } = last;
    if (this.handoverAt !== undefined) return { beat, until };
    const isRunningDown = last.story === story.id && beat === story.told && story.isMoving && now < until;
    return isRunningDown ? { beat, until, isEnding: true } : undefined;
  }
}
