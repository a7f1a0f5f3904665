import { changingCommandsIn, type Message, ranLinesIn } from '../../engine/cluster.ts';
import type { Forward } from '../../model/protocol/forward.ts';
import type { Playback, Speed } from '../../model/protocol/playback.ts';
import { hasWritten } from '../../model/protocol/ran-line.ts';
import type { Beat, Kept, Told } from '../../model/protocol/story.ts';
import type { History } from '../../runs/history/history.ts';
import { FastForward } from './fast-forward.ts';
import { LongWaits } from './long-waits.ts';
import { type Skip, skipOf } from './pace.ts';
import type { PresentStory } from './present-story.ts';
import { Results } from './results.ts';
import type { StoryPart } from './story-lines.ts';
import { Storyteller } from './storyteller.ts';

/** Real time between ticks: about one per animation frame. */
export const TICK_MS = 16;
/**
 * The same at 1×, where a message is over before the eye could follow it, and above 1× in a large cluster, where each
 * frame costs much; and with only heartbeats and requests.
 */
const REAL_TIME_TICK_MS = 48;
const CALM_TICK_MS = 80;
/** How far a step looks for the next visible message. */
const STEP_LIMIT_MS = 600_000;
/** A command waits so long for the look ahead, and then goes on beside it: a loop has no end to look at. */
const COMMAND_WAITS_MS = 300;

/** An act that takes longer than this, in virtual time, is waiting for something that its story should tell. */
const INTERRUPTION_MS = 250;

/** In a paused cluster a command gets this much virtual time to answer. One that needs more waits for Play. */
const ANSWER_MS = 3_000;

interface TypedCommand {
  readonly terminal: string;
  readonly at: number;
}

/** The story that a command has ended, for as long as that command may turn out only to read. */
interface EndedStory {
  readonly kept: Kept | undefined;
  readonly told: Told | undefined;
  readonly isStepped: boolean;
  /** The id of the story that the command has begun. */
  readonly next: number | undefined;
}

/** How virtual time goes on: beat by beat, at a speed, or in steps. */
export class Player {
  playing = false;
  /** Whether time goes on for real programs that talk to the cluster: then nothing else moves it. */
  isVisited: () => boolean = () => false;
  /** Whether the steps between two waits of the cluster play through as a burst while the clock runs. */
  hasBursts: () => boolean = () => false;
  /** Whether a long wait is a countdown. Otherwise a script sets the pace, and the story passes over every wait. */
  hasCountdowns: () => boolean = () => false;
  readonly teller: Storyteller;
  readonly story: PresentStory;
  private readonly waits: LongWaits;
  readonly results = new Results();
  private readonly fastForward: FastForward;
  /** Change it with `setSpeed`. */
  speed: Speed = 'story';
  /** For how long a command has stood still because its story is not known yet. */
  private lookedMs = 0;
  /** While a step is made: where it began. */
  private steppedFrom: number | undefined;
  /** The command for which a paused cluster runs. */
  private command: TypedCommand | undefined;
  /** How many commands had changed the cluster when the present story began. */
  private changesBefore = 0;
  private ended: EndedStory | undefined;

  constructor(tell: (part: StoryPart) => void, nothingAhead = (): void => {}) {
    this.teller = new Storyteller(tell);
    this.story = this.teller.story;
    this.waits = new LongWaits(this.teller);
    this.fastForward = new FastForward({
      findStory: (history) => this.findStory(history),
      tellFromHere: (history) => {
        if (this.speed === 'story') this.begin(history, false);
        return this.speed === 'story';
      },
      nothingAhead,
    });
  }

  /** Whether time moves, or is going to. */
  isGoing(history: History): boolean {
    if (this.isHurrying) return true;
    if (this.isVisited()) return this.teller.isBusy;
    if (this.command !== undefined) return true;
    return this.teller.isBusy || (this.playing && (this.speed !== 'story' || this.isWaitedFor(history)));
  }

  /**
   * A story waits for its reader, and at its end time stands still. But a command that still runs is not to wait, nor
   * are users when nothing is left to tell, nor a countdown: then time goes on as theirs does.
   */
  private isWaitedFor(history: History): boolean {
    if (this.speed !== 'story' || !this.playing) return false;
    return this.isCountingDown || this.hasCommandToRun(history) || (this.story.isTold && history.cluster.isAsked);
  }

