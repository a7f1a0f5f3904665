import { INK } from '../../../scene/kit/colours.ts';
import { paintShapes } from '../../../scene/kit/drawing/paint-shapes.ts';
import { markShapes } from '../../../scene/kit/drawing/shapes.ts';
import { cellAt, type Mark, type Tiles } from '../../../scene/kit/scene.ts';
import { colour } from '../../kit/colours.ts';

/** Keeps a canvas up to date with a grid of tiles. It paints only the cells that have changed. */
export class TilePainter {
  readonly #canvas: HTMLCanvasElement;
  #painted: readonly (readonly Mark[])[] = [];
  #geometry = '';
  #palette = { colour, font: '', mono: '' };

  constructor(canvas: HTMLCanvasElement) {
    this.#canvas = canvas;
  }

  /** Makes the next `paint` begin again, for example in the colours of another theme. */
  forget(): void {
    this.#geometry = '';
  }

  /** `density`: how many of the screen's pixels one pixel of the scene covers. `pointed`: the cell under the pointer. */
  paint({ pitch, columns, looks: plain }: Tiles, density: number, pointed?: number): void {
    const looks = plain.map((look, i) => (i === pointed ? [...look, outlineOf(pitch)] : look));
    // A cell is a whole number of pixels, so that clearing it leaves its neighbours as they are.
    const side = Math.ceil(pitch * density);
    const geometry = `${pitch} ${side} ${columns} ${looks.length}`;
    if (geometry !== this.#geometry) {
      Object.assign(this.#canvas, { width: columns * side, height: Math.ceil(looks.length / columns) * side });
      this.#geometry = geometry;
      this.#painted = [];
      this.#palette.font = getComputedStyle(this.#canvas).fontFamily;
    }
    const context = this.#canvas.getContext('2d');
    if (context === null) return;
    for (const [i, look] of looks.entries()) {
      if (look === this.#painted[i]) continue;
      const { x, y } = cellAt({ x: 0, y: 0, pitch: side, columns }, i);
      context.setTransform(side / pitch, 0, 0, side / pitch, x, y);
      context.clearRect(0, 0, pitch, pitch);
      paintShapes(context, look.flatMap(markShapes), this.#palette);
    }
    this.#painted = looks;
  }
}

export const outlineRadius = (pitch: number): number => Math.min(10, pitch / 5);

function outlineOf(pitch: number): Mark {
  const side = pitch - 2;
  const radius = outlineRadius(pitch) - 1;
  return { type: 'rect', x: 1, y: 1, width: side, height: side, radius, stroke: INK, strokeWidth: 2 };
}
