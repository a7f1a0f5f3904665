/** Paints the requests that are on their way, and says when they have to be painted again. It knows nothing of React. */

import { prefersReducedMotion } from '../../../client/client.ts';
import { Beads } from '../../../scene/kit/beads.ts';
import { beadMarks } from '../../../scene/kit/motion.ts';
import type { Scene } from '../../../scene/kit/scene.ts';
import { virtualNow } from '../../session/playback.ts';
import type { Session } from '../../session/session.ts';
import { MotionCanvas, type Screen } from './canvas.ts';
import { drawMarks } from './shapes.ts';

/** Below this rate of virtual time requests all but stand still, and are painted once for each `STEP_MS` of it. */
const MOVE_FROM = 0.1;
const STEP_MS = 20;
/** Real time between two pictures in a step that is about something else. */
const ASIDE_MS = 40;
/** The lanes seldom change, so the canvas fits them closely. */
const GRID = 8;

export class RequestPainter {
  readonly #session: Session;
  readonly #canvas: MotionCanvas;
  readonly #beads = new Beads();
  /** The moment that the canvas shows; undefined while it is empty and stays so. */
  #shown: { readonly now: number; readonly wallMs: number } | undefined;

  constructor(session: Session, canvas: HTMLCanvasElement) {
    this.#session = session;
    // Without a GPU, Chromium copies an ordinary canvas whenever anything on the page changes, and this one only when it does.
    this.#canvas = new MotionCanvas(canvas, GRID, canvas.transferControlToOffscreen?.());
  }

  /** True if the requests take other ways in this scene. */
  show(scene: Scene): boolean {
    return this.#beads.show(scene);
  }

  hearFrame(): void {
    this.#beads.hear(this.#session.mirror);
  }

  /** Real time until the requests have moved far enough for a new picture. Infinite if only a frame can bring that about. */
  waitMs(wallMs: number): number {
    const shown = this.#shown;
    if (this.#areShown !== (shown !== undefined)) return 0;
    if (shown === undefined) return Number.POSITIVE_INFINITY;
    const playback = this.#session.playback.getState();
    if (playback.rate < MOVE_FROM)
      return Math.abs(virtualNow(playback, wallMs) - shown.now) < STEP_MS ? Number.POSITIVE_INFINITY : 0;
    const { told, beat } = this.#session.story.getState();
    return told === undefined || beat?.isOfRequests ? 0 : Math.max(0, shown.wallMs + ASIDE_MS - wallMs);
  }

  /** If no new picture is due, the last one follows the scene, the viewport and the theme. */
  paint(screen: Screen, wallMs: number): void {
    const playback = this.#session.playback.getState();
    if (this.waitMs(wallMs) === 0)
      this.#shown = this.#areShown ? { now: virtualNow(playback, wallMs), wallMs } : undefined;
    const beads = this.#shown === undefined ? [] : this.#beads.at(this.#shown.now, playback.rate);
    // The canvas covers all lanes, even while it is empty: each change of its place has the browser arrange its layers anew.
    const corners = prefersReducedMotion() ? [] : this.#beads.corners;
    this.#canvas.paint(beads, corners, screen, (context) => drawMarks(context, beads.map(beadMarks)));
  }

  get #areShown(): boolean {
    return !prefersReducedMotion() && this.#beads.areShown(this.#session.playback.getState().rate);
  }
}
