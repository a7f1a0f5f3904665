/** Decides which of the author's captions is true now, if any. docs/authors/writing-figures.md has the rules. */

import { firstValueOf, isPlayable, listOfValues } from '../model/figures/controls.ts';
import type { Figure, FigureCaption } from '../model/figures/figure.ts';
import { type Condition, type Conditions, hasMeasure, isTriedInCopy } from '../model/steps/conditions.ts';
import type { Watch } from '../runs/steps/watch.ts';
import { variablesOf, withValue } from './controls/values.ts';

/** Less than the requests go on after a figure's last step. */
const REROUTING_MS = 2_800;
/** A caption about requests lasts for so long after the last such request. */
const REQUESTS_MS = 6_000;
/** An action that changes no object has had its effect by then. */
const EFFECT_MS = 1_000;
/** While the reader plays, a sentence without a condition has so long to be read. */
const READING_MS = 3_000;
/** A condition that needs a copy of the cluster is taken to hold for so long. */
const RETRY_MS = 2_000;

const partsOf = (when: Conditions | string): Condition[] =>
  typeof when === 'string' ? [] : [when].flat().flatMap((one) => one.any?.flatMap(partsOf) ?? one);

/** These count what has happened since the first frame, so they would hold for ever. */
const eventsIn = ({ when }: FigureCaption): Condition[] =>
  partsOf(when).filter(
    (one) => (hasMeasure(one, 'tally') || one.are === 'new') && `${one.count ?? '1..'}`.endsWith('..'),
  );

interface Reading {
  readonly at: number;
  readonly holds: boolean;
  readonly events: number;
  /** When it came true, or when its event last happened. */
  readonly newsAt: number;
}

export class Captions {
  readonly shown = new Set<FigureCaption>();
  /** The captions whose conditions have held at every look. */
  readonly alwaysTrue: Set<FigureCaption>;
  /** When the latest caption first appeared, in the cluster's time. */
  saidAt = 0;
  /** Of the figure's settings. */
  values: readonly number[];
  /** The reader has done what the script's author has not foreseen, so its events may now have other causes. */
  hasLeftScript = false;
  readonly #figure: Figure;
  readonly #watch: Watch;
  readonly #readings = new Map<FigureCaption, Reading>();
  /** The captions that have come true and are not shown yet, with the time. */
  readonly #due = new Map<FigureCaption, number>();
  /** The last one is shown. A script moves on, so in one there is never a second. */
  #standing: FigureCaption[] = [];
  /** What has happened since a sentence without a condition was shown. */
  #since: { readonly at: number; actedAt?: number; hasChanged?: boolean } = { at: 0 };
  #isLive = false;
  /** The only caption of a figure that is not playable describes all of it. */
  readonly #description: FigureCaption | undefined;

