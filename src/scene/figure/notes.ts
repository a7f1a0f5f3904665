/** The note that an author pins to a card. */
import { INK, mix, SOFT } from '../kit/colours.ts';
import { bottom, centre, inset, type Point, point, type Rect } from '../kit/geometry.ts';
import type { TextMark } from '../kit/scene.ts';
import { boundsOf, box, line } from '../kit/sheet/marks.ts';
import { LINE, words } from './card.ts';
import type { Card, FigureContext } from './context.ts';

const lettering = (at: Point, note: string, width: number): TextMark[] =>
  words(at, note, { width: width - 24, lines: 5, colour: INK, grows: 'down' });

/** The room that it takes below its card. */
export const noteHeight = ({ note }: Card, width: number): number =>
  note === undefined ? 0 : 26 + LINE * lettering(point(0, 0), note.says, width).length;

/** A speech bubble that points at the card, which has been drawn in `area`. */
export function addNote({ sheet }: FigureContext, { note }: Card, area: Rect): void {
  if (note === undefined) return;
  const { x } = centre(area);
  const y = bottom(area) + 13;
  const said = lettering(point(x, y + 18), note.says, area.width);
  const bubble = { ...inset(boundsOf(said), -12, 0), y, height: 12 + LINE * said.length };
  const fill = mix(SOFT, 14);
  const tip = line([point(x - 11, y + 1), point(x, y - 10), point(x + 11, y + 1)], { fill, radius: 0 });
  sheet.add(`note/${note.name}`, [box(bubble, { radius: 9, fill }), tip, said], { area: bubble, label: note.says });
}
