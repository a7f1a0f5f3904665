import type { Mark } from '../../../model/cluster.ts';
import { isFleet } from '../../../model/view-addresses.ts';
import { resolveColours } from './palette.ts';
import { type RunScale, runScale } from './run-scale.ts';
import { Strip } from './strip.ts';

const THICKNESS = 6;
/** A mark's tick reaches so far below the line. */
const TICK = 3;
/** How near the pointer has to be to a mark. */
const REACH = 6;
const KNOB = 7;
const COLOURS = {
  line: '--line',
  ink: '--ink-soft',
  served: '--served',
  bad: '--bad',
  brand: '--brand',
} as const;

type Colours = Record<keyof typeof COLOURS, string>;

/** Draws the whole run as one line: green while requests were served, red while some failed, and a tick for each act. */
export class ScrubberPainter extends Strip {
  #colours: Colours | undefined;
  #scale: RunScale = runScale([], 0, 0, 0);
  /** While the playhead is dragged nothing moves under the pointer. */
  #held = false;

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

  /** What was done where the pointer is: a tick stands for all that happened within a few pixels. */
  marksAt(x: number): readonly Mark[] {
    return this.session.mirror.record.marks.filter(({ at }) => Math.abs(this.#scale.xOf(at) - x) <= REACH);
  }

  hold(held: boolean): void {
    this.#held = held;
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
    const fill = (colour: string, from: number, to: number, thickness = THICKNESS): void => {
      context.fillStyle = colour;
      context.fillRect(from, top, Math.max(2, to - from), thickness);
    };
    context.clearRect(0, 0, this.width, height);
    fill(line, 0, this.width);
    for (const { from, to, isBad } of mirror.record.requests ?? []) fill(isBad ? bad : served, xOf(from), xOf(to));
    for (const { at, kind } of mirror.record.marks)
      fill(kind === 'fault' ? bad : ink, xOf(at) - 1, xOf(at) + 1, THICKNESS + TICK);
    if (mirror.now >= newest && !this.#held) return;
    context.fillStyle = brand;
    context.beginPath();
    context.arc(Math.min(Math.max(xOf(mirror.now), KNOB), this.width - KNOB), height / 2, KNOB, 0, 2 * Math.PI);
    context.fill();
  }

  /** The line is wide where these are dense. A fleet's frames carry only some of its messages, so its time is even. */
  #busyTimes(): number[] {
    const { mirror } = this.session;
    if (isFleet(mirror)) return [];
    const { messages, marks } = mirror.record;
    return [...messages.map(({ dueAt }) => dueAt), ...marks.map(({ at }) => at)].sort((a, b) => a - b);
  }
}
