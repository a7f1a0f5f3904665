import { splitKey } from '../../../model/objects/keys.ts';
import { BAD, BAD_SURFACE, BRAND, mix, OUTLINE, SOFT, SURFACE } from '../../kit/colours.ts';
import { shorten, textWidth } from '../../kit/drawing/measure.ts';
import { centre, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { MANILA } from '../../kit/sheet/colours.ts';
import { box, shifted } from '../../kit/sheet/marks.ts';
import { named, SMALL, text, widestOf } from '../../kit/sheet/type.ts';
import type { Chip } from '../contents/chips.ts';
import { chipSize } from '../heading-layout.ts';
import { CHIP_PITCH, flow, GAP } from '../measures.ts';
import { TEXT } from '../text.ts';
import { addButton, type MapDrawing, noteText, selecting } from './shared.ts';

export function addChip({ sheet, contents }: MapDrawing, id: string, chip: Chip, area: Rect): void {
  const { key, kind, name, status = '', isBad, isStorage } = chip;
  const { y } = centre(area);
  const isNamed = contents.roles.concerns(key);
  const taken = status === '' ? 0 : Math.min(area.width * 0.6, widestOf([status]) + GAP);
  const width = area.width - taken - 16;
  // On a chip the kind says more than the end of the name does.
  const short = shorten(name, { size: SMALL, isBold: true }, width - textWidth(`${kind} `, { size: SMALL }) - 2);
  const drawing = [
    box(area, {
      radius: 7,
      fill: isBad ? BAD_SURFACE : isStorage ? mix(MANILA, 18) : SURFACE,
      stroke: isBad ? BAD : isNamed ? BRAND : OUTLINE,
      strokeWidth: isNamed ? 3 : 1.5,
    }),
    named(point(area.x + GAP, y), short && kind, short || kind, { width, size: SMALL, align: 'start' }),
    noteText(point(right(area) - GAP, y), { words: status, colour: isBad ? BAD : SOFT }, taken - GAP, 'end'),
  ];
  const label = [`${splitKey(key).kind} ${name}`, status].filter(Boolean).join(', ');
  sheet.add(id, drawing, {
    area,
    label,
    tooltip: label,
    glides: true,
    aliases: ['lists/others'],
    selects: selecting(key),
    isActive: isNamed,
  });
}

const BUTTON_WIDTH = 170;
const MOST_UNFOLDED = 120;

/** One line with the newest objects, which unfolds. */
export function addShelf(map: MapDrawing): void {
  const { sheet, contents, layout } = map;
  const isOpen = sheet.choice('shelf') === 'open';
  const room = { ...layout.shelf, width: layout.shelf.width - BUTTON_WIDTH - GAP };
  const all = flow(contents.shelf.toReversed().slice(0, MOST_UNFOLDED), room, chipSize);
  const shown = all.filter(({ area }) => isOpen || area.y === room.y);
  for (const chip of shown) addChip(map, chip.key, chip, chip.area);
  const left = contents.shelf.length - shown.length;
  if (all.every(({ area }) => area.y === room.y)) return;
  const area = rect(right(room) + GAP, room.y, BUTTON_WIDTH, CHIP_PITCH - 4);
  addButton(sheet, 'shelf', area, isOpen ? TEXT.shelf.fewer : TEXT.shelf.more(left), {
    aliases: ['lists/pager'],
    action: { do: 'choose', name: 'shelf', value: isOpen ? 'folded' : 'open' },
  });
  if (isOpen && left > 0)
    sheet.add(
      'shelf/rest',
      text(shifted(centre(area), 0, CHIP_PITCH), TEXT.shelf.more(left), { width: area.width, colour: SOFT }),
    );
}