  constructor(figure: Figure, watch: Watch) {
    this.#figure = figure;
    this.#watch = watch;
    this.values = listOfValues(firstValueOf(figure));
    this.alwaysTrue = new Set(this.#conditional.filter((caption) => this.#read(caption).holds));
    const first = this.all.find(({ when }) => when === 'start' || when === 'throughout');
    this.#description = this.all.length === 1 && !isPlayable(figure) ? first : undefined;
    this.say(first ?? (isPlayable(figure) ? [...this.alwaysTrue].at(-1) : undefined));
  }

  /** Those for the present position of the first switch. */
  get all(): FigureCaption[] {
    const isOn = this.values[0] === 1;
    return this.#figure.captions.filter(({ when, switch: position }, _, all) => {
      if (position !== undefined) return position === isOn;
      const isSame = (other: FigureCaption): boolean => JSON.stringify(other.when) === JSON.stringify(when);
      return when === 'run' || !all.some((other) => other.switch === isOn && isSame(other));
    });
  }

  get current(): FigureCaption | undefined {
    return this.#description ?? this.#standing.at(-1);
  }

  /** The captions that still wait for their conditions. */
  get pending(): FigureCaption[] {
    return this.#conditional.filter((one) => !this.shown.has(one));
  }

  /** With the present values of the sliders. */
  sentenceOf({ say }: FigureCaption): string {
    const { sliders, switches } = this.#figure;
    return sliders.reduce(
      (text, slider, i) =>
        `${withValue(text, variablesOf(this.#figure, slider), this.values[switches.length + i] ?? 0)}`,
      say,
    );
  }

  say(caption: FigureCaption | undefined): void {
    if (caption === undefined) return;
    const { now } = this.#watch.cluster;
    if (!this.shown.has(caption)) this.saidAt = now;
    this.shown.add(caption);
    const below = this.#standing.filter((one) => this.#isLive && one !== caption && typeof one.when === 'object');
    this.#standing = [...below, caption];
    this.#since = { at: now };
  }

  /** The reader takes over while this sentence is shown. */
  goLive(sentence: string): void {
    this.#isLive = true;
    this.#standing = [];
    for (const caption of this.#conditional) this.#read(caption);
    this.say(this.all.find((caption) => this.sentenceOf(caption) === sentence));
  }

  /** After the reader's move, only what is still being checked may stay. */
  noteMove(): void {
    this.#standing = this.#standing.filter((one) => typeof one.when === 'object' && eventsIn(one).length === 0);
  }

  noteAct(): void {
    this.#since.actedAt ??= this.#watch.cluster.now;
  }

  /** Gives the captions that are being held back, which then wait no longer. */
  releaseDue(): FigureCaption[] {
    const due = [...this.#due.keys()];
    this.#due.clear();
    return due;
  }

  /** An object has changed, or a fault has begun or ended. */
  noteChange(isOfFaults: boolean): void {
    this.#since.hasChanged ||= this.#isLive || this.#since.actedAt !== undefined;
    // The API learns of a fault late: it calls the pods of a dead node ready, and so would their caption.
    if (isOfFaults && this.#isLive)
      this.#standing = this.#standing.filter(({ when }) => partsOf(when).every((one) => one.faults ?? one.running));
  }

  /**
   * Takes down what is no longer true, and gives the captions that are due. One about a node that is not ready waits
   * while requests still fail at its pods, because the picture shows that state by their new way.
   */
  look(arePodsFailing: boolean): FigureCaption[] {
    const { now } = this.#watch.cluster;
    const conditional = this.#conditional;
    const news = conditional.filter((caption) => this.#isNews(caption));
    const isTrue = (caption: FigureCaption): boolean =>
      typeof caption.when === 'string' ? this.#lasts(caption) : conditional.includes(caption) && this.#holds(caption);
    this.#standing = this.#standing.filter(isTrue);
    for (const caption of news) {
      const hasRoom = this.#isLive ? !this.#standing.includes(caption) : !this.shown.has(caption) || !this.current;
      if (hasRoom && !this.#due.has(caption)) this.#due.set(caption, now);
    }
    for (const caption of [...this.#due.keys()].filter((one) => !isTrue(one))) {
      this.#due.delete(caption);
      // It did come true, so neither the run nor the check should wait for it.
      this.shown.add(caption);
    }
    // Without a fault, or with one that ends by itself, the state may be over before the wait is.
    const isLasting = this.#watch.cluster.faults.some(({ until }) => until === undefined || until > now + REROUTING_MS);
    const waits = ([{ when }, since]: [FigureCaption, number]): boolean =>
      (when as Condition).objects === 'Node' && now < since + REROUTING_MS && arePodsFailing && isLasting;
    return [...this.#due].every(waits) ? [] : this.releaseDue();
  }

  get #conditional(): FigureCaption[] {
    return this.all.filter((one) => typeof one.when === 'object' && !(this.hasLeftScript && eventsIn(one).length > 0));
  }

  #isNews(caption: FigureCaption): boolean {
    const before = this.#readings.get(caption);
    const { holds, events } = this.#read(caption);
    if (!holds) this.alwaysTrue.delete(caption);
    return holds && (!before?.holds || events > before.events);
  }

  #read(caption: FigureCaption): Reading {
    const watch = this.#watch;
    const { now } = watch.cluster;
    const before = this.#readings.get(caption);
    if (before?.holds && now < before.at + RETRY_MS && partsOf(caption.when).some(isTriedInCopy)) return before;
    const holds = watch.holds(caption.when as Conditions);
    const events = holds ? eventsIn(caption).reduce((sum, event) => sum + watch.count(event), 0) : 0;
    const reading = { at: now, holds, events, newsAt: before?.holds && events <= before.events ? before.newsAt : now };
    this.#readings.set(caption, reading);
    return reading;
  }

  #holds(caption: FigureCaption): boolean {
    const { holds, at, newsAt } = this.#readings.get(caption) as Reading;
    return holds && !(eventsIn(caption).some(({ requests }) => requests) && at > newsAt + REQUESTS_MS);
  }

  /** Nothing says when such a sentence is true, so it is about the cluster as it was when it appeared. */
  #lasts({ when }: FigureCaption): boolean {
    const { now } = this.#watch.cluster;
    const { at, actedAt = now, hasChanged } = this.#since;
    if (when === 'throughout' || (this.#isLive && now < at + READING_MS)) return true;
    return !hasChanged && now < actedAt + EFFECT_MS;
  }
}
