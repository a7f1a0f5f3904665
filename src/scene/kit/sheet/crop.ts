/** Beside a lesson, a picture shows only the part of its sheet on which it has drawn. */
import type { Crop } from '../focus.ts';
import { bottom, type Rect, rect, right } from '../geometry.ts';
import { around } from './marks.ts';
import type { Sheet } from './sheet.ts';

/** A status may become this much longer or taller before the picture has to move. */
const SLACK = { across: 40, down: 10 };
/** A drawing that has only begun is not blown up. */
const LEAST_SHARE = { across: 0.75, down: 0.5 };

type Span = readonly [from: number, to: number];

/** The crop only ever grows, so the picture stands still while things come and go within it. An empty sheet sets none. */
export function cropOf(sheet: Sheet, known: Crop | undefined): Crop | undefined {
  const { isNarrow, boxes, width, height } = sheet;
  const stops = boxes.flatMap(({ action }) => (action?.do === 'drag' ? action.stops.map((at) => around(at, 44)) : []));
  const areas: readonly Rect[] = [...boxes, ...stops];
  const before = known?.isNarrow === isNarrow ? known : undefined;
  if (areas.length === 0) return before;
  const across: Span = [Math.min(...areas.map(({ x }) => x)), Math.max(...areas.map(right))];
  const down: Span = [Math.min(...areas.map(({ y }) => y)), Math.max(...areas.map(bottom))];
  // A phone is no wider than the narrow sheet needs, so nothing would be gained there.
  const [left, far] = isNarrow ? [0, width] : spanOf(across, before && [before.x, right(before)], width, 'across');
  const [top, end] = spanOf(down, before && [before.y, bottom(before)], height, 'down');
  return { ...rect(left, top, far - left, end - top), isNarrow };
}

function spanOf([from, to]: Span, before: Span | undefined, whole: number, direction: keyof typeof SLACK): Span {
  const slack = Math.max(SLACK[direction], before ? 0 : (whole * LEAST_SHARE[direction] - (to - from)) / 2);
  return [
    before && before[0] <= from ? before[0] : Math.max(0, Math.floor(from - slack)),
    before && before[1] >= to ? before[1] : Math.min(whole, Math.ceil(to + slack)),
  ];
}
