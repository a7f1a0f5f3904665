/** The identity, and below it the roles that are bound to it. */
import { splitKey } from '../../../model/keys.ts';
import type { BoundRole, Identity } from '../../../model/pictures/access.ts';
import { APP_COLOURS, BAD, BRAND, INK, ON_APP, SOFT, SURFACE } from '../../colours.ts';
import { bottom, centre, point, type Rect, rect } from '../../geometry.ts';
import type { Colour } from '../../scene.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { box, faded, glyph, line } from '../kit/marks.ts';
import type { Sheet } from '../kit/sheet.ts';
import { named, TITLE, text } from '../kit/type.ts';
import { keyOfIdentity } from './identities.ts';
import { TEXT } from './text.ts';

export const holdsIn = ({ binding }: BoundRole, namespace: string): boolean =>
  ['', namespace].includes(splitKey(binding).namespace);

/** A role's card and the cells that it grants have one colour. There is none for a role that is not shown. */
export const colourOfCard = (place: number): Colour | undefined => ROLE_COLOURS[place];
const ROLE_COLOURS = ['sand', 'lilac', 'sky'].map((name) => APP_COLOURS.find((one) => one.includes(name)));

export function addIdentity(sheet: Sheet, who: Identity): Rect {
  const area = sheet.by(rect(8, 8, 302, 108), rect(8, 4, 464, 62));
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

/** A role that does not hold in the namespace steps back. */
export function addRoles(sheet: Sheet, card: Rect, shown: readonly BoundRole[], more: number, namespace: string): void {
  const areaOf = (i: number): Rect =>
    sheet.by(
      rect(46, 142 + i * 102, 264, 88),
      rect(shown.length === 1 ? 110 : 8 + i * 236, 84, shown.length === 1 ? 260 : 228, 88),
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
        : (sheet.isNarrow || binding.namespace.length > 5 ? TEXT.onlyIn : TEXT.boundIn)(binding.namespace);
    const link = sheet.by(
      [point(26, bottom(card)), point(26, y), point(area.x, y)],
      [point(x, bottom(card)), point(x, area.y)],
    );
    sheet.lines(`link/${role.binding}`, line(link, { stroke: BRAND, strokeWidth: 4 }));
    const width = area.width - 16;
    const drawing = [
      box(area, { fill: SURFACE, stroke: BRAND }),
      holds && box(rect(area.x + 3, area.y + 3, area.width - 6, 31), { radius: 11, fill: colourOfCard(i) }),
      named(point(x, area.y + 19), kind, name, { width, ...(holds && { colour: ON_APP, kindColour: ON_APP }) }),
      text(point(x, y + 5), sheet.by(TEXT.by(binding.kind), binding.kind), { width, colour: SOFT }),
      text(point(x, y + 28), where, { width, colour: exists ? SOFT : BAD, isName: true }),
    ];
    sheet.add(role.binding, faded(drawing, !holds && exists), {
      label: `${kind} ${name}, ${binding.kind} ${binding.name}, ${where}`,
      selects: { type: 'object', key: exists ? role.role : role.binding },
    });
  }
  if (more > 0 && !sheet.isNarrow)
    sheet.add('more-roles', text(point(169, 456), TEXT.moreRoles(more), { width: 240, colour: SOFT }));
}
