import { prefersReducedMotion } from '../../../client/client.ts';
import type { StopRun } from '../../../lessons/format/calls.ts';
import { isStepOfStop } from '../../../lessons/walk/visits.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import { stepperOf } from '../../session/calls.ts';
import type { Session } from '../../session/session.ts';
import { goToBeat, onceRead } from '../../session/story.ts';
import type { KnownStory } from '../../session/told-stories.ts';
import { playsWithoutBeats } from './standing.ts';
import { lessonStore, stopOf } from './store.ts';

/** Time without beats passes in steps over so long, so that requests and changes are seen. */
const GLIDE = { ms: 2_000, stepMs: 50 };
/** Where no beats are told, time passes at its real speed, but takes between a glide's time and this. */
const WATCHED_MS = { alone: 7_000, inRoom: 12_000 };

/** After a stop's last main step, the engine may look far beyond the stop for another beat: so long it is waited for. */
const LOOK_AHEAD_MS = 4_000;

/** Begins to wait, and returns a function that cancels the wait. */
type Wait = (done: () => void) => () => void;

const lookAheadTime: Wait = (done) => {
  const timer = setTimeout(done, LOOK_AHEAD_MS);
  return () => clearTimeout(timer);
};

/** Components that stop, restart and retry after a fault, and an early tally, would distract a room from its question. */
const ASIDES: readonly Beat['fact']['say'][] = [
  'parts-ended',
  'parts-started',
  'cut-off',
  'only-retries',
  'requests-counted',
];

const isPutToRoom = (session: Session): boolean =>
  stopOf(lessonStore(session).getState())?.question !== undefined && session.view.getState().presenting;

/** Whether the present stop passes over this step. */
export const isAside = (session: Session, { fact }: Beat): boolean => isPutToRoom(session) && ASIDES.includes(fact.say);

/** The picture of an idea shows neither a Lease nor how a fault is ended. */
const UNDRAWN: readonly Beat['fact']['say'][] = ['leaders-chosen', 'outside-told'];

/** How far a stop has been told. */
export interface TellingPlace {
  /** The index of the step in its story; -1 before the first. */
  readonly step: number;
  /** All steps have been told, and the rest of the stop's time is passing. */
  readonly isGliding?: boolean;
  readonly isPaused?: boolean;
  /** The cluster is at the moment at which the telling was left, which can be later than the end of its step. */
  readonly isResumed?: boolean;
}

/** Tells the stage's beats up to a moment, and then takes the cluster exactly there. */
export class Telling {
  private readonly session: Session;
  private readonly since: number;
  private readonly end: number;
  private readonly lastStepAt: number;
  private readonly shown: readonly string[] | undefined;
  private request: 'next' | 'all' | 'leave' | 'place' | undefined;
  /** Of the beat that is told; -1 before the first. */
  private place = -1;
  /** The reader has paused. A lesson that was never to go on by itself still plays each step that is asked for. */
  private isPaused = false;
  private isGliding = false;
  private wake = (): void => {};

  /** Beats of parts that are not `shown` are passed over. */
  constructor(session: Session, stopRun: StopRun | undefined, shown: readonly string[] | undefined) {
    this.session = session;
    this.since = stopRun?.since ?? 0;
    this.end = stopRun?.end ?? 0;
    this.lastStepAt = stopRun?.lastStepAt ?? 0;
    this.shown = shown;
  }

  /** The reader wants the next beat now, or all that is left, or no more of it. */
  hurry(request: 'next' | 'all' | 'leave'): void {
    if (this.request !== 'all' || request === 'leave') this.request = request;
    this.isPaused = false;
    this.wake();
  }

  get position(): TellingPlace {
    return { step: this.place, isGliding: this.isGliding, isPaused: this.isPaused, isResumed: true };
  }

  /** Begins with the next beat, or at the given place. */
  async run({ step, isGliding = false, isPaused = false, isResumed }: TellingPlace = { step: -1 }): Promise<void> {
    this.place = step;
    this.isPaused = isPaused;
    if (step >= 0 && !isGliding) this.request = 'place';
    const ends = [
      lessonStore(this.session).subscribe(({ auto }, before) => {
        if (auto !== before.auto) this.setPaused(auto === 'nothing');
        this.wake();
      }),
      ...[this.session.story, this.session.playback].map((store) => store.subscribe(() => this.wake())),
    ];
    const isWatched = playsWithoutBeats(lessonStore(this.session).getState());
    if (this.session.playback.getState().speed !== 'story') await this.runAtSpeed();
    else if (!isWatched && !isGliding) await this.tellBeats(isResumed ? step : undefined);
    this.isGliding = true;
    await this.glide(isWatched || (isPutToRoom(this.session) && this.place < 0));
    for (const end of ends) end();
  }

  /** Stops the cluster in the middle of a beat, or lets that beat go on. */
  private setPaused(isPaused: boolean): void {
    const wasPaused = this.isPaused;
    const { told } = this.session.story.getState();
    this.isPaused = isPaused;
    if (isPaused) this.session.source.pause();
    else if (wasPaused && told?.isShown === false) goToBeat(this.session, told.beat);
  }

  private get isOver(): boolean {
    return this.request === 'all' || this.request === 'leave';
  }

  private get goesOnByItself(): boolean {
    return lessonStore(this.session).getState().auto !== 'nothing' && !this.isStepwise;
  }

  private get isStepwise(): boolean {
    return stopOf(lessonStore(this.session).getState())?.stepwise === true && this.session.view.getState().presenting;
  }

  /** The step before the one that is shown; -1 if there is none. */
  get earlierPlace(): number {
    return this.ownStory?.beats.findLastIndex((beat, i) => i < this.place && this.tells(beat)) ?? -1;
  }

