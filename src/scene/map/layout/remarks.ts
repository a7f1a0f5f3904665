import { wrap } from '../../kit/drawing/measure.ts';
import type { Rect } from '../../kit/geometry.ts';
import { reworded } from '../../kit/sheet/own-words.ts';
import { SMALL, widestOf } from '../../kit/sheet/type.ts';
import type { Remark } from '../contents/index.ts';
import { flow, GAP, LINE, type Placed } from '../measures.ts';

const MOST_LINES = 4;

/** The notes of a figure's author stand side by side, and a long one takes several lines. */
export const placeRemarks = (remarks: readonly Remark[], room: Rect): Placed<Remark>[] =>
  flow(remarks, room, ({ words }) => {
    const lines = wrap(reworded(words), { size: SMALL }, room.width - 2 * GAP, MOST_LINES);
    return { width: widestOf(lines) + 2 * GAP, height: lines.length * LINE + GAP };
  });
