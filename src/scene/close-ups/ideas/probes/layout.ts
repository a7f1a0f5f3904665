/** Each pod has a column: its pipe, its tile, and below that the kubelet's checks. */
import { type Point, point, type Rect, rect } from '../../../kit/geometry.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';

export interface Layout {
  readonly sign: Point;
  /** Where the pipe branches. */
  readonly fork: Point;
  /** The middles of the tiles. */
  readonly tiles: readonly Point[];
  readonly tileSize: number;
  readonly columnWidth: number;
  /** The kubelet's card, and the middles of its rows. */
  readonly card: Rect;
  readonly rows: readonly number[];
}

export const mostPods = (sheet: Sheet): number => sheet.by(3, 2);

const WIDE_COLUMNS = [[480], [390, 750], [368, 600, 832]];
const NARROW_COLUMNS = [[240], [124, 356]];

export function layoutOf(sheet: Sheet, pods: number, rows: number): Layout {
  const columns = sheet.by(WIDE_COLUMNS, NARROW_COLUMNS)[pods - 1] ?? [];
  const hasControls = ['break', 'unready', 'heal'].some((id) => sheet.offers(id));
  const top = sheet.isNarrow && hasControls ? 56 : 0;
  const tileSize = sheet.by(rows > 2 ? 104 : 124, 76);
  const tileY = top + sheet.by(120, 98) + tileSize / 2;
  const cardY = tileY + tileSize / 2 + sheet.by(80, 62);
  const [heading, pitch] = sheet.by([24, rows > 2 ? 68 : 90], [44, 100]);
  const x = sheet.width / 2;
  return {
    sign: point(x, top + sheet.by(28, 24)),
    fork: point(x, top + sheet.by(80, 66)),
    tiles: columns.map((column) => point(column, tileY)),
    tileSize,
    columnWidth: sheet.by([400, 300, 226], [440, 224])[pods - 1] ?? 0,
    card: rect(6, cardY, sheet.width - 12, heading + pitch * Math.max(rows, 0.5) + 2),
    rows: Array.from({ length: rows }, (_, i) => cardY + heading + pitch * (i + 0.5)),
  };
}
