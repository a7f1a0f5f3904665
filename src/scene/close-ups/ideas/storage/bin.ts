/** What has been thrown away. A container or a folder keeps its id, so it is seen falling in. */

import { keyIn } from '../../../../model/objects/keys.ts';
import { BAD, FAINT, mix, OUTLINE, SOFT, TRACK } from '../../../kit/colours.ts';
import { centre, point, type Rect, rect } from '../../../kit/geometry.ts';
import { crate } from '../../../kit/sheet/crate.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { box, glyph } from '../../../kit/sheet/marks.ts';
import { cross } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { captioned, text } from '../../../kit/sheet/type.ts';
import { roomAround } from '../../../kit/staging.ts';
import type { Places } from './places.ts';
import { TEXT } from './text.ts';

/** In a shared room on a phone, what is below a claim moves up where there is none. */
export const liftOf = ({ focus }: Sheet, { claimed }: Places): number =>
  roomAround(focus).isShared && !claimed ? 202 : 0;

export function addBin(sheet: Sheet, places: Places, left: number): void {
  const { own, scratch, pod, formerPod } = places;
  const area = sheet.by(rect(left, 416, 540, 118), rect(4, 500 - liftOf(sheet, places), 472, 68));
  const isEmpty = own.formerId === undefined;
  sheet.backdrop('bin', [
    box(area, { radius: 22, stroke: OUTLINE, isDashed: true }),
    (isEmpty || !sheet.isNarrow) && glyph(point(area.x + 28, centre(area).y), GLYPHS.trash, 34, FAINT),
    isEmpty && text(point(area.x + 58, centre(area).y), TEXT.bin, { width: 400, align: 'start', colour: SOFT }),
  ]);
  const hasPod = formerPod !== undefined && !sheet.isNarrow;
  if (hasPod) {
    const frame = rect(left + 50, 421, 486, 108);
    // The pod of a StatefulSet has the key of its successor.
    sheet.backdrop(
      formerPod === keyIn(pod) ? 'old-pod' : formerPod,
      [
        box(frame, { radius: 20, fill: mix(SOFT, 16), stroke: SOFT }),
        text(point(frame.x + 16, frame.y + 17), TEXT.oldPod, { width: 300, align: 'start', isBold: true }),
      ],
      { area: frame, glides: true, label: TEXT.oldPod },
    );
  }
  const placeOf = (i: number): Rect =>
    sheet.by(rect(left + 57 + i * 238, hasPod ? 453 : 440, 232, 70), rect(8 + i * 234, area.y + 4, 230, 60));
  for (const [i, [kind, place]] of (
    [
      ['own', own],
      ['scratch', scratch],
    ] as const
  ).entries()) {
    if (place?.formerId === undefined) continue;
    const card = placeOf(i);
    const { y } = centre(card);
    const { oldName } = TEXT.places[kind];
    sheet.add(
      place.formerId,
      [
        box(card, { radius: 16, fill: TRACK, stroke: OUTLINE }),
        kind === 'own'
          ? crate(point(card.x + 28, y), 42, 'dead', GLYPHS.x)
          : [glyph(point(card.x + 26, y), GLYPHS.folder, 40, SOFT, 1.5), cross(point(card.x + 36, y + 14), 11)],
        captioned(point(card.x + 54, y), oldName, TEXT.lost, { width: card.width - 58, align: 'start', colour: BAD }),
      ],
      { area: card, glides: true, label: `${oldName}, ${TEXT.lost}` },
    );
  }
}
