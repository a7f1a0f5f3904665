/**
 * A lesson beside free play: time and the cluster stay the reader's. Its stops offer their acts, and are reached when
 * their conditions hold, whoever brought that about.
 */

import { createStore } from 'zustand/vanilla';
import { LessonError } from '../../../model/lessons/calls.ts';
import type { Lesson, Names, Stop } from '../../../model/lessons/lesson.ts';
import { isFleet } from '../../../model/view-addresses.ts';
import { prefersReducedMotion } from '../../../worker/client.ts';
import type { Mirror } from '../../session/mirror.ts';
import { isInPast } from '../../session/seek.ts';
import type { Session } from '../../session/session.ts';
import { call } from './store.ts';

export interface Followed {
  /** When each stop before the present one was reached. */
  readonly reachedAt: readonly number[];
  readonly names: Names;
  readonly answers: Readonly<Record<number, number>>;
  /** The present stop's acts are on their way, or in effect. */
  readonly acts?: 'asked' | 'done';
  readonly problem?: string;
}

const NOTHING: Followed = { reachedAt: [], names: {}, answers: {} };
/** Real time between two looks at a cluster that moves. */
const LOOK_EVERY_MS = 120;
/** Acts that have had no effect after so much virtual time are offered again. */
const EFFECT_WITHIN_MS = 30_000;

/** Follows the cluster that the page shows through the stops of one lesson. */
export class Follower {
  private readonly session: Session;
  readonly store = createStore<Followed>(() => NOTHING);
  private readonly lesson: Lesson;
  private seen = { run: 0, branch: 1, epoch: 0 };
  /** When the present stop was last found not to be reached, and when its acts were asked for. */
  private lookedAt = 0;
  private askedAt = 0;
  private isDue = false;
  private work = Promise.resolve();

  constructor(session: Session, lesson: Lesson) {
    this.session = session;
    this.lesson = lesson;
    this.standAfter([]);
  }

  /** Looks whenever the cluster has moved, until what it returns is called. */
  start(): () => void {
    const soon = (): void => {
      this.keepToRun();
      if (this.isDue) return;
      this.isDue = true;
      setTimeout(() => this.look(), LOOK_EVERY_MS);
    };
    soon();
    const ends = ['now', 'faults'].map((topic) => this.session.mirror.subscribe(topic, soon));
    return () => {
      for (const end of ends) end();
    };
  }

  /** Does the acts of the present stop, and lets time run. */
  async act(): Promise<void> {
    const { reachedAt, names } = this.store.getState();
    const stop = this.lesson.stops[reachedAt.length] as Stop;
    this.askedAt = this.session.mirror.now;
    this.store.setState({ acts: 'asked', problem: undefined });
    const done = call(this.session, 'act', {
      stopData: { stop, names, files: this.lesson.files ?? {} },
      isStill: prefersReducedMotion(),
    });
    this.session.source.play();
    await done.catch(({ setback }: LessonError) => this.store.setState({ acts: undefined, problem: setback.what }));
  }

  private look(): void {
    this.work = this.work.then(async () => {
      this.isDue = false;
      try {
        // Finding the moment at which a stop was reached would replay a large cluster many times.
        while (this.session.mirror.run > 0 && !isFleet(this.session.mirror) && (await this.step()));
      } catch (error) {
        // What a name stands for may still come; a stopped engine says so itself.
        if (!(error instanceof LessonError)) throw error;
      }
    });
  }

  /** Another run begins anew; a new branch keeps what was before it. */
  private keepToRun(): void {
    const { run, branch, epoch, now } = this.session.mirror;
    const { seen } = this;
    this.seen = { run, branch, epoch };
    // The engine's own cluster takes the place of the recorded one, with what was asked for meanwhile.
    if (run !== seen.run && seen.run > 0) {
      this.store.setState(NOTHING, true);
      this.standAfter([]);
    } else if (branch !== seen.branch)
      this.standAfter(epoch === seen.epoch ? this.store.getState().reachedAt.filter((at) => at <= now) : []);
  }

  /** Goes a stop on, or back where its acts were undone; says whether it did. */
  private async step(): Promise<boolean> {
    const { stops, files = {} } = this.lesson;
    const { reachedAt, names, acts } = this.store.getState();
    const { now } = this.session.mirror;
    const stop = stops[reachedAt.length];
    // Who looks back keeps what they have read.
    if (stop?.until === undefined || (isInPast(this.session) && now <= this.lookedAt)) return false;
    const undone = stops.slice(0, reachedAt.length).findIndex((earlier) => !isInEffect(this.session.mirror, earlier));
    if (undone >= 0) return this.standAfter(reachedAt.slice(0, undone));
    const isBegun = isInEffect(this.session.mirror, stop);
    const isAsked = acts === 'asked' && now < this.askedAt + EFFECT_WITHIN_MS;
    const next = isBegun ? 'done' : isAsked ? acts : undefined;
    if (next !== acts) this.store.setState({ acts: next });
    if (stop.let && (next === undefined || Object.keys(names).length === 0)) {
      const found = await call(this.session, 'find', { stop, files, names });
      if (JSON.stringify(found) !== JSON.stringify(names)) this.store.setState({ names: found });
    }
    const since = isBegun ? await call(this.session, 'since', { conditions: stop.until, after: this.lookedAt }) : null;
    if (this.store.getState().reachedAt !== reachedAt) return true;
    this.lookedAt = now;
    return since !== null && this.standAfter([...reachedAt, since]);
  }

  /** Stops that wait for nothing are passed at once, but for the last. */
  private standAfter(times: readonly number[]): true {
    const { stops } = this.lesson;
    const reachedAt = [...times];
    this.lookedAt = times.at(-1) ?? 0;
    while (reachedAt.length < stops.length - 1 && stops[reachedAt.length]?.until === undefined)
      reachedAt.push(this.lookedAt);
    this.store.setState({ reachedAt, acts: undefined, problem: undefined });
    return true;
  }
}

/** Whether faults such as the stop's last, and the objects are there that it names. */
function isInEffect(mirror: Mirror, { do: steps = [], until = [] }: Stop): boolean {
  const kinds = steps.flatMap((step) => (typeof step === 'object' && 'break' in step ? step.break.kind : []));
  const keys = [until]
    .flat()
    .flatMap(({ objects, namespace = 'default' }) =>
      objects?.includes('/') ? objects.replace('/', `/${namespace}/`) : [],
    );
  return (
    kinds.every((kind) => mirror.faults.some(({ fault }) => fault.kind === kind)) &&
    keys.every((key) => mirror.object(key))
  );
}
