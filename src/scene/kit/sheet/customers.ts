import type { Point } from '../geometry.ts';
import { type Drawing, shifted } from './marks.ts';
import { person } from './shapes.ts';

/** Three customers in a row, 170 by 62 at scale 1. As many are sad as the failing requests' share says. */
export function customers(at: Point, percent: number, scale = 1): Drawing {
  const sad = percent === 100 ? 0 : percent === 0 ? 3 : percent > 50 ? 1 : 2;
  return ([0, 1, 2] as const).map((i) =>
    person(shifted(at, (i - 1) * 56 * scale), [2, 0, 1].indexOf(i) < sad, scale, i),
  );
}
