/** In a figure, each node says all the time how much of it is free, because that decides everything else. */
import { BAD, INK, WARN } from '../../../kit/colours.ts';
import type { Point } from '../../../kit/geometry.ts';
import { amountText } from '../../../kit/sheet/amounts.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { shifted } from '../../../kit/sheet/marks.ts';
import { filterOn } from '../../../kit/sheet/scheduling.ts';
import { badge, cross } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { text } from '../../../kit/sheet/type.ts';
import { nomineesIn } from './preemption.ts';
import { isShortOf, type NodeRoom, type Room } from './room.ts';
import { TEXT } from './text.ts';

export function addStanding(sheet: Sheet, room: Room, node: NodeRoom, at: Point): void {
  const nominees = nomineesIn(sheet);
  const isChosen = nominees.has(node.name);
  const free = amountText(room.resource, Math.max(0, node.free - (node.own?.reserved ?? 0)));
  const refusal =
    nominees.size === 0 ? refusalOf(room, node, sheet.by(TEXT.onlyFree, TEXT.freeAmount)(free)) : undefined;
  const words = isChosen ? TEXT.makingRoom : (refusal ?? TEXT.freeAmount(free));
  const colour = isChosen ? WARN : refusal ? BAD : INK;
  const place = shifted(at, 16);
  const sign =
    !sheet.isNarrow &&
    (isChosen ? badge(place, GLYPHS.hourglass, WARN, 15) : refusal !== undefined && cross(place, 15));
  const style = { width: sheet.by(212, 108), lines: 2, align: 'start', colour, isBold: true } as const;
  sheet.add(`verdict/${node.name}`, [sign, text(shifted(at, sign ? 38 : 3), words, style)], { label: words });
}

function refusalOf(room: Room, { name, free }: NodeRoom, tooLittle: string): string | undefined {
  if (filterOn(room, name)?.ok !== false) return undefined;
  if (isShortOf(room, name, room.resource))
    return !room.pod?.spec.nodeName && free < room.asked ? tooLittle : undefined;
  const other = room.resource === 'cpu' ? 'memory' : 'cpu';
  return isShortOf(room, name, other) ? TEXT.lacks(other) : TEXT.ruledOut;
}
