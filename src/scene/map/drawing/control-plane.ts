/** The machines of the control plane, and what stands around the API server. */

import { programAt } from '../../../model/machines/address.ts';
import { shortHost } from '../../../model/machines/short-host.ts';
import { BAD, BRAND, FAINT, SOFT } from '../../kit/colours.ts';
import { centre, columns, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { SPACE } from '../../kit/scales.ts';
import { DEAD_BAR, NODE_BAR } from '../../kit/sheet/colours.ts';
import { badge, type CardMode, card, inkOn } from '../../kit/sheet/component-card.ts';
import { box, type Drawing, icon } from '../../kit/sheet/marks.ts';
import { PLUG_WIDTH, trayShape } from '../../kit/sheet/nodes.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { FINE, px } from '../../kit/sheet/units.ts';
import { nodeLabel, nodeStatus, replicasOf } from '../../kit/status.ts';
import { isOff } from '../contents/columns.ts';
import { COMPONENTS } from '../contents/components.ts';
import { spokenVersions, versionNotes } from '../contents/versions.ts';
import { badgeIn, MARGIN, type PlacedMember, TALL_CARD } from '../layout/members.ts';
import type { PlaneLayout } from '../layout/plane.ts';
import { GAP, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { addEtcdMembers } from './etcd-members.ts';
import { addPlug, plateShape } from './nodes.ts';
import { addReplicas } from './replicas.ts';
import { isSelected, type MapDrawing, selecting } from './shared.ts';
import { addSwitch } from './switches.ts';

export function addControlPlane(map: MapDrawing, { grounds, plates, members }: PlaneLayout): void {
  const { sheet } = map;
  const isDead = plates.length > 0 && plates.every(({ name }) => isOff(sheet.state, name));
  const trays = grounds.map((area) => trayShape(area, isDead));
  sheet.backdrop('control-plane', trays);
  for (const [i, { name, area }] of plates.entries()) addMachine(map, name, area, i + 1, plates.length);
  for (const member of members) addMember(map, member);
}

function addMachine(map: MapDrawing, name: string, area: Rect, number: number, among: number): void {
  const { sheet, layout, contents, drawn } = map;
  const { state } = sheet;
  const { role } = state.machine(name) ?? {};
  const isDead = isOff(state, name);
  // A machine that is a column has its plug there.
  const isColumn = layout.columns.some(({ node }) => node === name);
  const hasPlug = !isColumn && addPlug(map, name, area);
  const width = area.width - 16 - (hasPlug ? PLUG_WIDTH + 4 : GAP);
  const alone = role === 'outside' ? TEXT.plane.hosted : SHARED.controlPlane.title;
  const title = among > 1 ? (plateNameOf(map, name, width) ?? String(number)) : alone;
  const { word, colour } = nodeStatus(state, name);
  const showsVersion = contents.upgradeTarget !== undefined || isSelected(sheet, `Node//${name}`);
  const version = showsVersion ? versionNotes(contents.registered, [name], undefined)[0]?.short : undefined;
  const says = isDead ? TEXT.node.isOff : colour === FAINT ? version : word;
  // Plates side by side are the foot of one tray, so their corners are square where they meet.
  const [first, second] = columns(area, 2, 0) as [Rect, Rect];
  const square = { radius: 0, fill: isDead ? DEAD_BAR : NODE_BAR };
  const corners = [number > 1 && box(first, square), number < among && box(second, square)];
  const drawing = [corners, plateShape(area, ['', title], { isDead, width, says })];
  if (isColumn) {
    sheet.add(`machine/${name}`, drawing, { area });
    return;
  }
  if (isDead) drawn.red.add(`node/${name}`);
  drawn.spots.set(`node/${name}`, point(area.x + 4, area.y + 2));
  sheet.add(`node/${name}`, drawing, {
    area,
    handle: rect(0, 0, area.width - (hasPlug ? PLUG_WIDTH : 0), area.height),
    isPinned: layout.side === 'plane',
    label: [nodeLabel(state, name), ...spokenVersions(contents, [name])].join(', '),
    selects: role === 'control-plane' ? selecting(`Node//${name}`) : { type: 'machine', name },
    opens: role === 'control-plane' ? `node/${name}` : undefined,
  });
}

const PLATE_NAMES = [shortHost, (name: string): string => shortHost(name).replace('-plane', '')];

/** All plates name their machines alike. Undefined if there is room only for numbers. */
function plateNameOf({ layout }: MapDrawing, name: string, width: number): string | undefined {
  const fitsAll = (form: (name: string) => string): boolean =>
    (layout.plane?.plates ?? []).every((plate) => widthOf(form(plate.name), true) <= width);
  return PLATE_NAMES.find(fitsAll)?.(name);
}

const isClient = ({ id }: PlacedMember): boolean => id === 'kubectl' || programAt(id) !== undefined;

function addMember(map: MapDrawing, member: PlacedMember): void {
  const { sheet, contents, drawn } = map;
  const { id, name, area, strip, seats, replicas, options } = member;
  const acts = member.mode === 'idle' && contents.roles.acts(id);
  const mode = acts ? 'acting' : member.mode;
  if (mode === 'down') drawn.red.add(id);
  drawn.spots.set(id, point(right(area) - 6, Math.min(area.y - 2, centre(area).y - 24)));
  if (seats) {
    addEtcdMembers(map, member, seats, mode);
    return;
  }
  const isStripBelow = strip !== undefined && strip.y > area.y + GAP;
  const line = isStripBelow ? area : { ...area, width: (strip?.x ?? right(area)) - area.x };
  const [process] = COMPONENTS.some((one) => one === id) ? replicasOf(sheet.state, id) : [];
  const plate =
    process && replicas.length === 0 ? addSwitch(sheet, { id, name, address: process.address }, line) : line;
  sheet.add(id, [card(area, mode), faceOf(member, plate, mode, isStripBelow)], {
    ...options,
    area,
    handle: rect(0, 0, line.width, isStripBelow ? strip.y - area.y : area.height),
    isActive: acts,
  });
  if (strip) addReplicas(map, id === 'etcd' ? SHARED.etcd.member : (member.names[0] ?? ''), replicas, strip);
}

/** Its badge, its name, and at the right what it says. A client is no component, so its icon has no badge. */
function faceOf(member: PlacedMember, line: Rect, mode: CardMode, isAboveStrip: boolean): Drawing {
  const { name, says = [] } = member;
  const hasIcon = member.badge !== 'none';
  const { size, before, indent } = badgeIn(line.height, member.badge === 'small');
  const y = centre(line).y - (isAboveStrip ? px(12) : 0);
  const at = name === '' ? centre(line) : point(line.x + before + size / 2, centre(line).y);
  const ink = inkOn(mode);
  const isBare = isClient(member) || member.icon === 'plus';
  const sign = isBare
    ? icon(at, member.icon, px(17), mode === 'acting' ? BRAND : ink)
    : badge(at, member.icon, size, mode);
  const start = line.x + (hasIcon ? indent : MARGIN);
  const room = right(line) - start - MARGIN + 1;
  const left = room - widthOf(name, true) - 2 * GAP;
  const isDown = mode === 'down';
  const remark = says.find((words) => widthOf(words, isDown, isDown ? SMALL : FINE) <= left);
  const style = { width: room, size: SMALL, isBold: true, colour: ink, isName: true };
  const lines = line.height >= TALL_CARD && !isAboveStrip && name.includes(' ') ? 2 : 1;
  const [, speaker = '', own = name] = (isClient(member) && /^(.+?[:：])\s*(.+)$/.exec(name)) || [];
  const title = speaker
    ? named(point(start, y), speaker, own, { ...style, width: room + 4, align: 'start' })
    : text(hasIcon || remark ? point(start, y) : point(centre(line).x, y), name, {
        ...style,
        lines,
        align: hasIcon || remark ? 'start' : 'middle',
      });
  const note = { width: left, size: isDown ? SMALL : FINE, isBold: isDown, colour: isDown ? BAD : SOFT };
  return [
    hasIcon && sign,
    title,
    remark !== undefined && text(point(right(line) - px(SPACE[3]), y), remark, { ...note, align: 'end' }),
  ];
}