  get isCountingDown(): boolean {
    return this.speed === 'story' && this.waits.handoverAt !== undefined && this.hasCountdowns() && !this.isVisited();
  }

  /** A command whose output the reader has seen already leaves the clock to its story. */
  private hasCommandToRun(history: History): boolean {
    const isSeen = history.isPast || this.results.aheadOf(history)?.copy.isTypedIn === false;
    return history.cluster.isTypedIn && (!isSeen || this.story.isTold);
  }

  /** Whether the reader waits for a result or for a later time. */
  get isHurrying(): boolean {
    return this.results.isBusy || this.fastForward.isBusy;
  }

  forward(history: History, by: Forward): void {
    const { story, teller, fastForward } = this;
    this.command = undefined;
    this.results.stopWaiting();
    if (by !== 'next') fastForward.to(history, (fastForward.endsAt ?? history.cluster.now) + by);
    else if (this.speed === 'story' && !story.isTold && !this.isVisited()) teller.goOn(1, true);
    else fastForward.toNextThing(history);
  }

  /** The clock stays where it has come to. */
  stopHurrying(history: History): void {
    this.results.stopWaiting();
    if (this.fastForward.cancel()) this.findStory(history);
  }

  /** Real time until the next tick. */
  tickMs({ cluster, isLarge }: History): number {
    if (this.isHurrying) return this.results.holdsClock || this.fastForward.isBusy ? 0 : TICK_MS;
    const isRealTime = this.speed === 1 || this.speed === 'story' || (isLarge && this.speed > 1);
    if (!isRealTime || this.teller.isBusy || this.isVisited() || cluster.isTypedIn) return TICK_MS;
    return cluster.settled ? CALM_TICK_MS : REAL_TIME_TICK_MS;
  }

  setSpeed(speed: Speed, history: History | undefined): void {
    const isTold = speed === 'story' && this.speed !== 'story';
    this.speed = speed;
    if (speed !== 'story') this.teller.hold();
    if (isTold && this.playing) this.teller.release();
    if (isTold && history !== undefined) this.teller.find(history);
  }

  /** Time has jumped. Looking ahead in a large cluster is too much work for a story that nobody reads. */
  findStory(history: History): void {
    if (history.isPast) this.waits.leave();
    this.command = undefined;
    this.fastForward.cancel();
    this.results.stopWaiting();
    if (this.speed === 'story' || !history.isLarge) this.teller.find(history);
    else this.story.leave();
  }

  play(): void {
    this.playing = true;
    this.command = undefined;
    // At a fixed speed, the rest of a story must not carry the clock minutes ahead.
    if (this.speed === 'story') this.teller.release();
  }

  pause(): void {
    this.playing = false;
    this.command = undefined;
    this.teller.hold();
  }

  /** Lets a paused cluster run until the command that was just typed has answered. It stays paused. */
  answerCommand(history: History, terminal: string): void {
    if (this.playing || this.isVisited() || !history.cluster.isTypedIn) return;
    // The first step of the story may be minutes away, so it is not told unasked.
    if (this.speed === 'story') this.teller.find(history);
    this.command = { terminal, at: history.cluster.now };
  }

  private advanceCommand(history: History, { terminal, at }: TypedCommand, realMs: number, stop: () => boolean): void {
    const { cluster } = history;
    const latest = at + ANSWER_MS;
    const waitsForReader = (): boolean => {
      const { waitsFor, download } = cluster.terminal(terminal, Number.MAX_SAFE_INTEGER);
      return waitsFor === 'editor' || waitsFor === 'line' || download !== undefined;
    };
    const hasAnswered = (): boolean => cluster.now > at && (!cluster.isTypedIn || waitsForReader());
    history.advanceTo(Math.min(cluster.now + realMs, latest), () => hasAnswered() || stop());
    if (hasAnswered() || cluster.now >= latest) this.command = undefined;
  }

  /** The user did something; with `still` the first beat of what follows is told at once. */
  begin(history: History, still?: boolean): void {
    if (this.speed !== 'story') {
      this.story.end(history);
      return;
    }
    const { story, teller } = this;
    const { now } = history.cluster;
    const told = story.actsToldAt(now);
    const mayOnlyRead = this.mayOnlyRead(history);
    const countdown = this.isCountingDown && mayOnlyRead && this.waits.countdownAt(now);
    const kept = countdown ? 'steps' : story.keptAt(now);
    const isTried = mayOnlyRead && this.results.holdsClock && story.id !== undefined;
    const before = isTried ? { kept, told: teller.positionAt(now), isStepped: !teller.mayBurst } : undefined;
    this.changesBefore = changingCommandsIn(history.cluster.kernel);
    story.begin(history);
    this.ended = before && { ...before, next: story.id };
    if (countdown) this.waits.inherit(countdown);
    if (still !== undefined && !this.isVisited()) this.goOn(history, told + 1, still);
    // A saved file needs no trial: it never changes the cluster.
    if (mayOnlyRead && !this.results.holdsClock && this.hasCountdowns()) teller.keep(kept);
  }

