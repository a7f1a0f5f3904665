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
  readonly hasIcon: boolean;
  /** Its line to the API server, or for the cloud to its controller manager. */
  readonly wire?: readonly Point[];
  /** The strip for its replicas. */
  readonly strip?: Rect;
  /** Or a card for each of them, above the plate of its machine. */
  readonly seats?: readonly Rect[];
}

/** A card of this height has a large badge, and room for two lines. */
export const TALL_CARD = px(48);
/** From a card's text to its sides. */
export const MARGIN = px(SPACE[2]) + 1;
/** The width of a replica's place beside a name, alone and with a switch or a plug. */
const REPLICA = { alone: 42, withControl: 64 };

/** A card's badge: its size, the room before it, and where the name begins. */
export function badgeIn(height: number): { size: number; before: number; indent: number } {
  const [size, before] = height >= TALL_CARD ? [px(30), px(11)] : [Math.min(px(22), height - px(6)), px(7)];
  return { size, before, indent: before + size + Math.min(before + 1, px(10)) };
}

/** A replica's strip takes the lower half of a card. */
const lineHeight = ({ replicas }: Member, height: number): number => (replicas.length > 0 ? height * 0.6 : height);

export function cardWidth(sheet: Sheet, member: Member, name: string, height: number, hasIcon = true): number {
  const { size, before, indent } = badgeIn(lineHeight(member, height));
  if (name === '') return size + 2 * before;
  const end = sheet.isAskedFor(`switch/${member.id}`) ? SWITCH + 4 : MARGIN + 2;
  return Math.max((hasIcon ? indent : MARGIN) + widthOf(name, true) + end, member.replicas.length * 30);
}

/** The wider of the two lines into which a name of several words is broken. */
function widerHalf(name: string): string {
  const space = name.lastIndexOf(' ');
  const [first, second] = [name.slice(0, Math.max(0, space)), name.slice(space + 1)];
  return widthOf(first) > widthOf(second) ? first : second;
}

/** Members side by side, with their longest names and their icons as far as those fit. */
export function inLine(
  sheet: Sheet,
  members: readonly Member[],
  room: Rect,
  gap: number,
  { fills = false } = {},
): PlacedMember[] {
  const formOf = (place: number, hasIcon: boolean, wraps = false) =>
    members.map((member) => {
      const name = member.names[Math.min(place, member.names.length - 1)] ?? '';
      const widest = wraps && lineHeight(member, room.height) >= TALL_CARD ? widerHalf(name) : name;
      return {
        ...member,
        name,
        hasIcon: hasIcon || name === '',
        width: cardWidth(sheet, member, widest, room.height, hasIcon),
      };
    });
  const total = (form: readonly { readonly width: number }[]): number =>
    form.reduce((sum, { width }) => sum + width, 0);
  const free = room.width - gap * (members.length - 1);
  const ways: Parameters<typeof formOf>[] = [
    [0, true],
    [1, true],
    [1, true, true],
    [0, false],
    [1, false],
    [1, false, true],
    [2, false],
  ];
  const way = ways.find((one) => total(formOf(...one)) <= free);
  const asIcon = (member: Member & { name: string; hasIcon: boolean; width: number }): typeof member =>
    member.canBeIcon
      ? { ...member, name: '', hasIcon: true, width: cardWidth(sheet, member, '', room.height) }
      : member;
  const form = way ? formOf(...way) : formOf(2, false).map(asIcon);
  const spare = free - total(form);
  // An icon has to stay large enough to press.
  const named = total(form.filter(({ name }) => name !== ''));
  let { x } = room;
  return form.map(({ width, ...member }) => {
    const squeezed = member.name === '' ? width : Math.max(1, width * (1 + spare / named));
    const own = spare < 0 ? squeezed : width + (fills ? spare / form.length : 0);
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
