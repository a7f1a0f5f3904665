import type { Mark } from '../../../model/cluster.ts';
import { failuresIn } from '../../../model/traffic/failure-spans.ts';
import { isFleet } from '../../../model/view-addresses.ts';
import { areUsersFailing } from '../../../scene/health/shortfall.ts';
import { clamp } from '../../../scene/kit/geometry.ts';
import { resolveColours } from './palette.ts';
import { type RunScale, runScale } from './run-scale.ts';
import { Strip } from './strip.ts';

const THICKNESS = 4;
/** The radius of an act's dot. */
const DOT = 3;
/** How near the pointer has to be to a mark. */
const REACH = 6;
/** The radius of the playhead: at the newest moment, and while it is in use. */
const KNOB = { atRest: 4.5, inUse: 7 };
const COLOURS = {
  line: '--line',
  ink: '--ink-soft',
  served: '--good-line',
  bad: '--bad',
  brand: '--brand',
} as const;

type Colours = Record<keyof typeof COLOURS, string>;

/**
 * Draws the whole run as one line with a playhead. In a cluster with users the line is green, and red while some of
 * their requests failed. The acts appear as dots while the line is pointed at, which also explains them.
 */
export class ScrubberPainter extends Strip {
  #colours: Colours | undefined;
  #scale: RunScale = runScale([], 0, 0, 0);
  /** While the playhead is dragged nothing moves under the pointer. */
  #held = false;
  #isPointedAt = false;

  override start(): () => void {
    return super.start((redraw) => this.session.past.subscribe(redraw));
  }

  /** It walks over the whole run, in which little moves unless the playhead is dragged. */
  protected override get everyMs(): number {
    if (this.#held) return super.everyMs;
    const { playing, newest } = this.session.playback.getState();
    return playing && this.session.mirror.now >= newest ? 500 : 100;
  }

  protected override forgetColours(): void {
    this.#colours = undefined;
  }

  timeAt(x: number): number {
    return this.#scale.timeAt(x);
  }

  /** What was done where the pointer is: a dot stands for all that happened within a few pixels. */
  marksAt(x: number): readonly Mark[] {
    return this.session.mirror.record.marks.filter(({ at }) => Math.abs(this.#scale.xOf(at) - x) <= REACH);
  }

  hold(held: boolean): void {
    this.#held = held;
    this.ask();
  }

  pointAt(isPointedAt: boolean): void {
    this.#isPointedAt = isPointedAt;
    this.ask();
  }

  protected override paint(): void {
    const height = this.canvas.clientHeight;
    const context = this.fit(height);
    if (context === null) return;
    this.#colours ??= resolveColours(this.canvas, COLOURS);
    const { line, ink, served, bad, brand } = this.#colours;
    const { mirror, playback } = this.session;
    const { newest } = playback.getState();
    if (!this.#held) this.#scale = runScale(this.#busyTimes(), 0, newest, this.width);
    const { xOf } = this.#scale;
    const top = Math.round((height - THICKNESS) / 2);
    const fill = (colour: string, from: number, to: number): void => {
      context.fillStyle = colour;
      context.fillRect(from, top, Math.max(2, to - from), THICKNESS);
    };
    const dot = (colour: string, at: number, radius: number): void => {
      context.fillStyle = colour;
      context.beginPath();
      context.arc(clamp(xOf(at), radius, this.width - radius), height / 2, radius, 0, 2 * Math.PI);
      context.fill();
    };
    const { requests = [], marks } = mirror.record;
    context.clearRect(0, 0, this.width, height);
    fill(requests.length > 0 ? served : line, 0, this.width);
    const failures = failuresIn(requests);
    for (const [i, { from, to }] of failures.entries()) {
      // The newest requests are still waiting, and count only once they have failed.
      const goesOn = i === failures.length - 1 && mirror.now >= newest && areUsersFailing(mirror);
      fill(bad, xOf(from), xOf(goesOn ? newest : to));
    }
    const isInUse = this.#held || this.#isPointedAt;
    if (isInUse) for (const { at } of marks) dot(ink, at, DOT);
    dot(brand, mirror.now, isInUse || mirror.now < newest ? KNOB.inUse : KNOB.atRest);
  }

  /** The line is wide where these are dense. A fleet's frames carry only some of its messages, so its time is even. */
  #busyTimes(): number[] {
    const { mirror } = this.session;
    if (isFleet(mirror)) return [];
    const { messages, marks } = mirror.record;
    return [...messages.map(({ dueAt }) => dueAt), ...marks.map(({ at }) => at)].sort((a, b) => a - b);
  }
}
