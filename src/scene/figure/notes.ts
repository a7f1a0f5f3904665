/** The note that an author pins to a card. */
import { INK, mix, SOFT } from '../kit/colours.ts';
import { bottom, centre, inset, type Point, point, type Rect, right } from '../kit/geometry.ts';
import type { TextMark } from '../kit/scene.ts';
import { boundsOf, box, line } from '../kit/sheet/marks.ts';
import { LINE, words } from './card.ts';
import type { Card, FigureContext } from './context.ts';

const lettering = (at: Point, note: string, width: number): TextMark[] =>
  words(at, note, { width: width - 12, lines: 5, colour: INK, grows: 'down' });

/** Where a line leaves a card downwards, its note stands `beside` the card, or else below its `right` half. */
export type NoteSide = 'beside' | 'right';

/** Of a note that keeps out of a line's way. */
export const NOTE_WIDTH = 160;

/** The room that it takes below its card. */
export const noteHeight = ({ note }: Card, width: number, side?: NoteSide): number =>
  note === undefined || side === 'beside'
    ? 0
    : 26 + LINE * lettering(point(0, 0), note.says, side ? NOTE_WIDTH : width).length;

/** A speech bubble that points at the card, which has been drawn in `area`. */
export function addNote({ sheet }: FigureContext, { id, note }: Card, area: Rect, side?: NoteSide): void {
  if (note === undefined) return;
  const card = sheet.boxes.findLast((one) => one.id === id) ?? area;
  const room = side ? NOTE_WIDTH : area.width;
  const measured = lettering(point(0, 0), note.says, room);
  const half = boundsOf(measured).width / 2 + 12;
  const height = 12 + LINE * measured.length;
  const [x, y] =
    side === 'beside'
      ? [right(card) + 13 + half, centre(card).y - height / 2]
      : [side ? right(area) - half : centre(area).x, bottom(card) + 13];
  const said = lettering(point(x, y + 18), note.says, room);
  const bubble = { ...inset(boundsOf(said), -12, 0), y, height };
  const fill = mix(SOFT, 14);
  const corners = [-11, 0, 11].map((along) => {
    const out = Math.abs(along) - 10;
    return side === 'beside'
      ? point(bubble.x + out, centre(card).y + along)
      : point(Math.min(x, bubble.x + 28) + along, y + out);
  });
  const tip = line(corners, { fill, radius: 0 });
  sheet.add(`note/${note.name}`, [box(bubble, { radius: 9, fill }), tip, said], { area: bubble, label: note.says });
}
