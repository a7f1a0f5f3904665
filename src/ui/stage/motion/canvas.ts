import { SURFACE } from '../../../scene/kit/colours.ts';
import type { Point } from '../../../scene/kit/geometry.ts';
import { colour } from '../../kit/colours.ts';

type Surface = HTMLCanvasElement | OffscreenCanvas;

export interface Screen {
  readonly transform: readonly [x: number, y: number, zoom: number];
  readonly width: number;
  readonly height: number;
}

const LEAST_SIZE = 128;
/** The canvas shrinks when it is so many times larger than it has to be. */
const MOST_WASTE = 4;
/** How far a dot with its halo reaches from its point, and a label above and below it. */
const MARGIN = 12;

/**
 * A canvas that covers only the part of the stage in which something is painted. Without a GPU, the browser copies and
 * blends every pixel of a canvas at each frame, however little is on it.
 */
export class MotionCanvas {
  readonly #element: HTMLCanvasElement;
  readonly #grid: number;
  readonly #surface: Surface;
  #area = { left: 0, top: 0, width: 0, height: 0 };
  #ratio = 1;
  #painted: { readonly content: unknown; readonly text?: string; readonly setting: string } | undefined;

  /**
   * It begins and ends at multiples of `grid` pixels: the coarser that is, the less often it has to move. `surface` is what
   * is painted on, if the element has handed that over.
   */
  constructor(element: HTMLCanvasElement, grid: number, surface: Surface = element) {
    this.#element = element;
    this.#grid = grid;
    this.#surface = surface;
  }

  /** Calls `draw` unless the canvas shows that `content` already. All of the content is near the `points`. */
  paint(
    content: unknown,
    points: readonly Point[],
    screen: Screen,
    draw: (context: CanvasRenderingContext2D) => void,
  ): void {
    const last = this.#painted;
    // The colour stands for the theme.
    const setting = `${screen.transform} ${screen.width} ${screen.height} ${colour(SURFACE)}`;
    const text = content === last?.content ? last?.text : JSON.stringify(content);
    this.#painted = { content, text, setting };
    if (text === last?.text && setting === last?.setting) return;
    const context = this.#cover(points, screen);
    if (context !== null) draw(context);
  }

  /** Covers these points of the scene, and returns an empty context in its coordinates; null if none is in sight. */
  #cover(points: readonly Point[], screen: Screen): CanvasRenderingContext2D | null {
    const [x, y, zoom] = screen.transform;
    const spanOf = (values: readonly number[], offset: number, room: number): readonly [number, number] => {
      const from = Math.max(0, (Math.min(...values) - MARGIN) * zoom + offset);
      const to = Math.min(room, (Math.max(...values) + MARGIN) * zoom + offset);
      const start = Math.floor(from / this.#grid) * this.#grid;
      return [start, Math.ceil(to / this.#grid) * this.#grid - start];
    };
    const [left, width] = spanOf(
      points.map((point) => point.x),
      x,
      screen.width,
    );
    const [top, height] = spanOf(
      points.map((point) => point.y),
      y,
      screen.height,
    );
    const element = this.#element;
    const isInSight = width > 0 && height > 0;
    if (element.hidden === isInSight) element.hidden = !isInSight;
    if (isInSight) this.#place(left, top, Math.max(width, LEAST_SIZE), Math.max(height, LEAST_SIZE));
    const surface = this.#surface;
    const context = surface.getContext('2d') as CanvasRenderingContext2D | null;
    context?.resetTransform();
    context?.clearRect(0, 0, surface.width, surface.height);
    if (!isInSight) return null;
    const ratio = this.#ratio;
    context?.setTransform(ratio * zoom, 0, 0, ratio * zoom, ratio * (x - left), ratio * (y - top));
    return context;
  }

  #place(left: number, top: number, width: number, height: number): void {
    const { style } = this.#element;
    const old = this.#area;
    const ratio = Math.min(window.devicePixelRatio || 1, 2);
    const fits = width <= old.width && height <= old.height && old.width * old.height <= MOST_WASTE * width * height;
    const isResized = !fits || ratio !== this.#ratio;
    if (isResized) {
      Object.assign(this.#surface, { width: Math.round(width * ratio), height: Math.round(height * ratio) });
      Object.assign(style, { width: `${width}px`, height: `${height}px` });
    }
    if (left !== old.left || top !== old.top) style.transform = `translate(${left}px, ${top}px)`;
    this.#area = isResized ? { left, top, width, height } : { ...old, left, top };
    this.#ratio = ratio;
  }
}
