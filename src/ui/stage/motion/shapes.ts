import type { MessageView } from '../../../model/cluster.ts';
import type { Point } from '../../../scene/geometry.ts';
import { colour } from '../../kit/colours.ts';

export type Shape = 'disc' | 'ring' | 'diamond' | 'square' | 'cross';

/** What kind of message it is, without colour. */
export function shapeOf({ traffic, failed }: Pick<MessageView, 'traffic' | 'failed'>): Shape {
  if (failed === true) return 'cross';
  if (traffic === 'response') return 'ring';
  if (traffic === 'watch') return 'diamond';
  if (traffic === 'etcd') return 'square';
  return 'disc';
}

export function drawShape(
  context: CanvasRenderingContext2D,
  shape: Shape,
  { x, y }: Point,
  r: number,
  hue: string,
  isFaint: boolean,
): void {
  context.fillStyle = hue;
  context.strokeStyle = hue;
  if (!isFaint) {
    context.globalAlpha = 0.2;
    context.beginPath();
    context.arc(x, y, r * 1.85, 0, 7);
    context.fill();
  }
  context.globalAlpha = isFaint ? 0.45 : 1;
  context.beginPath();
  switch (shape) {
    case 'disc':
      context.arc(x, y, r, 0, 7);
      context.fill();
      break;
    case 'ring':
      context.fillStyle = colour('var(--surface)');
      context.lineWidth = r * 0.45;
      context.arc(x, y, r * 0.8, 0, 7);
      context.fill();
      context.stroke();
      break;
    case 'diamond':
      context.moveTo(x, y - r * 1.25);
      context.lineTo(x + r * 1.25, y);
      context.lineTo(x, y + r * 1.25);
      context.lineTo(x - r * 1.25, y);
      context.fill();
      break;
    case 'square':
      context.fillRect(x - r * 0.9, y - r * 0.9, r * 1.8, r * 1.8);
      break;
    case 'cross':
      context.strokeStyle = colour('var(--bad)');
      context.lineWidth = r * 0.6;
      context.lineCap = 'round';
      context.moveTo(x - r, y - r);
      context.lineTo(x + r, y + r);
      context.moveTo(x + r, y - r);
      context.lineTo(x - r, y + r);
      context.stroke();
      break;
  }
  context.globalAlpha = 1;
}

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
