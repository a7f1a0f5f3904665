/** In a narrow room, the control plane is a strip below the nodes. */

import { bottom, centre, columns, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { roomAround } from '../../kit/staging.ts';
import type { Member, Plane } from '../contents/plane.ts';
import { GAP, PLATE } from '../measures.ts';
import { inLine, type PlacedMember, stripOf } from './members.ts';
import { PAD, type PlaneLayout } from './plane.ts';

const STRIP = { wire: 14, header: 40, members: 38, pitch: 44 };
/** Each line that follows the first has a lane at the right end, for its wire. */
const LANE = 2 * PAD;
/** Of the tray, beside the cards. */
const RIM = 4;

/** An etcd with several members has a line of its own. */
const onOwnLines = ({ etcd }: Plane): Member[] => (etcd?.replicas.length ? [etcd] : []);

/** A cloud that works has room only in a picture that leaves out the other controllers. */
const buttonsOf = ({ outside, controllers }: Plane): Member[] =>
  outside.filter(
    ({ id, mode, icon }) => id === 'add' || mode === 'down' || (icon === 'cloud' && controllers.length === 0),
  );

const clientOf = ({ you, programs }: Plane): Member | undefined =>
  programs.at(-1) ?? (you && { ...you, names: you.names.slice(-1) });

/** What is outside the cluster comes first. */
const inFirstLine = (plane: Plane): Member[] =>
  [...buttonsOf(plane), clientOf(plane), ...plane.controllers, plane.cloudController, plane.etcd].flatMap((member) =>
    member === undefined || onOwnLines(plane).includes(member) ? [] : { ...member, replicas: [] },
  );

/** From the API server to the end of the last line. */
function linesHeight(plane: Plane): number {
  const further = onOwnLines(plane).length;
  return further === 0 && inFirstLine(plane).length === 0 ? 0 : STRIP.wire + STRIP.members + further * STRIP.pitch;
}

/** A tight strip has no plates. `recordsHeight` is for the table and the shelf inside the API server. */
export const heightBelow = (plane: Plane, isTight: boolean, recordsHeight: number): number =>
  STRIP.wire + STRIP.header + recordsHeight + linesHeight(plane) + (isTight ? 0 : PLATE);

export function planeBelow(
  sheet: Sheet,
  plane: Plane,
  room: Rect,
  isTight: boolean,
  recordsHeight: number,
): PlaneLayout {
  const area = rect(room.x, room.y + STRIP.wire, room.width, STRIP.header + recordsHeight);
  const header = rect(area.x + PAD, area.y, area.width - 2 * PAD, STRIP.header);
  const apart = onOwnLines(plane);
  const lineAt = (index: number): Rect =>
    rect(
      room.x,
      bottom(area) + STRIP.wire - 2 + index * STRIP.pitch,
      room.width - (apart.length - index) * LANE - RIM,
      STRIP.members,
    );
  const further = apart.map((member, i): PlacedMember => {
    const own = lineAt(i + 1);
    const wire = [point(right(own) - PAD, own.y), point(right(own) - PAD, bottom(area))];
    const name = member.names[0] ?? '';
    return { ...member, area: own, name, badge: 'usual', wire, strip: stripOf(sheet, plane, member, own) };
  });
  const first = firstLine(sheet, plane, lineAt(0), bottom(area));
  // The plates name the machines of what stands above them, so they leave out a client.
  const own = first.slice(buttonsOf(plane).length + Number(clientOf(plane) !== undefined));
  const x =
    (apart.length === 0 && plane.machines.length === 1 && own.length < first.length && own[0] && own[0].area.x - RIM) ||
    room.x;
  const platesArea = rect(x, bottom(area) + linesHeight(plane) + GAP - 2, right(room) - x, PLATE - GAP);
  const plates = columns(platesArea, plane.machines.length, 4);
  return {
    grounds: isTight ? [] : [{ ...platesArea, y: bottom(area) - PAD, height: bottom(platesArea) - bottom(area) + PAD }],
    records: recordsHeight > 0 ? { ...header, y: bottom(header) + GAP / 2, height: recordsHeight - GAP } : undefined,
    apiserver: { ...plane.apiserver, replicas: [], area },
    header,
    members: [...first, ...further],
    plates: isTight ? [] : plane.machines.map((name, i) => ({ name, area: plates[i] as Rect })),
  };
}

/** The wires end at `serverEnd`. */
function firstLine(sheet: Sheet, plane: Plane, line: Rect, serverEnd: number): PlacedMember[] {
  // In free play, the reader's icon leaves the components the room for their badges.
  const isBrief = sheet.isNarrow && roomAround(sheet.focus).isSteady;
  const members = inFirstLine(plane).map((one) => (isBrief && one.id === 'kubectl' ? { ...one, names: [] } : one));
  return inLine(sheet, members, line, 7, { fills: inFirstLine(plane).length > 2 }).map((member) => {
    const { x } = centre(member.area);
    const isButton = buttonsOf(plane).some(({ id }) => id === member.id);
    return isButton ? member : { ...member, wire: [point(x, line.y), point(x, serverEnd)] };
  });
}
