import { keyIn } from '../../../model/objects/keys.ts';
import { BAD, hueOf, INK, INVERSE, mix } from '../../kit/colours.ts';
import { centre, point, right } from '../../kit/geometry.ts';
import { around, box, disc, shifted } from '../../kit/sheet/marks.ts';
import { addPod } from '../../kit/sheet/pods.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { SMALL, text, withType } from '../../kit/sheet/type.ts';
import type { Card } from '../contents/cards.ts';
import type { Placed } from '../layout.ts';
import { CARD_INDENT, GAP } from '../measures.ts';
import { noteText, selecting } from './shared.ts';

export function addCard(sheet: Sheet, card: Placed<Card>, isNewest: boolean): void {
  const { id, number, words, detail, label, writer, entry, isBad, waiting = [], area } = card;
  const hue = isBad ? BAD : hueOf(writer);
  const at = point(area.x + 17, centre(area).y);
  const indent = number === undefined ? 10 : CARD_INDENT - 2;
  const tiles = waiting.slice(0, isBad ? 2 : 1);
  const size = Math.min(tiles.length > 1 ? 42 : 52, area.height - GAP);
  const isLarge = area.height > 70;
  const style = { width: area.width - indent - 2 - tiles.length * (size + 5), align: 'start' } as const;
  const detailSize = !isLarge ? SMALL : area.width > 400 && number === undefined ? 32 : 23;
  const title = text(point(area.x + indent, at.y - (detail ? 0.58 * detailSize : 0)), words, {
    ...style,
    size: isLarge && (!detail || number === undefined) ? 23 : SMALL,
    lines: isLarge || !detail ? 2 : 1,
    isBold: true,
    isName: card.hasName,
    colour: isBad ? BAD : INK,
  });
  const drawing = [
    box(area, {
      radius: 9,
      fill: mix(hue, isNewest ? 16 : 8),
      stroke: hue,
      strokeWidth: isNewest ? 3 : 1.5,
      isDashed: isBad && waiting.length > 0,
    }),
    number !== undefined && [
      disc(at, 13, { fill: hue }),
      text(at, String(number), { width: 26, isBold: true, colour: INVERSE }),
    ],
    title,
    // A small card is a pinned note, with lines for its words.
    words === '' && [
      disc(point(centre(area).x, area.y), 6, { fill: hue }),
      [-10, 2, 14].map((down) => box(around(shifted(centre(area), 0, down), 30, 4), { fill: mix(hue, 40) })),
    ],
    detail &&
      withType(detailSize, () =>
        noteText(point(area.x + indent, (title.at(-1)?.y ?? at.y) + 1.1 * detailSize), detail, style.width),
      ),
  ];
  sheet.add(id, drawing, { area, glides: true, label, selects: entry && selecting(entry.key) });
  // They glide from here to their nodes. The last tile stands for all the others, which the cards count.
  for (const [i, pod] of tiles.entries())
    addPod(sheet, pod, point(right(area) + size / 2 - (i + 1) * (size + 5), at.y), size, {
      layer: 'control',
      pods: (pod === tiles.at(-1) ? waiting.slice(i) : [pod]).map(keyIn),
    });
}
