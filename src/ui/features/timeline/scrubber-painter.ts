import type { Mark } from '../../../model/cluster.ts';
import { isFleet } from '../../../model/view-addresses.ts';
import { say } from '../../../words/index.ts';
import type { BranchView } from '../../../worker/protocol.ts';
import { drawRequests } from './draw-requests.ts';
import { resolveColours } from './palette.ts';
import { type RunScale, runScale } from './run-scale.ts';
import { Strip } from './strip.ts';

/** Between the line and the other branches below it. */
const BRANCH_HEIGHT = 5;
/** More branches than this are in the menu only. */
const MAX_DRAWN = 3;
/** Room for the knob at the end. */
const END = 8;
const TICK = 5.5;
/** Between a mark, its text and the line that goes on after it. */
const GAP = 8;
/** A mark's text is cut at this width, however much room there is. */
const LONGEST_TEXT = 260;
/** Less of a text says nothing. */
const SHORTEST_TEXT = 10;
const COLOURS = {
  line: '--line-strong',
  faint: '--ink-faint',
  ink: '--ink',
  bad: '--bad',
  brand: '--brand',
  surface: '--surface',
} as const;

type Colours = Record<keyof typeof COLOURS, string>;

/** Draws the whole run as one line with what was done and what broke, the playhead, and the branches that leave it. */
export class ScrubberPainter extends Strip {
  #colours: (Colours & { readonly font: string }) | undefined;
  #scale: RunScale = runScale([], 0, 0, 0);
  /** While the playhead is dragged nothing moves under the pointer. */
  #held = false;
  /** Where the line runs, of the strip's height. */
  #middle = 0;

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
    return this.session.mirror.record.marks.filter(({ at }) => Math.abs(this.#scale.xOf(at) - x) <= TICK);
  }

  hold(held: boolean): void {
    this.#held = held;
    this.ask();
  }

  protected override paint(): void {
    const { newest } = this.session.playback.getState();
    const { view } = this.session.past.getState();
    const others = otherBranches(view?.branches ?? [], view?.current);
    const height = this.canvas.clientHeight;
    const context = this.fit(height);
    if (context === null) return;
    this.#middle = Math.floor(height / 2) + 0.5;
    const middle = this.#middle;
    this.#colours ??= this.#readColours();
    const { messages, marks } = this.session.mirror.record;
    if (!this.#held) {
      const end = Math.max(newest, ...others.map((branch) => branch.end));
      // A fleet's frames carry only some of its messages, so its time is drawn evenly.
      const times = isFleet(this.session.mirror)
        ? []
        : [...messages.map(({ dueAt }) => dueAt), ...marks.map(({ at }) => at)].sort((a, b) => a - b);
      this.#scale = runScale(times, 0, end, this.width - END);
    }
    const { xOf } = this.#scale;
    const now = xOf(this.session.mirror.now);
    context.clearRect(0, 0, this.width, height);
    context.font = this.#colours.font;
    context.textBaseline = 'middle';
    context.fillStyle = this.#colours.line;
    context.fillRect(0, middle - 0.5, xOf(newest), 1);
    context.strokeStyle = this.#colours.faint;
    others.forEach((branch, row) => {
      drawBranch(context, xOf(branch.leaves), xOf(branch.end), middle, middle + (row + 1) * BRANCH_HEIGHT);
    });
    drawRequests(this.session.mirror, context, xOf, middle - 11.5);
    this.#drawMarks(context, marks, now);
    context.fillStyle = this.#colours.brand;
    context.beginPath();
    context.arc(now, middle, 5, 0, 7);
    context.fill();
  }

  /** A tick for each, and its text where there is room: the newest first, and never across the playhead. */
  #drawMarks(context: CanvasRenderingContext2D, marks: readonly Mark[], now: number): void {
    const { faint, ink, bad, surface } = this.#colours!;
    const { xOf } = this.#scale;
    const middle = this.#middle;
    const ticks = marks.map((mark) => ({ mark, x: xOf(mark.at) }));
    const taken: (readonly [from: number, to: number])[] = [[now - 10, now + 10]];
    for (const { x } of ticks) taken.push([x - 3, x + 3]);
    const isFree = (from: number, to: number): boolean =>
      from >= 0 && to <= this.width && taken.every(([start, end]) => to < start || from > end);
    for (const { mark, x } of ticks.toSorted((a, b) => b.mark.at - a.mark.at)) {
      const text = fitted(context, markText(mark), LONGEST_TEXT);
      const width = context.measureText(text).width;
      const left = [x - GAP - width, x + GAP].find((from) => isFree(from - GAP / 2, from + width + GAP / 2));
      if (left === undefined) continue;
      taken.push([left - GAP, left + width + GAP]);
      context.fillStyle = surface;
      context.fillRect(left - GAP, middle - 1, width + 2 * GAP, 2);
      context.fillStyle = faint;
      context.fillText(text, left, middle + 0.5);
    }
    for (const { mark, x } of ticks) {
      context.fillStyle = { act: ink, fault: bad, heal: faint }[mark.kind];
      context.fillRect(x - 1, middle - TICK, 2, 2 * TICK);
    }
  }

  #readColours(): Colours & { readonly font: string } {
    const { fontFamily, fontSize } = getComputedStyle(this.canvas);
    return { ...resolveColours(this.canvas, COLOURS), font: `${fontSize} ${fontFamily}` };
  }
}

/** Who typed it is clear: that is left out. */
const markText = ({ fact }: Mark): string =>
  say(fact)
    .replace(/^kubectl /, '')
    .replace(/\.$/, '');

function fitted(context: CanvasRenderingContext2D, text: string, room: number): string {
  if (context.measureText(text).width <= room) return text;
  let end = text.length;
  while (end > SHORTEST_TEXT && context.measureText(`${text.slice(0, end)}…`).width > room) end--;
  return `${text.slice(0, end)}…`;
}

function drawBranch(context: CanvasRenderingContext2D, from: number, to: number, line: number, y: number): void {
  context.lineWidth = 1;
  context.beginPath();
  context.moveTo(from, line);
  context.quadraticCurveTo(from, y, from + 4, y);
  context.lineTo(Math.max(from + 6, to), y);
  context.stroke();
}

interface Drawn {
  readonly leaves: number;
  readonly end: number;
}

/** The other branches, and when each has left (or was left by) the way to the one that is shown. */
function otherBranches(branches: readonly BranchView[], current: number | undefined): readonly Drawn[] {
  const byId = new Map(branches.map((branch) => [branch.id, branch]));
  const wayTo = (id: number | undefined): BranchView[] => {
    const branch = id === undefined ? undefined : byId.get(id);
    return branch === undefined ? [] : [...wayTo(branch.parent), branch];
  };
  const shown = wayTo(current);
  const drawn = branches
    .filter(({ id }) => id !== current)
    .map((branch): Drawn => {
      const way = wayTo(branch.id);
      let common = 0;
      while (common < way.length && way[common] === shown[common]) common++;
      // From the last branch that both came through, the earlier turn-off counts.
      const turns = [way[common]?.forkedAt, shown[common]?.forkedAt].filter((at) => at !== undefined);
      return { leaves: Math.min(branch.end, ...turns), end: branch.end };
    });
  return drawn.slice(-MAX_DRAWN);
}
