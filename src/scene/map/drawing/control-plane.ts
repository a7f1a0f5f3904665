/** The machines of the control plane, and what stands around the API server. */

import { programAt } from '../../../model/machines/address.ts';
import { shortHost } from '../../../model/machines/short-host.ts';
import { BAD, BAD_SURFACE, FAINT, SOFT } from '../../kit/colours.ts';
import { centre, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { TRAY } from '../../kit/sheet/colours.ts';
import { box, icon } from '../../kit/sheet/marks.ts';
import { PLUG_WIDTH } from '../../kit/sheet/nodes.ts';
import { text } from '../../kit/sheet/type.ts';
import { nodeLabel, nodeStatus, replicasOf } from '../../kit/status.ts';
import { isOff } from '../contents/columns.ts';
import { COMPONENTS } from '../contents/components.ts';
import { spokenVersions, versionNotes } from '../contents/versions.ts';
import type { PlacedMember, PlaneLayout } from '../layout/plane.ts';
import { fitting, GAP, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { addPlug, plateShape } from './nodes.ts';
import { addReplicas } from './replicas.ts';
import { partShape } from './shapes.ts';
import { isSelected, type MapDrawing, noteText, selecting } from './shared.ts';
import { addSwitch } from './switches.ts';

export function addControlPlane(map: MapDrawing, { grounds, plates, members }: PlaneLayout): void {
  const { sheet } = map;
  const isDead = plates.length > 0 && plates.every(({ name }) => isOff(sheet.state, name));
  const trays = grounds.map((area) => box(area, { radius: 18, fill: isDead ? BAD_SURFACE : TRAY }));
  sheet.backdrop('control-plane', trays);
  for (const { name, area } of plates) addMachine(map, name, area, plates.length);
  for (const member of members) {
    const isClient = map.layout.side === 'plane' && (member.id === 'kubectl' || programAt(member.id));
    if (isClient) addClient(map, member);
    else addMember(map, member);
  }
}

function addMachine(map: MapDrawing, name: string, area: Rect, among: number): void {
  const { sheet, layout, contents, drawn } = map;
  const { state } = sheet;
  const { role } = state.machine(name) ?? {};
  const isDead = isOff(state, name);
  // A machine that is a column has its plug there.
  const isColumn = layout.columns.some(({ node }) => node === name);
  const hasPlug = !isColumn && addPlug(map, name, area);
  const width = area.width - 16 - (hasPlug ? PLUG_WIDTH + 4 : GAP);
  const own = shortHost(name);
  const alone = role === 'outside' ? TEXT.plane.hosted : SHARED.controlPlane.title;
  const number = /\d*$/.exec(own)?.[0] || '1';
  const title = among > 1 ? fitting(width, [own, own.replace('-plane', ''), number], true) : alone;
  const { word, colour } = nodeStatus(state, name);
  const showsVersion = contents.upgradeTarget !== undefined || isSelected(sheet, `Node//${name}`);
  const version = showsVersion ? versionNotes(contents.registered, [name], undefined)[0]?.short : undefined;
  const says = isDead ? TEXT.node.isOff : colour === FAINT ? version : word;
  const drawing = plateShape(area, ['', title], { isDead, width, says });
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

/** A person or a program outside the cluster is no component, and has no box. */
function addClient(map: MapDrawing, member: PlacedMember): void {
  const { sheet, contents, drawn } = map;
  const { id, name, area, options } = member;
  const { y } = centre(area);
  const sign = point(right(area) - 15, y);
  const acts = contents.roles.acts(id);
  const { ground, ink } = partShape(rect(sign.x - 14, y - 14, 28, 28), acts ? 'acting' : 'idle');
  const words = text(point(right(area) - 38, y), name, {
    width: area.width - 38,
    align: 'end',
    isBold: true,
    isName: true,
  });
  drawn.spots.set(id, point(area.x - 16, y));
  sheet.add(id, [ground, icon(sign, member.icon, 20, ink), words], { ...options, area, isActive: acts });
}

function addMember(map: MapDrawing, member: PlacedMember): void {
  const { sheet, contents, drawn } = map;
  const { id, name, says = [], area, strip, hasIcon, replicas, options } = member;
  const acts = member.mode === 'idle' && contents.roles.acts(id);
  const mode = acts ? 'acting' : member.mode;
  const { ground, ink, accent } = partShape(area, mode);
  const isStripBelow = strip !== undefined && strip.y > area.y + GAP;
  const line = rect(
    area.x,
    area.y,
    strip && !isStripBelow ? strip.x - area.x : area.width,
    isStripBelow ? strip.y - area.y + 4 : area.height,
  );
  const [process] = COMPONENTS.some((one) => one === id) ? replicasOf(sheet.state, id) : [];
  const plate =
    process && replicas.length === 0 ? addSwitch(sheet, { id, name, address: process.address }, line) : line;
  const { y } = centre(plate);
  const start = plate.x + (hasIcon ? 41 : 11);
  const room = right(plate) - start - (hasIcon ? 6 : 11);
  const left = room - widthOf(name, true) - GAP;
  const remark = says.find((words) => widthOf(words, mode === 'down') <= left);
  const title = { width: room + 8, isBold: true, colour: ink, isName: true };
  const drawing = [
    ground,
    hasIcon && icon(name === '' ? centre(area) : point(plate.x + 23, y), member.icon, 24, accent),
    hasIcon || remark
      ? text(point(start, y), name, { ...title, align: 'start' })
      : text(point(centre(plate).x, y), name, title),
    remark !== undefined &&
      (acts
        ? text(point(start + room - left, y), remark, { width: left, align: 'start', colour: ink })
        : noteText(point(start + room - left, y), { words: remark, colour: mode === 'down' ? BAD : SOFT }, left)),
  ];
  if (mode === 'down') drawn.red.add(id);
  drawn.spots.set(id, point(right(area) - 6, Math.min(area.y - 2, y - 24)));
  sheet.add(id, drawing, {
    ...options,
    area,
    handle: rect(0, 0, line.width, line.height - (strip ? 4 : 0)),
    isActive: acts,
  });
  if (strip) addReplicas(map, id === 'etcd' ? SHARED.etcd.member : (member.names[0] ?? ''), replicas, strip);
}