  /** The step after the one that is shown, if one is known. */
  get comingBeat(): Beat | undefined {
    return this.ownStory?.beats.find((beat, i) => i > this.place && this.tells(beat));
  }

  /** The last step of a stop that is over; -1 if there is none. Its story may have been skipped, or followed by another. */
  async findLastPlace(): Promise<number> {
    if (this.ownStory === undefined) this.session.source.seek(this.end - 1);
    const unsubscribe = this.session.story.subscribe(() => this.wake());
    await this.within(lookAheadTime, (isLate) =>
      this.ownStory ? this.ownStory.isWhole || this.areMainStepsKnown : isLate,
    );
    unsubscribe();
    return this.ownStory?.beats.findLastIndex((beat) => this.tells(beat)) ?? -1;
  }

  private get ownStory(): KnownStory | undefined {
    const { story } = this.session.story.getState();
    return story && story.since >= this.since && story.since < this.end ? story : undefined;
  }

  /** A story that has begun to arrive has no time limit until then, or a slow computer would lose steps. */
  private get areMainStepsKnown(): boolean {
    const { story } = this.session.story.getState();
    return story === undefined || (story.beats.at(-1)?.to ?? 0) >= this.lastStepAt;
  }

  private tells(beat: Beat): boolean {
    const { address, ledBy } = this.session.view.getState();
    if (ledBy === 'task' && address.startsWith('idea/') && UNDRAWN.includes(beat.fact.say)) return false;
    return isStepOfStop(beat, this.end, this.shown) && !isAside(this.session, beat);
  }

  private async tellBeats(resumed?: number): Promise<void> {
    for (;;) {
      await this.within(
        lookAheadTime,
        (isLate) => (isLate && this.areMainStepsKnown) || this.isOver || this.nextPlace() !== undefined,
      );
      await this.when(() => !this.isPaused);
      const place = this.nextPlace() ?? -1;
      if (this.isOver || place < 0) return;
      const { story: id, beat: before = -1 } = this.session.story.getState().told ?? {};
      const isBack = place < before;

      this.request = undefined;
      this.place = place;
      if (place !== resumed || place !== before) goToBeat(this.session, place);
      lessonStore(this.session).setState({ beat: this.session.story.getState().story?.beats[place] });
      await this.when(() => {
        const { told } = this.session.story.getState();
        return (
          this.isOver ||
          told === undefined ||
          told.story !== id ||
          ((isBack ? told.beat === place : told.beat >= place) && (told.isShown || this.request !== undefined))
        );
      });
      if (this.isOver) return;
      await this.within(
        (done) => onceRead(this.session, done),
        (isRead) => this.request !== undefined || (isRead && this.goesOnByItself),
      );
    }
  }

  /** The beat to tell next; -1 when none is left, undefined while that is not known. */
  private nextPlace(): number | undefined {
    const { story: present, told } = this.session.story.getState();
    const beats = present?.beats ?? [];
    if (this.request === 'place') return this.place < beats.length ? this.place : undefined;
    if (told === undefined) return -1;
    // After a seek to the stop's beginning, the engine takes a step that needs no time for told.
    const last = this.place < 0 && this.ownStory?.beats[told.beat]?.to === this.since ? -1 : told.beat;
    const place = beats.findIndex((beat, i) => i > last && this.tells(beat));
    if (place >= 0 || present?.isWhole || (beats.at(-1)?.to ?? 0) > this.end) return place;
    // The engine looks only so far ahead of what was told.
    return beats.length - told.beat > 30 ? beats.length - 1 : undefined;
  }

  private async within(wait: Wait, holds: (isOver: boolean) => boolean): Promise<void> {
    let isOver = false;
    const cancel = wait(() => {
      isOver = true;
      this.wake();
    });
    await this.when(() => holds(isOver));
    cancel();
  }

  private async runAtSpeed(): Promise<void> {
    if (lessonStore(this.session).getState().auto !== 'nothing') this.session.source.play();
    await this.when(() => this.request !== undefined || this.session.playback.getState().frameNow >= this.end);
    if (this.request !== 'leave') this.session.source.pause();
  }

  private async glide(isWatched: boolean): Promise<void> {
    // Step by step, the press after the last step shows the result at once.
    if (this.request === 'next' && !this.isStepwise) this.request = undefined;
    const from = this.session.playback.getState().frameNow;
    const isSeen = !prefersReducedMotion() && this.end - from > (isWatched ? 300 : 1_000);
    const mostMs = WATCHED_MS[this.session.view.getState().presenting ? 'inRoom' : 'alone'];
    const wholeMs = Math.max(GLIDE.ms, isWatched ? Math.min(this.end - from, mostMs) : 0);
    let began = performance.now();
    while (isSeen && this.request === undefined) {
      if (this.isPaused) {
        const pausedAt = performance.now();
        await this.when(() => !this.isPaused);
        began += performance.now() - pausedAt;
        continue;
      }
      // A slow machine shows fewer steps, and takes no longer.
      const share = (performance.now() - began + GLIDE.stepMs) / wholeMs;
      if (share >= 1) break;
      await stepperOf(this.session).call('run', 'pass', from + (this.end - from) * share);
      await new Promise((resolve) => setTimeout(resolve, GLIDE.stepMs));
    }
    if (this.request === 'leave') return;
    await stepperOf(this.session).passTo(this.end);
    // A beat that still moves is over with that.
    if (this.session.story.getState().told?.isShown === false) this.session.source.seek(this.end);
  }

  private when(holds: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      this.wake = () => holds() && resolve();
      this.wake();
    });
  }
}
