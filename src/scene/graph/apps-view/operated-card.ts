/** A custom resource for which an operator would run a server. It stands for that server's Services too. */
import { INK, WIRE } from '../../kit/colours.ts';
import { CARD, ground } from '../../kit/drawing/boxes.ts';
import { group, row } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import { kindOfServer, nameOfServer, roleOfServer } from '../../kit/operated.ts';
import { BY_ROLE, glyph } from '../diagram/cards.ts';
import type { AppsContext } from './context.ts';
import { type Fragment, nameOf, note, objectBox, paintOf } from './figure.ts';
import { WORDS } from './text.ts';
import type { Unit } from './units.ts';

const [PAD, HEIGHT, WIDEST] = [10, 62, 280];

export function operatedCard(context: AppsContext, { id, object }: Unit): Fragment {
  const [sign] = BY_ROLE[roleOfServer(object) ?? 'app'];
  const lines = [
    [glyph(sign, INK, 14), nameOf(nameOfServer(object), 13)],
    [note(kindOfServer(object), INK)],
    [note(WORDS.card.operated)],
  ];
  const widest = Math.max(...lines.map((line) => group(line, 4).width));
  const area = rect(0, 0, Math.min(WIDEST, 2 * Math.ceil(widest / 2 + PAD + 1)), HEIGHT);
  const marks = [
    ground(area, 10, paintOf(context, id, { ...CARD, stroke: WIRE, isDashed: true })),
    ...lines.flatMap((line, i) => row(PAD, area.width - PAD, 14 + 17 * i, line, [], 4)),
  ];
  return { ...area, boxes: [objectBox(context, id, area, marks, [WORDS.card.operated])], wires: [] };
}
