import type { Countdown } from '../../model/protocol/playback.ts';
import { AFTERWORDS, type Beat } from '../../model/protocol/story.ts';
import type { Storyteller } from './storyteller.ts';

/** A story passes over a shorter wait by itself. */
export const LONG_WAIT_MS = 60_000;
/** The story takes over so long before a wait's end, because the first messages of its step are sent by then. */
const HANDOVER_MS = 1_000;
/** Two stories mean the same wait if its ends are no further apart. */
const SAME_END_MS = 2_000;

/** These steps report that what has failed still fails. */
const STILL_FAILING: ReadonlySet<Beat['fact']['say']> = new Set([
  'rollout-stuck',
  'again',
  'app-stuck',
  'drain-blocked',
  ...AFTERWORDS,
]);

/** The end of a rollout is nothing to wait for if the app is stuck afterwards. */
function tellOnlyOfFailure(beats: readonly Beat[]): boolean {
  const stuck = beats.flatMap(({ fact }) => (fact.say === 'app-stuck' ? fact.app : []));
  return beats.every(
    ({ fact }) => STILL_FAILING.has(fact.say) || (fact.say === 'rollout-done' && stuck.includes(fact.app)),
  );
}

interface Wait extends Pick<Countdown, 'beat' | 'until' | 'say' | 'reason'> {
  readonly story: number | undefined;
  /** It was taken over from the story before, and the present one has yet to come to it. */
  readonly inherited?: Pick<Countdown, 'followsResult'> | undefined;
  isOver: boolean;
}

/** Keeps a story from passing over a long wait by itself. The cluster then goes through that wait in real time. */
export class LongWaits {
  private readonly teller: Storyteller;
  private last: Wait | undefined;

  constructor(teller: Storyteller) {
    this.teller = teller;
  }

  /** Whether the story has to wait before its next step. If so, the countdown has begun. */
  beginsBefore(beat: Beat, now: number): boolean {
    const { last } = this;
    const { story } = this.teller;
    const begins = beat.from + (beat.laterMs ?? 0);
    // A step may also take long in itself, as the rest of a slow rollout does.
    const until = [
      { from: now, to: begins },
      { from: Math.max(now, begins), to: beat.to },
    ].find(({ from, to }) => to - from > LONG_WAIT_MS || this.isRestOfLast(now, to))?.to;
    if (until === undefined) {
      if (last?.inherited) this.leave();
      return false;
    }
    // The last seconds of a wait are too short for a story to name their reason.
    const reason = beat.wait ?? (this.isRestOfLast(now, until) ? last?.reason : undefined);
    this.last = { story: story.id, beat: story.place + 1, until, say: beat.fact.say, reason, isOver: false };
    return true;
  }

  /** Each action begins a new story, which must not pass over the last minute of a countdown. */
  private isRestOfLast(now: number, until: number): boolean {
    const { last } = this;
    return last?.isOver === false && Math.abs(until - last.until) < SAME_END_MS && until - now > HANDOVER_MS;
  }

  /** While the story waits: the time at which it goes on. */
  get handoverAt(): number | undefined {
    const { last } = this;
    return last?.isOver === false && this.standsBefore(last) ? last.until - HANDOVER_MS : undefined;
  }

  private standsBefore(wait: Wait): boolean {
    const { story } = this.teller;
    return wait.story === story.id && wait.beat === story.place + 1 && !story.isTold;
  }

  /**
   * Even a read shifts later messages a little, so it begins a new story, which takes a while to come to the same wait.
   * The countdown of the story before stands until then.
   */
  inherit({ followsResult }: Countdown): void {
    this.last &&= { ...this.last, story: this.teller.story.id, beat: 0, inherited: { followsResult } };
  }

  get isInherited(): boolean {
    return this.last?.inherited !== undefined && this.handoverAt !== undefined;
  }

  /** The story goes on, because the wait is over or the reader does not want to wait. */
  end(): void {
    if (this.last !== undefined) this.last.isOver = true;
  }

  /** Time has gone back or the cluster was changed, so the story has to come to this wait anew. */
  leave(): void {
    this.last &&= { ...this.last, story: undefined, inherited: undefined };
  }

  /** It stays while the wait is being skipped, so that the reader sees it run down. */
  countdownAt(now: number): Countdown | undefined {
    const { last } = this;
    const { story, isMoving, isBusy } = this.teller;
    if (last === undefined || last.story !== story.id) return undefined;
    const { beat, until, say, reason, inherited, isOver } = last;
    const isRunningDown = beat === story.place && isMoving && now < until;
    const stands = this.standsBefore(last) && (!isOver || (inherited !== undefined && isBusy));
    if (!stands && !isRunningDown) return undefined;
    const followsResult = inherited?.followsResult ?? tellOnlyOfFailure(story.line.beats.slice(beat));
    return { beat, until, say, reason, followsResult, ...((isOver || isRunningDown) && { isEnding: true }) };
  }
}
