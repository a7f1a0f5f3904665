import { paintShapes } from '../../../scene/kit/drawing/paint-shapes.ts';
import { markShapes } from '../../../scene/kit/drawing/shapes.ts';
import type { Point } from '../../../scene/kit/geometry.ts';
import type { Mark } from '../../../scene/kit/scene.ts';
import { colour } from '../../kit/colours.ts';

/** Only marks with text need the `font`. */
export const drawMarks = (context: CanvasRenderingContext2D, marks: readonly Mark[], font = ''): void =>
  paintShapes(context, marks.flatMap(markShapes), { colour, font, mono: '' });

/** Lights up a wire. */
export function drawLine(
  context: CanvasRenderingContext2D,
  points: readonly Point[],
  hue: string,
  opacity: number,
): void {
  context.beginPath();
  for (const { x, y } of points) context.lineTo(x, y);
  Object.assign(context, { strokeStyle: hue, lineWidth: 3.5, lineJoin: 'round', globalAlpha: opacity });
  context.stroke();
  context.globalAlpha = 1;
}

const LABEL = { font: '500 12px "JetBrains Mono", monospace', height: 20, pad: 8, beside: 12 } as const;

/** What a message is, beside it; always inside the view. */
export function drawLabel(
  context: CanvasRenderingContext2D,
  text: string,
  { x, y }: Point,
  viewWidth: number,
  hue: string,
): void {
  const { font, height, pad, beside } = LABEL;
  context.font = font;
  const width = context.measureText(text).width + 2 * pad;
  const left = x + beside + width > viewWidth ? Math.max(0, x - beside - width) : x + beside;
  context.fillStyle = colour('var(--surface)');
  context.strokeStyle = hue;
  context.lineWidth = 1;
  context.beginPath();
  context.roundRect(left, y - height / 2, width, height, 6);
  context.fill();
  context.stroke();
  context.fillStyle = hue;
  context.textAlign = 'left';
  context.textBaseline = 'middle';
  context.fillText(text, left + pad, y + 0.5);
}
