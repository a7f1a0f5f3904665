import type { Point } from '../geometry.ts';

export interface Scene {
  /** React Flow's viewport: x, y, zoom. */
  readonly transform: readonly [number, number, number];
  readonly width: number;
  readonly height: number;
  readonly wallMs: number;
  /** Reduced motion: what has been said is there at once. */
  readonly isStill: boolean;
}

/** Where a point of the layout is on the screen. */
export function toScreen({ x, y }: Point, [tx, ty, zoom]: Scene['transform']): Point {
  return { x: x * zoom + tx, y: y * zoom + ty };
}