  /**
   * Of the last input. What a command does is known before the clock goes on, if it is tried in a copy. With more detail
   * than the main steps, even a read has steps of its own.
   */
  private mayOnlyRead({ script, cluster }: History): boolean {
    const { input, at } = script.inputs.at(-1) ?? {};
    const isTried = input !== undefined && 'terminal' in input && this.results.holdsClock;
    return this.story.telling === 'gist' && (isTried || (input?.act === 'saveFile' && at === cluster.now));
  }

  /** Call it when the last command has been tried. */
  private keepStoryAfterRead(history: History, { kept, isStepped, next }: EndedStory): void {
    const { story, teller } = this;
    const { copy, terminal } = this.results.aheadOf(history) ?? {};
    this.ended = undefined;
    if (copy === undefined || terminal === undefined || story.id !== next) return;
    const line = ranLinesIn(copy.kernel, terminal).at(-1);
    if (changingCommandsIn(copy.kernel) > this.changesBefore || (line !== undefined && hasWritten(line))) return;
    teller.keep(kept);
    if (isStepped && kept === 'sentence') teller.noteStepping();
    history.cluster.publish();
  }

  private leaveWaitAfterChange(history: History): void {
    const { kernel } = this.results.aheadOf(history)?.copy ?? history.cluster;
    if (changingCommandsIn(kernel) > this.changesBefore) this.waits.leave();
  }

  /** The story goes on by itself, as far as a long wait. */
  goOn(history: History, beats: number, still: boolean): void {
    const waitsBefore = (beat: Beat): boolean =>
      this.hasCountdowns() && this.waits.beginsBefore(beat, history.cluster.now);
    this.teller.goOn(beats, still, waitsBefore);
    if (this.playing && this.hasBursts()) this.teller.runOn(history);
  }

  /** Passes over the rest of the countdown. A request that comes just after its end must not skip the step as well. */
  skipWait(history: History, still: boolean): void {
    if (!this.isCountingDown) return;
    this.endWait(history);
    this.teller.goOn(1, still);
  }

  /** A story that has yet to come to the wait has been asked for its step already, and must not tell two. */
  private endWait(history: History): void {
    if (this.waits.isInherited) this.teller.find(history);
    this.waits.end();
  }

  get isInStory(): boolean {
    return this.speed === 'story' && !this.story.isTold && !this.isVisited();
  }

  /**
   * A click in the middle of a story takes effect at once. Its request needs a few milliseconds, and the steps that fall
   * into them would otherwise keep the reader waiting. The story goes on with what follows from both.
   */
  interrupt(history: History, isAnswered: () => boolean): void {
    this.story.begin(history);
    const latest = history.cluster.now + INTERRUPTION_MS;
    while (!isAnswered() && history.cluster.now < latest) history.advanceTo(history.cluster.now + 1);
    this.teller.find(history);
  }

