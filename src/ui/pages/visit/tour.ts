/** Leads one reader through the first visit. It sets the speed and goes back in time; all else is the engine's doing. */
import { createStore } from 'zustand/vanilla';
import type { TrailEntry } from '../../../model/pictures/trail.ts';
import {
  pullingPlug,
  type RecordedVisit,
  SHOP_PODS,
  VISIT_CLUSTER,
  VISIT_SETUP,
} from '../../../model/runs/first-visit.ts';
import { switchPower } from '../../../scene/kit/sheet/acts.ts';
import { Queue } from '../../../stepping/queue.ts';
import { Stepper } from '../../../stepping/stepper.ts';
import { createCluster } from '../../session/cluster.ts';
import type { Session } from '../../session/session.ts';
import { outageOf, stepFor } from './outage.ts';
import { Prelude } from './prelude.ts';
import {
  isReplay,
  placeOf,
  REPLAY,
  REPLAY_STEPS,
  type Replayed,
  type ReplayStep,
  type Step,
  stepsUpTo,
} from './steps.ts';

export interface TourPosition {
  readonly step: Step;
  /** When the first plug of this outage was pulled, and the latest. */
  readonly since?: number;
  readonly cutAt?: number;
  /** The reader's answer to how long it takes to notice. */
  readonly guess?: number;
  /** The id of the option with which the reader got on from the step before. */
  readonly picked?: string;
  /** What has been written since the outage began, as of the last result. */
  readonly trail: readonly TrailEntry[];
}

export interface TourState extends TourPosition {
  /** The recording's session until the engine has caught up with it. Undefined while there is nothing to show. */
  readonly shown: Session | undefined;
  /** Where "Back" leads, last first, each with the time at which it was left. */
  readonly before: readonly (TourPosition & { readonly at: number })[];
}

/** A reader's place, with the nodes whose plugs they have pulled. */
export interface Bookmark extends Pick<TourPosition, 'step' | 'guess' | 'picked'> {
  readonly off: readonly string[];
}

const FAST: Readonly<Partial<Record<Step, number>>> = { noticing: 12, replacing: 50 };
/** Time stops this long after a step began, so that nothing happens before the reader has asked for it. */
const HOLDS_AFTER_MS = 25_000;
/** A frame can show a write before its watch event, from which the trail is made, has been sent. */
const WATCH_MS = 100;
const NOTICED_MS = 70_000;
const REPAIRED_MS = 370_000;
/** A repair that has not come by then will not come. */
const GIVES_UP_MS = 12 * 60_000;

export class Tour {
  readonly store = createStore<TourState>(() => ({ step: 'start', trail: [], shown: undefined, before: [] }));
  readonly #live: Session;
  #recording: RecordedVisit | undefined;
  #prelude: Prelude | undefined;
  /** What the reader asks for is done in order, and only once the engine is there. */
  readonly #presses = new Queue();
  readonly #stepper: Stepper;
  #off = '';
  #enteredAt = 0;
  readonly #stopWatching: () => void;

  constructor(live: Session, recording: RecordedVisit | undefined, bookmark?: Bookmark) {
    this.#live = live;
    this.#stepper = new Stepper(live);
    this.#recording = recording;
    this.#stopWatching = live.mirror.subscribe('frame', () => this.#watch());
    if (bookmark === undefined) this.restart();
    else this.#then(() => this.#resume(bookmark));
  }

