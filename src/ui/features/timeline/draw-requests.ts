import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { colour } from '../../kit/colours.ts';

/** The requests of the run along a line at that height: thin while all were answered, thick and red where some failed. */
export function drawRequests(
  mirror: Mirror,
  context: CanvasRenderingContext2D,
  xOf: (at: number) => number,
  y: number,
): void {
  for (const { from, to, isBad } of mirror.record.requests ?? []) {
    const half = isBad ? 2.5 : 1;
    if (xOf(to) <= 0) continue;
    context.fillStyle = colour(isBad ? 'var(--bad)' : 'color-mix(in srgb, var(--good) 60%, var(--surface))');
    context.fillRect(xOf(from), y - half, Math.max(1, xOf(to) - xOf(from)), 2 * half);
  }
}
