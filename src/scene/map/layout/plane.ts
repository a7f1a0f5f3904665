/** The control plane: the first machine, to the left of the nodes. */

import {
  bottom,
  centre,
  clamp,
  columns,
  inset,
  type Point,
  point,
  type Rect,
  rect,
  right,
} from '../../kit/geometry.ts';
import { SPACE } from '../../kit/scales.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { px } from '../../kit/sheet/units.ts';
import { isFar, roomAround } from '../../kit/staging.ts';
import type { Member, Plane } from '../contents/plane.ts';
import { PLATE, type Placed } from '../measures.ts';
import { badgeIn, cardWidth, inLine, MARGIN, type PlacedMember, stripOf, TALL_CARD } from './members.ts';

export interface PlaneLayout {
  readonly grounds: readonly Rect[];
  readonly apiserver: Placed<Member>;
  /** The line with its name. */
  readonly header: Rect;
  /** The line at its foot, for the records of the nodes. */
  readonly nodes?: Rect;
  /** Below the nodes, the room for the table and the shelf. */
  readonly records?: Rect;
  readonly members: readonly PlacedMember[];
  readonly plates: readonly Placed<{ readonly name: string }>[];
}

export const PAD = px(SPACE[3]);
/** Between the control plane and what stands outside it. The wires of those run down its middle. */
const AISLE = px(SPACE[8]);
/** The least width that the users need above the nodes. */
const FOR_USERS = px(300);
const LEAST_PLATE = px(72);
const ETCD_CAPTION = px(24);
const ETCD_WITH_CAPTION = Math.round(px(60));
const WITH_REPLICAS = px(52);
const LEAST_WIRE = px(10);

const inUnits = <Name extends string>(pixels: Record<Name, number>): Record<Name, number> =>
  Object.fromEntries(Object.entries<number>(pixels).map(([name, value]) => [name, Math.round(px(value))])) as Record<
    Name,
    number
  >;

/** The heights of the column's parts, from the top. */
const ROOMY = inUnits({ margin: 8, rim: 12, card: 48, wire: 28, header: 44, foot: 38, link: 28, etcd: 48, base: 12 });
const LOW = inUnits({ margin: 8, rim: 8, card: 36, wire: 24, header: 36, foot: 30, link: 10, etcd: 34, base: 8 });
const LOWEST = { ...LOW, ...inUnits({ margin: 4, rim: 8, card: 32, wire: 10, header: 32 }) };

/** A lesson and a slide are enlarged, and need their height for the records. */
function heightsIn({ focus }: Sheet, isLow: boolean): typeof ROOMY {
  if (isFar(focus) || !roomAround(focus).isSteady) return isLow ? LOWEST : LOW;
  return isLow ? LOW : ROOMY;
}

/** Several members need a caption, which says whether they have a quorum. Only a low room in free play does without. */
function etcdHeightOf(sheet: Sheet, etcd: Member | undefined, isLow: boolean): number {
  const hasCaption =
    (etcd?.replicas.length ?? 0) > 1 && (!isLow || isFar(sheet.focus) || !roomAround(sheet.focus).isSteady);
  return hasCaption ? ETCD_WITH_CAPTION : heightsIn(sheet, isLow).etcd;
}

/** The control plane's left edge and its width. */
type Column = Pick<Rect, 'x' | 'width'>;

/** The left and right edge of the records. */
export const recordsIn = ({ x, width }: Column): Rect =>
  inset(rect(x, 0, width, 0), PAD + (width > px(360) ? px(SPACE[4]) : PAD), 0);

export interface PlaneHead {
  /** The top of the API server, and the top of its records. */
  readonly top: number;
  readonly recordsTop: number;
  /** The right end of what stands above the nodes. */
  readonly end: number;
}

export function headOf(sheet: Sheet, plane: Plane, column: Column, isLow: boolean): PlaneHead {
  const { margin, header } = heightsIn(sheet, isLow);
  const { members, trayTop } = above(sheet, plane, { ...column, y: 0, height: 0 }, isLow);
  const top = Math.max(margin - trayTop, ...members.map(({ area }) => px(SPACE[1]) - area.y));
  return { top, recordsTop: top + header, end: Math.max(0, ...members.map(({ area }) => right(area))) };
}

