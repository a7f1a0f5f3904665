/**
 * Leads one reader through the first visit. Its script is the outage of one node. Any further plug begins a detour in a
 * branch of its own, so the run that the script describes never changes.
 */
import { createStore } from 'zustand/vanilla';
import { Queue } from '../../../client/queue.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import {
  pullingPlug,
  type RecordedVisit,
  SHOP_PODS,
  VISIT_CLUSTER,
  VISIT_SETUP,
} from '../../../model/runs/first-visit.ts';
import { Stepper } from '../../../replay/stepper.ts';
import { switchPower } from '../../../scene/kit/sheet/acts.ts';
import { createCluster } from '../../session/cluster.ts';
import type { Session } from '../../session/session.ts';
import { outageOf } from './outage.ts';
import { Prelude } from './prelude.ts';
import { beatOf, isFast, type Moment, planOf, STEPS, type Step, stepTelling, stopOf } from './steps.ts';

/** A reader's place in the script. */
export interface Bookmark {
  readonly step: Step;
  /** The node whose plug was pulled first, and when. */
  readonly cut?: { readonly node: string; readonly at: number };
  /** The reader's answer to the latest question. */
  readonly picked?: string;
}

export interface TourState extends Bookmark {
  /** The story of the cut, as far as the script has needed it. */
  readonly story: readonly Beat[];
  /** While the reader is off the script: the script's branch, and the time of their latest plug. */
  readonly detour?: { readonly from: number; readonly at: number };
  /** The recording's session until the engine has caught up with it. Undefined while there is nothing to show. */
  readonly shown: Session | undefined;
}

/** So much time passes faster than a jump is made. */
const NEAR_MS = 20_000;
/** By then the dead node has been noticed. The early steps do not wait for the rest of the story. */
const NOTICED_MS = 75_000;
/** By then the cluster has done all that it can about a plug. */
const AFTERMATH_MS = 420_000;
const DETOUR_SPEED = 12;
/** A longer calm before the cut is not played again for a bookmark. */
const LONGEST_CALM_MS = 120_000;

export class Tour {
  readonly store = createStore<TourState>(() => ({ step: 'start', story: [], shown: undefined }));
  /** The cluster is on its way to another step, through moments that are not to be shown. */
  isSeeking = false;
  readonly #live: Session;
  readonly #recording: RecordedVisit | undefined;
  #prelude: Prelude | undefined;
  /** What the reader asks for is done in order, and only once the engine is there. */
  readonly #presses = new Queue();
  readonly #stepper: Stepper;
  readonly #stopWatching: () => void;

