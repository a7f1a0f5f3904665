import { bottom, clamp, type Rect, rect, right } from '../kit/geometry.ts';
import type { Sheet } from '../kit/sheet/sheet.ts';
import { type Card, cardsOf } from './contents/cards.ts';
import type { Part, Plane } from './contents/parts.ts';
import type { Placed } from './layout.ts';
import { CARD_INDENT, GAP } from './measures.ts';

export interface PlacedPart extends Part {
  readonly area: Rect;
  /** Where a board has its name. */
  readonly nameArea?: Rect;
}

export interface PlaneLayout {
  readonly frame: Rect;
  /** Together they are the ground of the control plane. */
  readonly grounds: readonly Rect[];
  /** Where no machines are drawn, its name stands here. */
  readonly title?: Rect;
  /** Where there is no cluster yet, one heading has no name. */
  readonly machines: readonly { readonly name?: string; readonly area: Rect }[];
  /** Each has a wire to the API server. */
  readonly spokes: readonly PlacedPart[];
  readonly apiserver: PlacedPart;
  readonly outside: readonly PlacedPart[];
  readonly cards: readonly Placed<Card>[];
}

type Arrangement = Omit<PlaneLayout, 'cards'> & { readonly slots: readonly Rect[] };

export const PART_HEIGHT = { named: 34, described: 56, replicas: 30 } as const;
const CARD_PITCH = 54;
const USUAL_CARDS = 3;
const MOST_CARDS = 6;
/** To the right of the components, for their wires. */
const RAILS = 40;

const cardWidth = ({ sideWidth }: Plane, { width }: Rect, isBeside: boolean): number =>
  (isBeside ? width - GAP - RAILS : width - (sideWidth ?? width / 2 + 10)) - 12;

const endOf = ({ frame, spokes, outside }: Arrangement): number =>
  Math.max(bottom(frame), ...[...spokes, ...outside].map(({ area }) => bottom(area)));

export const heightBelow = (plane: Plane): number => endOf(arrange(plane, rect(0, 0, 0, 0), false, true, 1));

export function planeLayoutOf(sheet: Sheet, plane: Plane, room: Rect, isBeside: boolean): PlaneLayout {
  const entries = sheet.ask('trail', { notBefore: sheet.focus.commandsFrom }) ?? [];
  const { slots, ...parts } = fitted(plane, room, isBeside, entries.length);
  const cards = cardsOf(sheet, entries, slots.length, cardWidth(plane, room, isBeside) - CARD_INDENT);
  return { ...parts, cards: cards.map((card, i) => ({ ...card, area: slots[i] as Rect })) };
}

/** Where height is short, there are fewer cards, and then the parts that work no longer say what they do. */
function fitted(plane: Plane, room: Rect, isBeside: boolean, cardCount: number): Arrangement {
  if (!isBeside) return arrange(plane, room, false, true, 1);
  const slotsIf = (isBrief: boolean): number =>
    Math.floor((bottom(room) - endOf(arrange(plane, room, true, isBrief, 0))) / CARD_PITCH);
  const isBrief = slotsIf(false) < USUAL_CARDS;
  return arrange(plane, room, true, isBrief, clamp(slotsIf(isBrief), 1, clamp(cardCount, USUAL_CARDS, MOST_CARDS)));
}

function arrange(plane: Plane, room: Rect, isBeside: boolean, isBrief: boolean, slots: number): Arrangement {
  const apiWidth = cardWidth(plane, room, isBeside) + 12;
  const x = isBeside ? room.x + GAP : room.x + apiWidth + 30;
  const width = isBeside ? apiWidth : right(room) - GAP - x;
  let { y } = room;
  const take = (height: number, gap = 6): Rect => {
    y += height + gap;
    return rect(x, y - height - gap, width, height);
  };
  const shown = (part: Part): Part => (isBrief && part.mode !== 'down' ? { ...part, says: undefined } : part);
  const place = (part: Part): PlacedPart => ({ ...shown(part), area: take(heightOf(shown(part))) });

  const spokes = isBeside ? plane.clients.map(place) : [];
  const top = y;
  y += GAP;
  const machines = (plane.machines.length > 0 ? plane.machines : [undefined]).map((name) => ({
    name,
    area: take(38, 4),
  }));
  spokes.push(...plane.controllers.map(place));
  const head = heightOf(shown(plane.apiserver));
  const least = head + slots * CARD_PITCH + 4;
  const inColumn = isBeside ? take(least, plane.etcd ? 18 : 6) : undefined;
  if (plane.etcd) spokes.push(place(plane.etcd));
  const area = inColumn ?? rect(room.x + GAP, top + GAP, apiWidth, Math.max(least, y - top - GAP - 6));
  const frame = rect(room.x, top, room.width, Math.max(y, bottom(area) + 6) + 2 - top);
  y = bottom(frame) + 6;
  if (!isBeside) spokes.push(...plane.clients.map(place));
  const cards = Array.from({ length: Math.floor((area.height - head) / CARD_PITCH) }, (_, i) =>
    rect(area.x + 6, area.y + head + i * CARD_PITCH, area.width - 12, CARD_PITCH - 4),
  );
  return {
    frame,
    grounds: [frame],
    machines,
    spokes,
    apiserver: { ...shown(plane.apiserver), area },
    outside: plane.outside.map(place),
    slots: cards,
  };
}

export const heightOf = ({ says, replicas }: Part): number =>
  (says === undefined ? PART_HEIGHT.named : PART_HEIGHT.described) + (replicas.length > 0 ? PART_HEIGHT.replicas : 0);
