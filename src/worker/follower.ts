import { type ClusterOptions, nearestTick } from '../engine/cluster.ts';
import type { SavedChoices } from '../model/protocol/choices.ts';
import { type LeaderPosition, SAMPLE_MS } from '../model/protocol/lead.ts';
import type { Playback } from '../model/protocol/playback.ts';
import type { LedRun, RunInput } from '../model/runs/run.ts';
import type { History } from '../runs/history/history.ts';
import { isBefore } from '../runs/history/playhead.ts';
import type { PresentStory } from './playback/present-story.ts';

/** What a follower needs of whoever runs the cluster. */
interface FollowerHost {
  readonly story: PresentStory;
  create(options: ClusterOptions, choices?: SavedChoices): History;
  /** The history has come to another cluster. */
  show(): void;
}

/** Who is further behind than so many times leaves the oldest out. */
const MOST_TIMES = 10;

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/** Keeps a cluster in step with one on another page: the same acts at the same places, the same time, the same beat. */
export class Follower {
  /** The other page has an answer to its last action. */
  isAnswered = false;
  private readonly host: FollowerHost;
  /** Until all of its inputs have been entered. */
  private run: LedRun | undefined;
  private isJoined = false;
  private times: number[] = [];
  /** Real time that the way to the first of them has had. */
  private spentMs = 0;
  private rate = 0;
  private told: LeaderPosition['told'];
  private countdown: LeaderPosition['countdown'];
  /** Which story is told here for that. */
  private story: string | undefined;

  constructor(host: FollowerHost) {
    this.host = host;
  }

  get isBusy(): boolean {
    return this.times.length > 0;
  }

  /** `run` comes with the first lead, and whenever it has changed. */
  hear({ times, told, countdown, isAnswered = false }: LeaderPosition, run: LedRun | undefined): void {
    if (run !== undefined) {
      this.run = run;
      this.isJoined = false;
    }
    this.times = [...this.times, ...times.map(nearestTick)].slice(-MOST_TIMES);
    this.told = told;
    this.countdown = countdown;
    this.isAnswered = isAnswered;
  }

  /** Moves on by what belongs to so much real time. */
  advance(before: History, realMs: number, stop: () => boolean): void {
    const history = this.run === undefined || this.isJoined ? before : this.join(before, this.run);
    this.isJoined = true;
    const end = this.run?.inputs.at(-1);
    if (this.run !== undefined && end !== undefined && history.script.inputs.length < this.run.inputs.length) {
      history.load({ inputs: this.run.inputs, end }, stop);
      this.story = undefined;
      return;
    }
    this.run = undefined;
    this.move(history, realMs, stop);
    this.tell(history);
    if (this.host.story.isLooking) this.host.story.lookOn(history, stop);
    if (!this.isBusy) history.cluster.publish();
  }

  /** What the page is told with a frame. */
  playback(history: History): Playback {
    const story = this.host.story.id;
    const isTold = this.told !== undefined && story !== undefined && this.story === this.storyKey;
    const told =
      isTold && this.told
        ? { story, beat: this.told.beat, isShown: this.told.isShown, burstFrom: this.told.burstFrom }
        : undefined;
    const led = history.differs === undefined ? 'exactly' : 'roughly';
    return { playing: false, speed: 'story', rate: this.isBusy ? this.rate : 0, told, countdown: this.countdown, led };
  }

  /** Keeps what this run has in common with that one, and stands at the end of that. */
  private join(history: History, { options, inputs, choices }: LedRun): History {
    const { cluster } = history;
    if (!isSame([options, choices], [cluster.options, cluster.kernel.choices.saved]))
      return this.host.create(options, choices);
    const { inputs: own, end } = history.script;
    const isShared = (one: RunInput, i: number): boolean =>
      one.at === inputs[i]?.at && isSame(one.input, inputs[i].input);
    const other = own.findIndex((one, i) => !isShared(one, i));
    const shared = other < 0 ? own.length : other;
    const [mine = end, theirs = end] = [own[shared], inputs[shared]];
    if (other >= 0 || isBefore(theirs, end)) {
      const left = history.branch;
      history.cut(shared, isBefore(theirs, mine) ? theirs : mine);
      this.host.show();
      // What the user has done in it is theirs to keep.
      if (other < 0) history.tree.remove(left);
    } else if (history.isPast && shared < inputs.length) this.seek(history, Number.MAX_VALUE);
    return history;
  }

  private move(history: History, realMs: number, stop: () => boolean): void {
    const last = this.times.at(-1) as number;
    if (last < history.cluster.now) this.seek(history, last);
    let target = history.cluster.now;
    for (let left = realMs; left > 0 && this.times.length > 0; ) {
      const next = Math.max(target, Math.min(this.times[0] as number, last));
      const ms = Math.min(left, SAMPLE_MS - this.spentMs);
      this.rate = (next - target) / (SAMPLE_MS - this.spentMs);
      target += this.rate * ms;
      left -= ms;
      this.spentMs += ms;
      if (this.spentMs < SAMPLE_MS) break;
      this.spentMs = 0;
      this.times.shift();
    }
    if (!history.advanceTo(this.isBusy ? target : last, stop) && !this.isBusy) this.times = [last];
  }

  private seek(history: History, at: number): void {
    history.seek(at);
    this.host.show();
  }

  private get storyKey(): string {
    return `${this.host.story.id} ${this.told?.since} ${this.told?.telling} ${this.told?.leadsToAnswer}`;
  }

  private tell(history: History): void {
    const { story } = this.host;
    const { told } = this;
    if (told === undefined || history.cluster.now < told.since) return;
    const { since, telling, leadsToAnswer = false, keeps, earlier = [], beat } = told;
    story.tell(telling, undefined);
    // Somebody who has come late has not seen the stories whose steps this one keeps.
    for (const one of earlier.filter((one) => !story.wasToldFrom(history, one.since))) {
      story.tellFrom(history, one.since, leadsToAnswer);
      story.keep(one.keeps);
      story.lastEndBy(history, since);
    }
    if (this.story !== this.storyKey) {
      // A slow screen may not have found all steps of the story before.
      if (keeps && story.line.since < since) story.lastEndBy(history, since);
      story.tellFrom(history, since, leadsToAnswer);
      this.story = this.storyKey;
    }
    story.keep(keeps);
    story.standAt(beat);
  }
}
