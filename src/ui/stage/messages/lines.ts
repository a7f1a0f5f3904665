import { type Path, pointAt } from '../geometry.ts';
import type { Route } from '../routes.ts';
import { type Scene, toScreen } from './screen.ts';

const WIDTH = 4;
/** A short line, or one whose last piece is shorter than this, needs no head to be understood. */
const WITH_HEAD = 14;

/** A line as far as something has come on it. */
export function drawWay(
  context: CanvasRenderingContext2D,
  { transform }: Scene,
  path: Route,
  reached: number,
  hue: string,
): void {
  const zoom = transform[2];
  context.strokeStyle = hue;
  // Between the marks on a card there is only room for a thin one.
  const isThin = path.kind === 'cri';
  context.lineWidth = (isThin ? 2 : WIDTH) * zoom;
  context.lineJoin = 'round';
  context.lineCap = 'butt';
  context.beginPath();
  const end = path.length * reached;
  for (const [i, point] of path.points.entries()) {
    if (path.lengths[i]! >= end && i > 0) break;
    const { x, y } = toScreen(point, transform);
    context.lineTo(x, y);
  }
  const last = toScreen(pointAt(path, reached), transform);
  context.lineTo(last.x, last.y);
  context.stroke();
  const lastPiece = path.length - (path.lengths.at(-2) ?? 0);
  if (reached === 1 && !isThin && path.length >= 3 * WITH_HEAD && lastPiece >= WITH_HEAD)
    drawHead(context, path, transform);
}

function drawHead(context: CanvasRenderingContext2D, path: Path, transform: Scene['transform']): void {
  const [, , zoom] = transform;
  const tip = toScreen(path.points.at(-1)!, transform);
  const before = toScreen(path.points.at(-2)!, transform);
  const angle = Math.atan2(tip.y - before.y, tip.x - before.x);
  context.lineWidth = 3 * zoom;
  context.lineCap = 'round';
  context.beginPath();
  for (const side of [-1, 1]) {
    context.moveTo(tip.x, tip.y);
    const turned = angle + Math.PI + side * 0.7;
    context.lineTo(tip.x + Math.cos(turned) * 9 * zoom, tip.y + Math.sin(turned) * 9 * zoom);
  }
  context.stroke();
}

/** Dots along a line: where it goes next. They end a little before what they lead to. */
export function drawDotted(context: CanvasRenderingContext2D, { transform }: Scene, path: Path, hue: string): void {
  const zoom = transform[2];
  context.fillStyle = hue;
  const step = 9;
  for (let at = step; at <= path.length - step * 0.7; at += step) {
    const { x, y } = toScreen(pointAt(path, at / path.length), transform);
    context.beginPath();
    context.arc(x, y, 2 * zoom, 0, 7);
    context.fill();
  }
}
