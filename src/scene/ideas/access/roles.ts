/** The identity, and below it the roles that are bound to it. */
import { splitKey } from '../../../model/keys.ts';
import type { BoundRole, Identity } from '../../../model/pictures/access.ts';
import { BAD, BRAND, GOOD, INK, INVERSE, SOFT, SURFACE } from '../../colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../geometry.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { arrow, box, disc, faded, glyph, line, shifted } from '../kit/marks.ts';
import type { Sheet } from '../kit/sheet.ts';
import { named, TITLE, text } from '../kit/type.ts';
import { keyOfIdentity } from './identities.ts';
import { TEXT } from './text.ts';

export const holdsIn = ({ binding }: BoundRole, namespace: string): boolean =>
  ['', namespace].includes(splitKey(binding).namespace);

export function addIdentity(sheet: Sheet, who: Identity): Rect {
  const area = sheet.by(rect(8, 8, 284, 108), rect(8, 4, 464, 62));
  const [key, { y }] = [keyOfIdentity(who), centre(area)];
  const style = { width: area.width - 90, align: 'start' } as const;
  const words = sheet.isNarrow
    ? named(point(area.x + 76, y), TEXT.kinds[who.kind], who.name, { ...style, size: TITLE })
    : [
        text(point(area.x + 76, y - 29), TEXT.meanings[who.kind], style),
        text(point(area.x + 76, y), who.name, { ...style, size: TITLE, isBold: true, isName: true }),
        text(point(area.x + 76, y + 29), TEXT.kinds[who.kind], { ...style, colour: SOFT }),
      ];
  const sign = who.kind === 'ServiceAccount' ? GLYPHS.idCard : who.kind === 'User' ? GLYPHS.user : GLYPHS.users;
  sheet.add(
    key,
    [box(area, { radius: 18, fill: SURFACE, stroke: INK }), glyph(point(area.x + 40, y), sign, 42, INK), words],
    {
      label: `${TEXT.kinds[who.kind]} ${who.name}`,
      selects: sheet.state.object(key) && { type: 'object', key },
    },
  );
  return area;
}

/** A role that does not hold in the namespace steps back, and no arrow leads from it to the table. */
export function addRoles(
  sheet: Sheet,
  card: Rect,
  shown: readonly BoundRole[],
  more: number,
  namespace: string,
  table: Rect,
): void {
  const areaOf = (i: number): Rect =>
    sheet.by(
      rect(46, 142 + i * 102, 246, 88),
      rect(shown.length === 1 ? 110 : 8 + i * 236, 84, shown.length === 1 ? 260 : 228, 80),
    );
  if (shown.length === 0)
    sheet.add('no-role', text(centre(areaOf(0)), TEXT.noRole, { width: 228, lines: 2, colour: SOFT }));
  for (const [i, role] of shown.entries()) {
    const area = areaOf(i);
    const [{ kind, name }, binding, { x, y }] = [splitKey(role.role), splitKey(role.binding), centre(area)];
    const exists = sheet.state.object(role.role) !== undefined;
    const holds = holdsIn(role, namespace) && exists;
    const where = !exists
      ? TEXT.noSuchRole
      : binding.namespace === ''
        ? TEXT.boundEverywhere
        : TEXT.boundIn(binding.namespace);
    const link = sheet.by(
      [point(26, bottom(card)), point(26, y), point(area.x, y)],
      [point(x, bottom(card)), point(x, area.y)],
    );
    const onward = sheet.by(
      [point(right(area), y), point(table.x - 3, y)],
      [point(x, bottom(area)), point(x, table.y - 2)],
    );
    sheet.lines(`link/${role.binding}`, [
      line(link, { stroke: BRAND, strokeWidth: 4 }),
      holds && arrow(onward, GOOD, 4),
    ]);
    const width = area.width - 16;
    const drawing = [
      box(area, { fill: SURFACE, stroke: BRAND }),
      named(point(x, y - 24), kind, name, { width, kindColour: BRAND }),
      text(point(x, y + 2), sheet.by(TEXT.by(binding.kind), binding.kind), { width, colour: SOFT }),
      text(point(x, y + 25), where, { width, colour: exists ? SOFT : BAD, isName: true }),
      shown.length > 1 && [
        disc(shifted(area, 2, -2), 14, { fill: GOOD }),
        text(shifted(area, 2, -2), `${i + 1}`, { width: 20, colour: INVERSE, isBold: true }),
      ],
    ];
    sheet.add(role.binding, faded(drawing, !holds && exists), {
      label: `${kind} ${name}, ${binding.kind} ${binding.name}, ${where}`,
      selects: { type: 'object', key: exists ? role.role : role.binding },
    });
  }
  if (more > 0 && !sheet.isNarrow)
    sheet.add('more-roles', text(point(169, 456), TEXT.moreRoles(more), { width: 240, colour: SOFT }));
}