  /** Undefined while all plugs are in. */
  get bookmark(): Bookmark | undefined {
    const { step, guess, picked, shown = this.#live } = this.store.getState();
    const { off } = outageOf(shown.mirror);
    return step === 'start' || off.length === 0 ? undefined : { step, guess, picked, off };
  }

  restart(): void {
    this.#prelude?.pause();
    const prelude = this.#recording && new Prelude(this.#recording);
    this.#prelude = prelude;
    this.store.setState({ step: 'start', trail: [], shown: prelude?.session, before: [] }, true);
    this.#then(() => this.#open(prelude));
  }

  /** Pulls a node's plug, or puts it back. */
  plug(node: string): void {
    const prelude = this.#prelude;
    if (prelude?.pull(node)) {
      const at = prelude.cut?.at;
      this.store.setState({ step: 'cut', since: at, cutAt: at, before: [{ step: 'start', trail: [], at: 0 }] });
      return;
    }
    this.#then(async () => {
      const { source, mirror } = this.#live;
      await Promise.all(switchPower(mirror, node).map((act) => source.input(act)));
      await this.#stepper.passTo(mirror.now + 1);
      this.#followPlugs();
    });
  }

  /** `guess` is the answer to the question of the step `cut`. */
  next(guess?: number): void {
    const { step, trail } = this.store.getState();
    if (step === 'cut' || step === 'noticed' || step === 'short') {
      this.#enter({ step: step === 'cut' ? 'noticing' : 'replacing', guess });
      this.#then(async () => this.#run());
    } else if (isReplay(step) || hasRepair(trail)) this.answer(step);
  }

  /** Goes on from that step to the next one of the second half. A second click on the same answer does nothing. */
  answer(step: Step, picked?: string): void {
    this.#then(async () => {
      const later = REPLAY_STEPS.slice(isReplay(step) ? REPLAY_STEPS.indexOf(step) + 1 : 0);
      const next = later.find((one) => this.#timeOf(one) !== undefined);
      if (next === undefined || this.store.getState().step !== step) return;
      const leftAt = this.#live.mirror.now;
      await this.#seek(this.#timeOf(next) as number);
      this.#enter({ step: next, picked }, leftAt);
      if ('playsMs' in REPLAY[next]) this.#run();
    });
  }

  back(): void {
    if (this.store.getState().before[0]?.step === 'start') this.restart();
    else
      this.#then(async () => {
        const [last, ...before] = this.store.getState().before;
        if (last === undefined) return;
        if (last.step === 'start') return this.restart();
        const { at, ...place } = last;
        await this.#seek(at);
        this.store.setState({ ...place, before, shown: this.#live }, true);
      });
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
    return this.#presses.add(async () => {});
  }

  #then(task: () => Promise<void>): void {
    this.#presses.add(task).catch((error) => console.error(error));
  }

  async #create(): Promise<void> {
    createCluster(this.#live, VISIT_CLUSTER, { playing: false, speed: 1 });
    for (const [act, until] of VISIT_SETUP) {
      void this.#live.source.input(act);
      await this.#stepper.passTo(until);
    }
  }

  /** Plays an outage of the same nodes unseen, and goes to the bookmark's step. */
  async #resume({ step, guess, picked, off }: Bookmark): Promise<void> {
    const { source, mirror } = this.#live;
    await this.#create();
    const since = mirror.now;
    for (const node of off) void source.input(pullingPlug(node));
    if (step !== 'replaced' && !isReplay(step)) {
      const isNoticed = placeOf(step) === placeOf('noticed');
      await this.#stepper.passTo(since + (isNoticed ? NOTICED_MS : 1));
      const trail = await this.#trailSince(since);
      this.#off = off.join();
      this.#enter({ step: isNoticed ? 'noticed' : stepFor(outageOf(mirror)), guess, since, cutAt: since, trail });
      this.store.setState({ shown: this.#live });
      return this.#run();
    }
    await this.#stepper.passTo(since + REPAIRED_MS);
    const trail = await this.#trailSince(since);
    if (!hasRepair(trail)) return this.restart();
    this.#enter({ step: 'replaced', since, cutAt: since, trail });
    let at = mirror.now;
    for (const one of stepsUpTo(step)) {
      this.#enter({ step: one, picked }, at);
      at = this.#timeOf(one) ?? at;
    }
    await this.#seek(at);
    this.store.setState({ shown: this.#live });
    if (!isReplay(step) || 'playsMs' in REPLAY[step]) this.#run();
  }

  /** Makes the cluster, and brings it to the moment that the recording shows. */
  async #open(prelude: Prelude | undefined): Promise<void> {
    const { source, mirror } = this.#live;
    await this.#create();
    if (prelude !== undefined) {
      // The picture's queries have a script of their own, which must not hold up the first live frame.
      await this.#trailSince(mirror.now);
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
    this.#off = outageOf(mirror).off.join();
    this.store.setState({ shown: this.#live });
    this.#run();
  }

  async #trailSince(since: number): Promise<readonly TrailEntry[]> {
    return (await this.#live.source.query({
      ask: 'picture',
      name: 'trail',
      about: { outageAt: since },
    })) as TrailEntry[];
  }

  async #seek(at: number): Promise<void> {
    const { source, mirror } = this.#live;
    source.pause();
    await this.#stepper.goTo(at);
    this.#off = outageOf(mirror).off.join();
  }

  #timeOf(step: ReplayStep): number | undefined {
    const { trail, since } = this.store.getState();
    const { of, afterMs = 1 }: Replayed = REPLAY[step];
    const at = of === undefined ? since : trail.find(({ what }) => what === of)?.at;
    return at === undefined ? undefined : at + afterMs;
  }

  /** "Back" skips the steps that only wait, and those that only answer a plug. */
  #enter(
    next: Partial<TourPosition> & Pick<TourPosition, 'step'>,
    leftAt = this.store.getState().shown?.mirror.now ?? 0,
  ): void {
    const { shown: _shown, before, ...place } = this.store.getState();
    const isKept = place.step !== next.step && !/^(noticing|replacing|back|dark|harmless)$/.test(place.step);
    this.store.setState({ ...next, before: isKept ? [{ ...place, at: leftAt }, ...before] : before });
  }

  #run(): void {
    const { source, mirror } = this.#live;
    this.#enteredAt = mirror.now;
    source.speed(FAST[this.store.getState().step] ?? 1);
    source.play();
  }

  #followPlugs(): void {
    const { mirror } = this.#live;
    const outage = outageOf(mirror);
    const { since, trail } = this.store.getState();
    const isAnother = outage.off.some((name) => !this.#off.split(',').includes(name));
    const isNewOutage = since === undefined || this.#off === '' || hasRepair(trail);
    const cutAt = Math.max(...mirror.faults.map((fault) => fault.since));
    const step = stepFor(outage);
    const begun = isAnother && step !== 'harmless' && { cutAt, ...(isNewOutage && { since: cutAt, trail: [] }) };
    this.#off = outage.off.join();
    this.#enter({ step, guess: undefined, ...begun });
    this.#run();
  }

  #watch(): void {
    const { mirror, source, playback } = this.#live;
    const { step, since = 0, shown } = this.store.getState();
    if (this.#presses.isBusy || shown !== this.#live || !playback.getState().playing) return;
    const waited = mirror.now - this.#enteredAt;
    if (isReplay(step)) {
      const { playsMs = 0 }: Replayed = REPLAY[step];
      if (waited > playsMs) source.pause();
      return;
    }
    const outage = outageOf(mirror);
    const isThere =
      step === 'noticing'
        ? outage.unnoticed.length === 0 && outage.areAllServed
        : step === 'replacing' && outage.running >= SHOP_PODS && outage.areAllServed;
    // After going back, the plugs that were pulled later are pulled again.
    if (outage.off.join() !== this.#off) this.#followPlugs();
    else if (isThere)
      this.#then(async () => {
        source.speed(1);
        await this.#stepper.passTo(mirror.now + WATCH_MS);
        const trail = await this.#trailSince(since);
        const isWhole = outage.running >= SHOP_PODS;
        this.#enter({ step: !isWhole ? 'noticed' : hasRepair(trail) ? 'replaced' : 'harmless', trail });
        this.#run();
      });
    else if (FAST[step] !== undefined && waited > GIVES_UP_MS) {
      this.#enter({ step: 'dark' });
      this.#run();
    } else if (/^(cut|noticed|short|dark)$/.test(step) && waited > HOLDS_AFTER_MS) source.pause();
  }
}

/** Whether a pod was created and runs, so that the second half has something to show. */
export const hasRepair = (trail: readonly TrailEntry[]): boolean =>
  trail.some(({ what }) => what === 'created') && trail.some(({ what }) => what === 'running');
