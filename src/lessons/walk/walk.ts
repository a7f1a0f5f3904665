/** Takes an engine through a lesson, for a page or an export. A stop is played once, and revisited by its times. */

import type { Stepper } from '../../replay/stepper.ts';
import type { Entry, StopRun } from '../format/calls.ts';
import type { Lesson } from '../format/lesson.ts';
import { firstNeededFor } from '../format/stop-kinds.ts';
import { stopDataOf, type Visit, type Visited } from './visits.ts';

interface VisitStore {
  getState(): Visited;
  setState(changes: Pick<Visited, 'visits'>): void;
}

export const DROPPED = Symbol('another lesson was opened');

export class Walk {
  /** Grows when a lesson is opened or closed. A move that was under way then rejects with `DROPPED`. */
  opened = 0;
  /** The branch of the run that the visits are of. */
  branch = 1;
  readonly #stepper: Stepper;
  readonly #store: VisitStore;
  readonly #newest: () => number;

  /** `newest` gives the newest moment of the run. */
  constructor(stepper: Stepper, store: VisitStore, newest: () => number) {
    this.#stepper = stepper;
    this.#store = store;
    this.#newest = newest;
  }

  /** Prepares a stop, or returns to its beginning. One with tasks is shown as the reader left it. */
  enter(index: number, prepared?: Promise<Entry>): Promise<void> {
    const { visits } = this.#store.getState();
    const stopData = stopDataOf(this.#store.getState(), index);
    const known = visits[index];
    if (known === undefined)
      return this.#learn(index, () => prepared ?? this.#stepper.call('lessons', 'enter', stopData));
    return this.#stepper.goTo(stopData.stop.tasks ? (visits[index + 1]?.from ?? this.#newest()) : known.at);
  }

  /** Does the acts of a stop that has been entered, unless the run has them already. */
  async begin(index: number): Promise<StopRun> {
    const visit = this.#store.getState().visits[index] as Visit;
    const stopData = stopDataOf(this.#store.getState(), index);
    if (visit.stopRun === undefined)
      await this.#learn(index, async () => ({
        ...visit,
        stopRun: await this.#stepper.call('lessons', 'begin', stopData),
      }));
    return this.#store.getState().visits[index]?.stopRun as StopRun;
  }

  /** Passes over the stops that the target does not need, and returns the first one to enter. */
  async approach(target: number): Promise<number> {
    const { lesson, visits } = this.#store.getState();
    const first = firstNeededFor(lesson as Lesson, target);
    const last = visits.at(-1);
    if (last === undefined || (first < visits.length && target >= visits.length)) return Math.max(0, visits.length - 1);
    // Commands that have begun still occupy the lesson's terminal.
    await this.#stepper.goTo(Math.max(last.stopRun?.end ?? 0, this.#newest()));
    if (this.#store.getState().lesson !== lesson) throw DROPPED;
    this.#store.setState({ visits: Array<Visit>(first).fill({ at: last.at, names: last.names, isPassedOver: true }) });
    return first;
  }

  /** Asks the engine about a stop at the newest moment of the run, and keeps what it says. */
  async #learn(index: number, ask: () => Promise<Visit>): Promise<void> {
    const { source, mirror } = this.#stepper.engine;
    const mine = this.opened;
    if (this.#store.getState().visits.length > 0 && mirror.now < this.#newest()) source.seek(Number.MAX_VALUE);
    const visit = await ask();
    if (mine !== this.opened) throw DROPPED;
    this.branch = mirror.branch;
    this.#store.setState({ visits: [...this.#store.getState().visits.slice(0, index), visit] });
  }
}
