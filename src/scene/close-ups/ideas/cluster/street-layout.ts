/** Where the shop, its customers and the nodes stand in a picture without the control plane. */
import { type Point, point, type Rect, rect } from '../../../kit/geometry.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import type { TextOptions } from '../../../kit/sheet/type.ts';

export interface StreetLayout {
  readonly window: Rect;
  /** Around the customers and the words on how they fare. */
  readonly area: Rect;
  readonly people: Point;
  readonly scale: number;
  readonly words: Point;
  readonly style: TextOptions;
  /** The upper edge of the nodes, and their height where the sheet ends with them. */
  readonly top: number;
  readonly height?: number;
  /** How far above the nodes the pipes branch, and the Service's sign hangs. */
  readonly fork: number;
  readonly sign?: number;
  /** Whether a narrow sheet has room for the street. A wide one always has. */
  readonly hasScenery?: boolean;
}

const WIDE: StreetLayout = {
  ...{ window: rect(345, 6, 270, 164), area: rect(6, 40, 880, 130), people: point(756, 124), scale: 1.4 },
  ...{ words: point(322, 80), style: { width: 310, size: 34, align: 'end' }, top: 278, fork: 56 },
};
const TALL: StreetLayout = {
  ...{ window: rect(320, 136, 320, 188), area: rect(260, 24, 660, 300), people: point(776, 273), scale: 1.55 },
  ...{ words: point(480, 70), style: { width: 440, size: 38 }, top: 450, height: 270, fork: 56 },
};
const NARROW: StreetLayout = {
  ...{ window: rect(110, 112, 260, 140), area: rect(4, 8, 472, 84), people: point(388, 50), scale: 1.05 },
  ...{ words: point(8, 48), style: { width: 286, size: 30, align: 'start' }, top: 372, fork: 56 },
};
const UPRIGHT: StreetLayout = {
  ...{ window: rect(32, 122, 262, 140), area: rect(120, 24, 354, 238), people: point(382, 231), scale: 0.92 },
  ...{ words: point(240, 62), style: { width: 250, size: 28 }, top: 384, height: 214, fork: 56 },
  hasScenery: true,
};
const COMPACT: StreetLayout = {
  ...{ window: rect(8, 6, 260, 140), area: rect(274, 8, 202, 134), people: point(375, 46), scale: 1 },
  ...{ words: point(375, 112), style: { width: 200, size: 21 }, top: 220, height: 214, fork: 46 },
};
const LOW: StreetLayout = {
  ...{ window: rect(8, 8, 260, 58), area: rect(274, 0, 202, 86), people: point(375, 20), scale: 0.55 },
  ...{ words: point(375, 62), style: { width: 200, size: 19 }, top: 122, height: 186, fork: 26 },
};

/** On a phone, a lesson's picture shares the screen with its task and its terminal. The first visit has no such tools. */
export const isCompact = (sheet: Sheet): boolean =>
  sheet.isNarrow &&
  sheet.focus.guided !== undefined &&
  !sheet.focus.guided.isSquare &&
  sheet.choice('names') === undefined;

export function streetLayoutOf(sheet: Sheet, hasUsers: boolean, hasSign: boolean): StreetLayout {
  const { isSquare, hasEditor, isBesideTask } = sheet.focus.guided ?? {};
  const signed = hasSign && { fork: 28, sign: 70 };
  if (isCompact(sheet) && !isBesideTask)
    return { ...COMPACT, top: hasSign ? 254 : 232, height: 250, fork: 56, ...signed };
  if (isCompact(sheet)) return signed ? { ...COMPACT, ...signed, top: 254 } : hasEditor ? LOW : COMPACT;
  if (!sheet.isNarrow && isSquare && hasUsers) return signed ? { ...TALL, top: 486, fork: 48, sign: 108 } : TALL;
  if (!sheet.isNarrow || isSquare) return { ...sheet.by(WIDE, UPRIGHT), ...signed };
  if (sheet.focus.figure) return { ...NARROW, ...signed };
  // On a low phone the plugs would be out of sight.
  const isLow = sheet.room !== undefined && sheet.room.height < sheet.height && !hasSign;
  return isLow ? { ...COMPACT, top: 232, height: 266, fork: 56 } : { ...UPRIGHT, height: undefined, ...signed };
}
