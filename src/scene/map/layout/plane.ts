/** The control plane: the first machine, to the left of the nodes. */

import { bottom, centre, columns, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { roomAround } from '../../kit/staging.ts';
import type { Member, Plane } from '../contents/plane.ts';
import { GAP, LINE, PART, PLATE, type Placed, RECORD_PITCH, SWITCH, TARGET, widthOf } from '../measures.ts';

export interface PlaneLayout {
  readonly grounds: readonly Rect[];
  readonly apiserver: Placed<Member>;
  /** The line with its name. */
  readonly header: Rect;
  /** The records of the nodes, and above them a line about those if there is room. */
  readonly nodes?: Rect;
  readonly members: readonly PlacedMember[];
  readonly plates: readonly Placed<{ readonly name: string }>[];
}

export interface PlacedMember extends Member {
  readonly area: Rect;
  readonly name: string;
  readonly hasIcon: boolean;
  /** Its line to the API server, or for the cloud to its controller manager. */
  readonly wire?: readonly Point[];
  /** The strip for its replicas. */
  readonly strip?: Rect;
}

export const PAD = 14;
const ICON = 30;
const REPLICAS = 28;
/** kubectl has no box, and is only its words. */
const CLIENT = TARGET;
/** The width of a replica's place beside a name, alone and with a switch or a plug. */
const REPLICA = { alone: 42, withControl: 64 };

const headerHeight = (isLow: boolean): number => (isLow ? 36 : 44);
const wireLength = (isLow: boolean): number => (isLow ? 14 : 24);
const nodesHeight = (isLow: boolean): number => RECORD_PITCH + (isLow ? 6 : LINE + 14);
const etcdHeight = (isLow: boolean): number => (isLow ? PART + 10 : PART + 22);

/** From the top of the sheet to the top of the nodes. */
export function heightAbove(sheet: Sheet, plane: Plane, width: number, isLow: boolean): number {
  const { members, trayTop } = above(sheet, plane, rect(0, 0, width, 0), isLow);
  return headerHeight(isLow) + (isLow ? 4 : 12) - Math.min(trayTop, ...members.map(({ area }) => area.y));
}

/** From the end of the rows to the plates. */
export const roomBelowRows = ({ etcd }: Plane, isLow: boolean): number =>
  nodesHeight(isLow) + (etcd ? etcdHeight(isLow) : PAD);

/** `frame` begins at the top of the nodes, and ends below the plates. */
export function planeBeside(
  sheet: Sheet,
  plane: Plane,
  frame: Rect,
  {
    isLow,
    isFootLow,
    annexWidth,
  }: { readonly isLow: boolean; readonly isFootLow: boolean; readonly annexWidth: number },
): PlaneLayout {
  const plateY = bottom(frame) - PLATE;
  const top = frame.y + GAP - headerHeight(isLow);
  const end = plateY - (plane.etcd ? etcdHeight(isFootLow) : PAD);
  const area = rect(frame.x + PAD, top, frame.width - 2 * PAD, end - top);
  const inner = rect(area.x + PAD, top, area.width - 2 * PAD, headerHeight(isLow));
  const { members, trayTop, bump } = above(sheet, plane, { ...frame, y: top }, isLow);
  const ground = rect(frame.x, trayTop, frame.width, bottom(frame) - trayTop);
  const plates = columns(rect(frame.x, plateY, frame.width + annexWidth, PLATE), plane.machines.length, 4);
  const etcd =
    plane.etcd && etcdBelow(sheet, plane, plane.etcd, area, plateY - PART - (isFootLow ? 4 : GAP), isFootLow);
  return {
    grounds: [
      ground,
      ...(bump ? [bump] : []),
      ...(annexWidth > 0 ? [{ ...frame, width: frame.width + annexWidth }] : []),
    ],
    apiserver: { ...plane.apiserver, area },
    header: inner,
    nodes: { ...inner, y: end - nodesHeight(isFootLow), height: nodesHeight(isFootLow) },
    members: etcd ? [...members, etcd] : members,
    plates: plane.machines.map((name, i) => ({ name, area: plates[i] as Rect })),
  };
}

/** The place of its members, at its right end. */
export function stripOf(sheet: Sheet, { machines }: Plane, { replicas }: Member, area: Rect): Rect | undefined {
  const hasControls = replicas.some(
    ({ address, host }) =>
      (!machines.includes(host) && sheet.offers(`plug/${host}`)) || sheet.isAskedFor(`switch/${address}`),
  );
  const width = Math.min(replicas.length * (hasControls ? REPLICA.withControl : REPLICA.alone), area.width - 100);
  return width > 0 ? rect(right(area) - width - 4, area.y + 2, width, area.height - 4) : undefined;
}

function etcdBelow(sheet: Sheet, plane: Plane, etcd: Member, apiserver: Rect, y: number, isLow: boolean): PlacedMember {
  const wanted = etcd.replicas.length > 0 ? apiserver.width : widthFor(sheet, etcd, 'etcd', true) + 170;
  const width = Math.min(apiserver.width, wanted);
  const height = isLow ? PART - 6 : PART;
  const area = rect(centre(apiserver).x - width / 2, y + PART - height, width, height);
  const { x } = centre(area);
  return {
    ...etcd,
    area,
    name: 'etcd',
    hasIcon: true,
    wire: [point(x, area.y), point(x, bottom(apiserver))],
    strip: stripOf(sheet, plane, etcd, area),
  };
}

const widthFor = (sheet: Sheet, { id, replicas }: Member, name: string, hasIcon: boolean): number =>
  Math.max(
    widthOf(name, true) + 22 + (hasIcon ? ICON : 0) + (sheet.isAskedFor(`switch/${id}`) ? SWITCH - 6 : 0),
    replicas.length * 30,
  );

/** Members side by side, with their longest names and their icons as far as those fit. */
export function inLine(sheet: Sheet, members: readonly Member[], room: Rect, gap: number): PlacedMember[] {
  const forms = [0, 0, 1, 2].map((place, i) =>
    members.map((member) => {
      const name = member.names[Math.min(place, member.names.length - 1)] ?? '';
      return { ...member, name, hasIcon: i === 0, width: widthFor(sheet, member, name, i === 0) };
    }),
  );
  const total = (form: (typeof forms)[number]): number => form.reduce((sum, { width }) => sum + width, 0);
  const free = room.width - gap * (members.length - 1);
  const tightest = (forms.at(-1) as (typeof forms)[number]).map((one) =>
    one.canBeIcon ? { ...one, name: '', hasIcon: true, width: PART } : one,
  );
  const form = forms.find((one) => total(one) <= free) ?? tightest;
  // An icon has to stay large enough to press.
  const fixed = form === tightest ? total(form.filter(({ canBeIcon }) => canBeIcon)) : 0;
  const squeeze = Math.min(1, (free - fixed) / (total(form) - fixed || 1));
  let { x } = room;
  return form.map(({ width, ...member }) => {
    const isFixed = fixed > 0 && member.canBeIcon;
    const area = rect(x, room.y, isFixed ? width : Math.floor(width * squeeze), room.height);
    x = right(area) + gap;
    return { ...member, area };
  });
}

/** What stands above the API server, whose top is at `frame.y`. */
function above(
  sheet: Sheet,
  plane: Plane,
  frame: Rect,
  isLow: boolean,
): { members: PlacedMember[]; trayTop: number; bump?: Rect } {
  const { you, programs, balancer, controllers, cloudController } = plane;
  const down = (x: number, from: number): Point[] => [point(x, from), point(x, frame.y)];
  const first = controllers.length > 0 || !cloudController ? controllers : [cloudController];
  const second = first === controllers ? cloudController : undefined;
  const hasReplicas = first.some(({ replicas }) => replicas.length > 0);
  const partHeight = isLow ? PART - 4 : PART + 4;
  const heightOf = (member: Member | undefined): number => partHeight + (member?.replicas.length ? REPLICAS - 4 : 0);
  const withStrip = (member: PlacedMember): PlacedMember => {
    const { area, replicas } = member;
    const strip = rect(area.x + 4, bottom(area) - REPLICAS - 2, area.width - 8, REPLICAS);
    return replicas.length > 0 ? { ...member, strip } : member;
  };
  const lane = right(frame) - PAD - 26;
  const reserved = balancer ? 58 : you || programs.length > 0 ? 40 : 0;
  const height = first.length > 0 || balancer ? partHeight + (hasReplicas ? REPLICAS - 4 : 0) : 0;
  const line = rect(frame.x + PAD, frame.y - wireLength(isLow) - height, frame.width - 2 * PAD - reserved, height);
  const members = inLine(sheet, first, line, PAD).map((member) =>
    withStrip({ ...member, wire: down(centre(member.area).x, bottom(member.area)) }),
  );
  const trayTop = (height > 0 ? line.y : frame.y) - (isLow ? GAP : PAD);
  let y = trayTop;
  let bump: Rect | undefined;
  let taken = 0;
  if (second) {
    // Its line runs down between the two below it.
    const x = right(members[0]?.area ?? line) + PAD / 2;
    const room = { ...line, y: line.y - GAP - heightOf(second), height: heightOf(second), width: line.width - 90 };
    const [manager] = inLine(sheet, [second], room, 0) as [PlacedMember];
    const area = { ...manager.area, width: Math.max(manager.area.width, x + 16 - room.x) };
    members.push(withStrip({ ...manager, area, wire: down(x, bottom(area)) }));
    y = area.y - (isLow ? GAP : PAD);
    bump = rect(frame.x, y, area.width + 2 * PAD, trayTop - y + 2 * PAD);
    taken = bump.width;
  }
  if (balancer) {
    const area = rect(lane - 21, bottom(line) - PART, PART, PART);
    members.push({ ...balancer, area, name: '', hasIcon: true, wire: down(lane, bottom(area)) });
  }
  const client = (member: Member, end: number, top: number, room: number): PlacedMember => {
    const name = member.names.find((one) => widthOf(one, true) + ICON + GAP <= room) ?? member.names.at(-1) ?? '';
    const width = Math.min(room, widthOf(name, true) + ICON + GAP);
    const area = rect(end - width, top, width, CLIENT);
    return { ...member, area, name, hasIcon: true, wire: down(end - ICON / 2, bottom(area)) };
  };
  const outside = plane.outside.filter(
    ({ id, mode }) => !isLow || roomAround(sheet.focus).isSteady || mode === 'down' || id === 'add',
  );
  const hasOwnLine = second !== undefined || outside.length > 1;
  if (you) {
    const end = lane + ICON / 2;
    members.push(client(you, end, trayTop - CLIENT - 2, end - frame.x - taken - (hasOwnLine ? 4 : 190)));
  }
  if (you && hasOwnLine) y = Math.min(y, trayTop - CLIENT - 2);
  const manager = members.find(({ id }) => id === cloudController?.id);
  const outer = rect(line.x, y - PART - 4, frame.width - 2 * PAD - (hasOwnLine ? 30 : 170), PART - 4);
  for (const member of inLine(sheet, outside, outer, GAP)) {
    const x = member.area.x + 40;
    const isCloud = member.icon === 'cloud' && manager !== undefined;
    members.push({ ...member, wire: isCloud ? [point(x, manager.area.y), point(x, bottom(outer))] : undefined });
  }
  y = Math.min(y, ...members.map(({ area }) => area.y));
  for (const program of programs) {
    y -= CLIENT + 2;
    members.push(client(program, right(frame) - PAD + 8 - 8 * programs.indexOf(program) + 2, y, frame.width - 2 * PAD));
  }
  return { members, trayTop, bump };
}