/** From the end of the records to the plates. */
export function roomBelowRows(sheet: Sheet, { etcd }: Plane, isLow: boolean): number {
  const heights = heightsIn(sheet, isLow);
  // The wire runs on through a caption.
  const forEtcd = Math.max(heights.link + heights.etcd, LOW.link + etcdHeightOf(sheet, etcd, isLow));
  return heights.foot + (etcd ? forEtcd : 0) + heights.base;
}

/** `frame` begins at the top of the API server, and ends below the plates. */
export function planeBeside(
  sheet: Sheet,
  plane: Plane,
  frame: Rect,
  { isLow, isFootLow, annex }: { readonly isLow: boolean; readonly isFootLow: boolean; readonly annex: Rect },
): PlaneLayout {
  const { foot, base } = heightsIn(sheet, isFootLow);
  const etcdHeight = etcdHeightOf(sheet, plane.etcd, isFootLow);
  const plateY = bottom(frame) - PLATE;
  const end = plateY - roomBelowRows(sheet, plane, isFootLow) + foot;
  const area = rect(frame.x + PAD, frame.y, frame.width - 2 * PAD, end - frame.y);
  const header = { ...recordsIn(frame), y: area.y, height: heightsIn(sheet, isLow).header };
  const { members, trayTop } = above(sheet, plane, frame, isLow);
  const ground = rect(frame.x, trayTop, frame.width, bottom(frame) - trayTop);
  const machines = machinesWithPlates(plane, frame.width);
  const plates = columns(rect(frame.x, plateY, frame.width + annex.width, PLATE), machines.length, px(2));
  const line = { ...area, y: plateY - base - etcdHeight, height: etcdHeight };
  const placedPlates = machines.map((name, i) => ({ name, area: plates[i] as Rect }));
  return {
    grounds: annex.width > 0 ? [ground, { ...annex, x: frame.x, width: frame.width + annex.width }] : [ground],
    apiserver: { ...plane.apiserver, area },
    header,
    nodes: { ...header, y: end - foot, height: foot },
    members: plane.etcd ? [...members, etcdIn(sheet, plane, plane.etcd, line, end, placedPlates)] : members,
    plates: placedPlates,
  };
}

/** A machine that runs only etcd has a plate too, if there is room for all of them. */
function machinesWithPlates({ machines, etcd }: Plane, width: number): readonly string[] {
  const all = [...new Set([...machines, ...(etcd?.replicas.map(({ host }) => host) ?? [])])];
  return width / all.length >= LEAST_PLATE ? all : machines;
}

/** Each member stands on the plate of its machine. */
function etcdIn(
  sheet: Sheet,
  plane: Plane,
  etcd: Member,
  area: Rect,
  serverEnd: number,
  plates: PlaneLayout['plates'],
): PlacedMember {
  const { x } = centre(area);
  const placed = {
    ...etcd,
    area,
    name: 'etcd',
    badge: 'usual' as const,
    wire: [point(x, area.y), point(x, serverEnd)],
  };
  const places = etcd.replicas.flatMap(({ host }) => plates.find(({ name }) => name === host)?.area ?? []);
  if (places.length < Math.max(2, etcd.replicas.length)) return { ...placed, strip: stripOf(sheet, plane, etcd, area) };
  const seats = places.map((plate) => {
    const start = Math.max(area.x, plate.x + px(3));
    return rect(start, area.y, Math.min(right(area), right(plate) - px(3)) - start, area.height);
  });
  // The wire ends at the member in the middle, or else at the line between two.
  const top = area.y + (area.height >= TALL_CARD ? ETCD_CAPTION : 0);
  const end = seats.some((seat) => seat.x < x && x < right(seat)) ? top : (top + bottom(area)) / 2;
  return {
    ...placed,
    seats: seats.map((seat) => ({ ...seat, y: top, height: bottom(area) - top })),
    wire: [point(x, end), point(x, serverEnd)],
  };
}

