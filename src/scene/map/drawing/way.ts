/** The users' pipe, from them to the node at which they enter, and there to their Service. */

import { BRAND, pipeOf } from '../../kit/colours.ts';
import { type Point, point, right } from '../../kit/geometry.ts';
import { line } from '../../kit/sheet/marks.ts';
import { cross } from '../../kit/sheet/shapes.ts';
import { isOff } from '../contents/columns.ts';
import { isUppermost, type PlacedBar, type PlacedRow } from '../layout/rows.ts';
import type { Landing } from '../layout/top.ts';
import { PIPE } from '../measures.ts';
import { fromSide } from './pipes.ts';
import { FAILING_PIPE, hueIn } from './shapes.ts';
import type { MapDrawing } from './shared.ts';

export interface WayIn {
  readonly landing: Landing;
  /** Absent where requests reach no Service that is drawn. */
  readonly bar?: PlacedBar;
  readonly points: readonly Point[];
}

export function addWay(map: MapDrawing): WayIn[] {
  const { sheet, contents, layout } = map;
  const { way, users } = contents;
  const { exit, laneY, landings } = layout.top;
  if (way === undefined || !users?.isAsking || users.spec.from?.startsWith('Pod/')) return [];
  const targets = layout.rows.flatMap((row) =>
    row.bars.filter(({ key }) => way.services.includes(key)).map((bar) => ({ row, bar })),
  );
  const isFailing = (users.served?.percent ?? 100) < 100;
  if (targets.length === 0) {
    const points = [exit, point(exit.x, laneY)];
    sheet.lines('way/nowhere', line(points, { stroke: isFailing ? FAILING_PIPE : pipeOf(BRAND), strokeWidth: PIPE }));
    if (isFailing && layout.top.entrances.length === 0) sheet.add('lost/way', cross(point(exit.x, laneY), 15));
    return landings.slice(0, 1).map((landing) => ({ landing, points }));
  }
  // The first of them lies on top of the others where they share the way.
  return targets.toReversed().flatMap(({ row, bar }) =>
    landings.map((landing) => {
      const { column, x } = landing;
      const above = layout.rows.slice(0, layout.rows.indexOf(row));
      const isDirect = isUppermost(row, bar) && above.every((one) => isClear(map, one, x));
      const isDead = column?.nodes.every((node) => isOff(sheet.state, node));
      const turnX = isDirect ? x : passageOf(map, landing);
      const turn = Math.abs(turnX - exit.x) < 1 ? [] : [point(exit.x, laneY), point(turnX, laneY)];
      const points = [exit, ...turn, ...(isDirect ? [point(x, bar.y)] : fromSide(map, bar, turnX, x))];
      const stroke = isDead ? FAILING_PIPE : colourOf(row);
      sheet.lines(
        `way/${bar.id}/${column?.id ?? ''}`,
        line(points, { stroke, strokeWidth: isDirect ? PIPE : PIPE - 3, radius: 14 }),
      );
      return { landing, bar, points };
    }),
  );
}

const colourOf = (row: PlacedRow): string => pipeOf(hueIn(row, row.colour));

/** Whether the pipe can run straight down through a row. */
function isClear({ layout, cells }: MapDrawing, { id, bars, folded, remarks }: PlacedRow, x: number): boolean {
  if (layout.side === 'none' || folded || remarks.length > 0 || bars.some(({ isThin }) => !isThin)) return false;
  const taken = (cells.get(id) ?? []).flatMap(({ items, summary }) => [
    summary,
    ...items.flatMap(({ area, caption }) => [area, caption]),
  ]);
  return !taken.some((area) => area && x > area.x - 4 && x < right(area) + 4);
}

/** To a lower row, it runs down the edge of a node, past the other rows. */
function passageOf({ layout }: MapDrawing, { column, x }: Landing): number {
  const own = column ?? layout.columns.findLast(({ area }) => area.x <= x + 20) ?? layout.columns[0];
  return (own?.area.x ?? x) + (own === layout.annex ? 6 : -3);
}
