import { SURFACE } from '../../../scene/colours.ts';
import type { Point } from '../../../scene/geometry.ts';
import { colour } from '../../kit/colours.ts';

export interface Screen {
  readonly transform: readonly [x: number, y: number, zoom: number];
  readonly width: number;
  readonly height: number;
}

/** The canvas begins and ends at multiples of so many pixels, so that it seldom has to move. */
const GRID = 64;
/** It shrinks when it is so many times larger than it has to be. */
const MOST_WASTE = 4;
/** How far a dot with its halo reaches from its point, and a label above and below it. */
const MARGIN = 12;

/**
 * A canvas that covers only the part of the stage in which something is painted. Without a GPU, the browser copies and
 * blends every pixel of a canvas at each frame, however little is on it.
 */
export class MotionCanvas {
  readonly #element: HTMLCanvasElement;
  #area = { left: 0, top: 0, width: 0, height: 0 };
  #ratio = 1;
  #painted: { readonly content: unknown; readonly text?: string; readonly setting: string } | undefined;

  constructor(element: HTMLCanvasElement) {
    this.#element = element;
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
      const start = Math.floor(from / GRID) * GRID;
      return [start, Math.ceil(to / GRID) * GRID - start];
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
    if (!isInSight) return null;
    this.#place(left, top, Math.max(width, 2 * GRID), Math.max(height, 2 * GRID));
    const context = element.getContext('2d');
    const ratio = this.#ratio;
    context?.resetTransform();
    context?.clearRect(0, 0, element.width, element.height);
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
      Object.assign(this.#element, { width: Math.round(width * ratio), height: Math.round(height * ratio) });
      Object.assign(style, { width: `${width}px`, height: `${height}px` });
    }
    if (left !== old.left || top !== old.top) style.transform = `translate(${left}px, ${top}px)`;
    this.#area = isResized ? { left, top, width, height } : { ...old, left, top };
    this.#ratio = ratio;
  }
}