/** What stands above the API server, whose top is at `frame.y`. */
function above(sheet: Sheet, plane: Plane, frame: Rect, isLow: boolean): { members: PlacedMember[]; trayTop: number } {
  const { rim, card, wire } = heightsIn(sheet, isLow);
  const own = [...plane.controllers, ...(plane.cloudController ? [plane.cloudController] : [])];
  const hasReplicas = own.some(({ replicas }) => replicas.length > 0);
  const height = hasReplicas ? Math.max(card, WITH_REPLICAS) : card;
  const line = rect(frame.x + PAD, frame.y - Math.max(card + wire, height + LEAST_WIRE), frame.width - 2 * PAD, height);
  const cards = inLine(sheet, own, line, own.length > 2 ? px(6) : PAD, { fills: true }).map((member) => {
    const { area, replicas, badge } = member;
    const { x } = centre(area);
    const indent = badge === 'none' ? MARGIN : badgeIn(height, badge === 'small').indent;
    const strip = rect(area.x + indent - px(3), centre(area).y - px(2), area.width - indent, area.height / 2);
    return { ...member, wire: [point(x, bottom(area)), point(x, frame.y)], ...(replicas.length > 0 && { strip }) };
  });
  const trayTop = (cards.length > 0 ? line.y : frame.y) - rim;
  return { members: [...cards, ...outside(sheet, plane, frame, { cards, trayTop, isLow })], trayTop };
}

/** The cloud, the reader and the reader's programs stand beside the control plane, or in a narrow room above it. */
function outside(
  sheet: Sheet,
  plane: Plane,
  frame: Rect,
  {
    cards,
    trayTop,
    isLow,
  }: { readonly cards: readonly PlacedMember[]; readonly trayTop: number; readonly isLow: boolean },
): PlacedMember[] {
  const { wire, header, card } = heightsIn(sheet, isLow);
  const ofCloud = plane.outside.filter(
    ({ id, mode }) => !isLow || roomAround(sheet.focus).isSteady || mode === 'down' || id === 'add',
  );
  const clients = [plane.balancer, plane.you].filter((member) => member !== undefined);
  const lines = [ofCloud, clients, ...plane.programs.map((program) => [program])].filter((line) => line.length > 0);
  const height = lines.length > 1 ? px(28) : Math.min(card, px(36));
  const gap = px(SPACE[2]);
  const pitch = height + px(6);
  const widthOf = (line: readonly Member[]): number =>
    line.reduce((sum, member) => sum + cardWidth(sheet, member, member.names[0] ?? '', height) + gap, -gap);
  const beside = sheet.width - right(frame) - AISLE - FOR_USERS;
  // An offer comes and goes, so it has no say in where the others stand.
  const isBeside = lines.every((line) => widthOf(line.filter(({ mode }) => mode !== 'absent')) <= beside);
  const lowest = frame.y - (lines.length > 1 ? px(6) : wire);
  const top = Math.min(cards[0]?.area.y ?? lowest, lowest - height - pitch * (lines.length - 1));
  const manager = cards.find(({ id }) => id === plane.cloudController?.id)?.area;

  const wireOf = ({ icon, mode }: Member, area: Rect): Point[] | undefined => {
    const from = point(isBeside ? area.x : right(area), centre(area).y);
    const through = (x: number, to: Point): Point[] =>
      to.y === from.y && isBeside ? [from, to] : [from, point(x, from.y), point(x, to.y), to];
    if (mode === 'absent') return undefined;
    if (icon !== 'cloud') return through(right(frame) + PAD, point(right(frame) - PAD, frame.y + header / 2));
    const y = manager && clamp(from.y, manager.y + gap, bottom(manager) - gap);
    return manager && through(right(frame) + gap / 2, point(right(manager), y ?? from.y)).reverse();
  };

  return lines.flatMap((line, i) => {
    const room = isBeside
      ? rect(right(frame) + AISLE, top + i * pitch, Math.max(beside, px(220)), height)
      : rect(frame.x, trayTop - (i + 1) * pitch, frame.width - PAD, height);
    // The first of a line is nearest to the aisle.
    const placed = inLine(sheet, isBeside ? line : line.toReversed(), room, gap);
    const shift = isBeside ? 0 : right(room) - Math.max(...placed.map(({ area }) => right(area)));
    return placed.map((member) => {
      const area = { ...member.area, x: member.area.x + shift };
      return { ...member, area, wire: wireOf(member, area) };
    });
  });
}