  /** Moves on by what belongs to so much real time; `stop` says when the processor has had enough. */
  advance(history: History, realMs: number, stop: () => boolean): void {
    const { story, teller, command, results, fastForward } = this;
    const { holdsClock } = results;
    const endsAt = results.isBusy ? results.goOn(history, stop) : undefined;
    if (endsAt !== undefined && endsAt > history.cluster.now) {
      if (story.id !== undefined) story.line.isOverrun = true;
      fastForward.to(history, endsAt);
    }
    if (this.waits.isInherited) this.leaveWaitAfterChange(history);
    if (this.ended !== undefined && !results.holdsClock) this.keepStoryAfterRead(history, this.ended);
    if (holdsClock) {
      const written = results.aheadOf(history);
      if (written !== undefined) teller.expectWrite(written.changedAt);
      return;
    }
    if (fastForward.isBusy) {
      fastForward.goOn(history, stop);
      return;
    }
    if (command !== undefined) {
      this.advanceCommand(history, command, realMs, stop);
      return;
    }
    if (this.isCountingDown && this.playing) {
      this.countDown(history, realMs, stop);
      return;
    }
    const wasBusy = teller.isBusy;
    const keepsCommandWaiting = wasBusy && !teller.isMoving && this.playing && this.hasCommandToRun(history);
    this.lookedMs = keepsCommandWaiting ? this.lookedMs + realMs : 0;
    if (wasBusy) teller.advance(history, realMs, stop);
    const runs = this.speed === 'story' ? this.isWaitedFor(history) : this.playing;
    if (runs && (!wasBusy || (this.lookedMs > COMMAND_WAITS_MS && !teller.isMoving))) {
      // Time goes on only for the command's sake. One tick more would pass the steps that follow within milliseconds.
      const isForCommand = this.isInStory && history.cluster.isTypedIn;
      story.isCarriedByCommand = isForCommand;
      const isEnough = (): boolean => (isForCommand && !history.cluster.isTypedIn) || stop();
      history.advanceTo(history.cluster.now + realMs * (this.speed === 'story' ? 1 : this.speed), isEnough);
      if (this.speed === 'story') this.story.keepUp(history.cluster.now);
    }
  }

  private countDown(history: History, realMs: number, stop: () => boolean): void {
    const { teller, waits } = this;
    const { handoverAt = 0 } = waits;
    const { now } = history.cluster;
    if (now < handoverAt) history.advanceTo(Math.min(now + realMs, handoverAt), stop);
    else {
      this.endWait(history);
      this.goOn(history, 1, false);
    }
    // A command that has moved the clock leaves the story with nothing asked for.
    if (waits.isInherited && !teller.isBusy) this.goOn(history, 1, false);
    if (teller.isBusy) teller.advance(history, realMs, stop);
  }

  /** Virtual per real time for real programs: never slower than their own clocks. */
  get visitedRate(): number {
    return this.speed === 'story' ? 1 : Math.max(1, this.speed);
  }

  /** Moves on for them; the story keeps up. */
  advanceVisited(history: History, realMs: number, stop: () => boolean): void {
    this.story.keepUp(history.cluster.now);
    history.advanceTo(history.cluster.now + realMs * this.visitedRate, stop);
  }

  /** To the moment after the next message that a viewer can see (of that component) has arrived. */
  step(history: History, component: string | undefined): void {
    const { cluster } = history;
    const { now } = cluster;
    // At rest there are only heartbeats: the next one, rather than minutes without a word.
    const isAtRest = cluster.settled && cluster.nextFaultAt === undefined && !history.isPast;
    const isOf = (address: string): boolean => address === component || address.startsWith(`${component}@`);
    const shows = ({ periodic, from, to }: Message): boolean =>
      (isAtRest || !periodic) && from !== to && (component === undefined || isOf(from) || isOf(to));
    this.playing = false;
    this.steppedFrom = now;
    history.advanceTo(now + STEP_LIMIT_MS, shows);
    this.steppedFrom = undefined;
    this.findStory(history);
  }

  /** What the page is told with a frame of that time. */
  playback(history: History): Playback {
    const { playing, speed, story, teller } = this;
    const { now } = history.cluster;
    const skipped: Skip | undefined =
      this.steppedFrom === undefined
        ? (this.fastForward.takeSkip() ?? teller.motion?.takeSkip())
        : skipOf(this.steppedFrom, now);
    if (this.isVisited()) return { playing, speed, rate: this.visitedRate, told: teller.positionAt(now) };
    if (speed !== 'story') return { playing, speed, rate: playing ? speed : 0, ...(skipped && { skipped }) };
    const { ended } = this;
    const mayStand = ended?.kept === 'sentence' && ended.next === story.id && this.results.holdsClock;
    const told = mayStand ? ended.told : teller.positionAt(now);
    const ownRate = (!teller.isBusy || this.isCountingDown) && this.isWaitedFor(history) ? 1 : teller.rate;
    const rate = this.fastForward.isBusy || this.results.holdsClock ? 0 : ownRate;
    const wait = this.hasCountdowns() ? this.waits.countdownAt(now) : undefined;
    const countdown = wait && { ...wait, isUnwanted: this.hasBursts() && teller.mayBurst };
    return {
      playing,
      speed,
      rate,
      ...(skipped && { skipped }),
      ...(told && { told }),
      ...(countdown && { countdown }),
    };
  }
}
