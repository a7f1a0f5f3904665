/** The cards of the components and clients around the API server. */

import { type Point, type Rect, rect, right } from '../../kit/geometry.ts';
import { SPACE } from '../../kit/scales.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { px } from '../../kit/sheet/units.ts';
import type { Member, Plane } from '../contents/plane.ts';
import { SWITCH, widthOf } from '../measures.ts';

export interface PlacedMember extends Member {
  readonly area: Rect;
  readonly name: string;
  readonly badge: 'usual' | 'small' | 'none';
  /** Its line to the API server, or for the cloud to its controller manager. */
  readonly wire?: readonly Point[];
  /** The strip for its replicas. */
  readonly strip?: Rect;
  /** Or a card for each of them, above the plate of its machine. */
  readonly seats?: readonly Rect[];
}

/** A card of this height has a large badge, and room for two lines. */
export const TALL_CARD = Math.round(px(48));
/** From a card's text to its sides. */
export const MARGIN = px(SPACE[2]) + 1;
/** The width of a replica's place beside a name, alone and with a switch or a plug. */
const REPLICA = { alone: 42, withControl: 64 };

/** A card's badge: its size, the room before it, and where the name begins. */
export function badgeIn(height: number, isSmall = false): { size: number; before: number; indent: number } {
  const [size, before] =
    height >= TALL_CARD && !isSmall
      ? [px(30), px(11)]
      : [Math.min(px(22), height - px(8)), px(height < px(30) ? 5 : 7)];
  return { size, before, indent: before + size + Math.min(before, px(10)) };
}

export function cardWidth(
  sheet: Sheet,
  member: Member,
  name: string,
  height: number,
  badge: PlacedMember['badge'] = 'usual',
): number {
  const { size, before, indent } = badgeIn(height, badge === 'small');
  if (name === '') return size + 2 * before;
  const end = sheet.isAskedFor(`switch/${member.id}`) ? SWITCH + 4 : MARGIN;
  const replicas =
    member.replicas.length * (sheet.isAskedFor(`switch/${member.replicas[0]?.address}`) ? REPLICA.withControl : 36);
  return (badge === 'none' ? MARGIN : indent) + Math.max(widthOf(name, true), replicas) + end;
}

/** The wider of the two lines into which a name of several words is broken. */
function widerHalf(name: string): string {
  const space = name.lastIndexOf(' ');
  const [first, second] = [name.slice(0, Math.max(0, space)), name.slice(space + 1)];
  return widthOf(first) > widthOf(second) ? first : second;
}

type Form = readonly [name: number, badge: PlacedMember['badge'], wraps?: boolean];

/** From the widest to the narrowest, each with the place of the name among a member's names. */
const FORMS: readonly Form[] = [
  [0, 'usual'],
  [1, 'usual'],
  [1, 'small'],
  [1, 'small', true],
  [2, 'small'],
  [0, 'none'],
  [1, 'none'],
  [1, 'none', true],
  [2, 'none'],
];

type Sized = Omit<PlacedMember, 'area'> & { readonly width: number };

const total = (all: readonly Sized[]): number => all.reduce((sum, { width }) => sum + width, 0);

/** Members side by side, with their longest names and their icons as far as those fit. */
export function inLine(
  sheet: Sheet,
  members: readonly Member[],
  room: Rect,
  gap: number,
  { fills = false } = {},
): PlacedMember[] {
  const sized = (member: Member, name: string, [, badge, wraps]: Form): Sized => {
    const widest = wraps && room.height >= TALL_CARD && member.replicas.length === 0 ? widerHalf(name) : name;
    return {
      ...member,
      name,
      badge: name === '' ? 'usual' : badge,
      width: cardWidth(sheet, member, widest, room.height, badge),
    };
  };
  const inForm = (form: Form, givesUpNames = false): Sized[] =>
    members.map((member) => {
      const name = member.names[Math.min(form[0], member.names.length - 1)] ?? '';
      return sized(member, givesUpNames && member.canBeIcon ? '' : name, form);
    });
  const free = room.width - gap * (members.length - 1);
  const fitting = FORMS.find((one) => total(inForm(one)) <= free);
  const form = fitting ? inForm(fitting) : inForm([2, 'none'], true);
  const spare = free - total(form);
  // An icon has to stay large enough to press.
  const named = total(form.filter(({ name }) => name !== ''));
  let { x } = room;
  return form.map(({ width, ...member }) => {
    const squeezed = member.name === '' ? width : Math.max(1, width * (1 + spare / named));
    const own = spare < 0 || fills ? squeezed : width;
    const area = rect(x, room.y, own, room.height);
    x = right(area) + gap;
    return { ...member, area };
  });
}

/** The place of its members, at its right end. */
export function stripOf(sheet: Sheet, { machines }: Plane, { replicas }: Member, area: Rect): Rect | undefined {
  const hasControls = replicas.some(
    ({ address, host }) =>
      (!machines.includes(host) && sheet.offers(`plug/${host}`)) || sheet.isAskedFor(`switch/${address}`),
  );
  const width = Math.min(replicas.length * (hasControls ? REPLICA.withControl : REPLICA.alone), area.width - 120);
  return width > 0 ? rect(right(area) - width - 4, area.y + 2, width, area.height - 4) : undefined;
}
