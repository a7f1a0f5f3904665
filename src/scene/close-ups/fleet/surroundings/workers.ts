import { BAD, GROUND_WORKERS } from '../../../kit/colours.ts';
import { ground } from '../../../kit/drawing/boxes.ts';
import { optional, row, text, title } from '../../../kit/drawing/row.ts';
import type { Rect } from '../../../kit/geometry.ts';
import type { Box } from '../../../kit/scene.ts';
import { TEXT } from '../../../kit/text.ts';

interface Heading {
  readonly ready: number;
  readonly all: number;
  readonly y: number;
  readonly trunkX: number;
}

/** The nodes are a group and not a machine, so their frame has a ground but no outline. */
export function workersFrame(area: Rect, { ready, all, y, trunkX }: Heading): Box {
  const count = text(TEXT.workers.ready(ready, all), {
    colour: ready < all ? BAD : undefined,
    size: y > 16 ? 13 : 12,
  });
  const marks = [
    ground(area, 16, { fill: GROUND_WORKERS }),
    ...row(14, trunkX - area.x - 8, y, [title(TEXT.workers.title, y > 16 ? 17 : 14)]),
    ...row(trunkX - area.x + 8, area.width - 16, y, [], [optional(1, count)]),
  ];
  return { id: 'workers', layer: 'frame', ...area, marks };
}