  constructor(live: Session, recording: RecordedVisit | undefined, bookmark?: Bookmark) {
    this.#live = live;
    this.#stepper = new Stepper(live);
    this.#recording = recording;
    this.#stopWatching = live.mirror.subscribe('frame', () => this.#watch());
    const { step = 'start', cut, picked } = bookmark ?? {};
    if (cut === undefined || !STEPS.includes(step)) this.restart();
    else {
      this.store.setState({ step });
      this.#then(async () => {
        await this.#create();
        await this.#stepper.passTo(Math.min(cut.at, LONGEST_CALM_MS));
        await this.#cut(cut.node, step);
        await this.#show(step, picked);
      });
    }
  }

  get bookmark(): Bookmark {
    const { step, cut, picked } = this.store.getState();
    return { step: stopOf(step), cut, picked };
  }

  restart(): void {
    this.#prelude?.pause();
    const prelude = this.#recording && new Prelude(this.#recording);
    this.#prelude = prelude;
    this.store.setState({ step: 'start', story: [], shown: prelude?.session }, true);
    this.#then(() => this.#open(prelude));
  }

  /** Pulls a node's plug, or puts it back. */
  plug(node: string): void {
    if (this.#prelude?.pull(node)) this.store.setState({ step: 'cut', cut: this.#prelude.cut });
    else
      this.#then(async () => {
        if (this.#prelude !== undefined) return;
        await (this.store.getState().cut === undefined ? this.#cut(node) : this.#leaveScript(node));
        this.#run();
      });
  }

  /** Goes on, with the answer to the step's question. From a detour, it returns to the step that was left. */
  next(picked?: string): void {
    const { step, detour, picked: earlier } = this.store.getState();
    const next = STEPS[STEPS.indexOf(step) + 1];
    if (detour !== undefined) this.#move(stopOf(step), earlier);
    else if (next === undefined || step === 'start' || isFast(step)) return;
    else if (isFast(next) && !this.isSeeking) {
      // The words need not wait for the engine.
      this.store.setState({ step: next, picked });
      this.#then(async () => this.#run());
    } else this.#move(next, picked);
  }

  back(): void {
    const { step, detour } = this.store.getState();
    const before = stopOf(STEPS[STEPS.indexOf(step) - 1] ?? 'start');
    if (detour !== undefined) this.next();
    else if (before === 'start' && this.#prelude !== undefined) this.restart();
    else this.#move(before);
  }

  /** Back to where the step at this place of the story was told. */
  backTo(place: number): void {
    const beat = this.store.getState().story[place];
    const step = beat && stepTelling(beat);
    if (step !== undefined) this.#move(step);
  }

  /** Starts again, once what was asked for before has been done. */
  again(): void {
    this.#move('start');
  }

  /** Hands the run over as it is at its newest moment. */
  leave(): Promise<unknown> {
    this.#stopWatching();
    this.#then(async () => {
      this.#live.source.pause();
      await this.#stepper.goToNewest();
    });
    return this.settled;
  }

  /** Resolves when all that was asked for has been done. */
  get settled(): Promise<unknown> {
    return this.#presses.add(async () => {}).then(() => this.#presses.add(async () => {}));
  }

  #then(task: () => Promise<void>): void {
    this.#presses.add(task).catch((error) => console.error(error));
  }

  /** A press is dropped if the reader is elsewhere by its turn, as after a double click. */
  #move(to: Step, picked?: string): void {
    const pressedAt = this.store.getState();
    this.#then(async () => {
      const { step, detour } = this.store.getState();
      if (step !== pressedAt.step || Boolean(detour) !== Boolean(pressedAt.detour)) return;
      if (to === 'start') this.restart();
      else await this.#show(to, picked);
    });
  }

  async #create(): Promise<void> {
    createCluster(this.#live, VISIT_CLUSTER, { playing: false, speed: 1 });
    for (const [act, until] of VISIT_SETUP) {
      void this.#live.source.input(act);
      await this.#stepper.passTo(until);
    }
  }

  /** Makes the cluster, and brings it to the moment that the recording shows. */
  async #open(prelude: Prelude | undefined): Promise<void> {
    const { source } = this.#live;
    await this.#create();
    if (prelude !== undefined) {
      // The picture's queries have a script of their own, which must not hold up the first live frame.
      await source.query({ ask: 'picture', name: 'requests', about: { most: 1, withCalls: false } });
      if (this.#prelude !== prelude) return;
      prelude.pause();
      this.#prelude = undefined;
      if (prelude.cut !== undefined) {
        await this.#stepper.passTo(prelude.cut.at);
        void source.input(pullingPlug(prelude.cut.node));
      }
      await this.#stepper.passTo(prelude.session.mirror.now + 1);
      prelude.session.close();
    }
    this.store.setState({ shown: this.#live });
    this.#run();
  }

  async #switchPower(node: string): Promise<void> {
    const { source, mirror } = this.#live;
    for (const act of switchPower(mirror, node)) void source.input(act);
    await this.#stepper.passTo(mirror.now + 1);
  }

  async #cut(node: string, step: Step = 'cut'): Promise<void> {
    const { mirror } = this.#live;
    await this.#switchPower(node);
    this.store.setState({ step, cut: { node, at: mirror.faults[0]?.since ?? mirror.now } });
  }

  async #leaveScript(node: string): Promise<void> {
    const { source, mirror } = this.#live;
    const { now, branch } = mirror;
    const { detour } = this.store.getState();
    if (detour === undefined) {
      // An act in the past begins a branch.
      source.pause();
      await this.#stepper.passTo(now + 1);
      await this.#stepper.goTo(now);
    }
    this.store.setState({ detour: { from: detour?.from ?? branch, at: now } });
    await this.#switchPower(node);
  }

  async #show(step: Step, picked?: string): Promise<void> {
    const { source, mirror } = this.#live;
    const { detour, cut } = this.store.getState();
    const { from, to = from } = planOf(step);
    let { story } = this.store.getState();
    this.isSeeking = true;
    try {
      source.pause();
      if (detour !== undefined && mirror.branch !== detour.from) {
        const { branch } = mirror;
        source.seek(this.#timeOf(from) ?? 0, detour.from);
        await this.#stepper.passTo(0);
        source.deleteBranch(branch);
      }
      const since = cut?.at ?? 0;
      for (const ms of [NOTICED_MS, AFTERMATH_MS]) {
        if ([from, to].every((moment) => this.#timeOf(moment, story) !== undefined)) break;
        story = (await this.#stepper.call('run', 'story', { since, telling: 'gist', until: since + ms })).beats;
      }
      const [start, end] = [from, to].map((moment) => this.#timeOf(moment, story));
      if (start === undefined || end === undefined) throw new Error(`The run has no moment for ${step}.`);
      // A jump holds up the clock for a moment, so there is none if the step is near, or has enough of its time left.
      const isNear =
        mirror.now > start - NEAR_MS && mirror.now <= start + Math.max(0, Math.min(NEAR_MS, end - start - NEAR_MS));
      await (isNear ? this.#stepper.passTo(start) : this.#stepper.goTo(start));
    } finally {
      this.isSeeking = false;
    }
    this.store.setState({ step, picked, story, detour: undefined, shown: this.#live });
    this.#run();
  }

  #timeOf([after, ms]: Moment, story = this.store.getState().story): number | undefined {
    const at = after === 'cut' ? this.store.getState().cut?.at : beatOf(story, after)?.to;
    return at === undefined ? undefined : at + ms;
  }

  #run(): void {
    const { source } = this.#live;
    const { step, detour } = this.store.getState();
    const { to, speed } = planOf(step);
    source.speed(detour ? DETOUR_SPEED : (speed ?? 1));
    if (detour || to || speed || step === 'start') source.play();
  }

  #watch(): void {
    const { mirror, source, playback } = this.#live;
    const { step, picked, detour, shown } = this.store.getState();
    const { playing, speed } = playback.getState();
    if (this.#presses.isBusy || shown !== this.#live || !playing) return;
    const { unnoticed, running, areAllServed } = outageOf(mirror);
    if (detour !== undefined) {
      const wanted = running >= SHOP_PODS && areAllServed ? 1 : DETOUR_SPEED;
      if (mirror.now > detour.at + AFTERMATH_MS) source.pause();
      else if (speed !== wanted) source.speed(wanted);
      return;
    }
    const { to } = planOf(step);
    const isOver = to ? mirror.now >= (this.#timeOf(to) ?? 0) : step === 'noticing' && unnoticed.length === 0;
    if (isOver && isFast(step)) this.#move(STEPS[STEPS.indexOf(step) + 1] as Step, picked);
    else if (isOver) source.pause();
  }
}
