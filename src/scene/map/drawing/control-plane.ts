/** The control plane, its clients, and the cards in the API server. */

import { componentOf } from '../../../model/machines/address.ts';
import { shortHost } from '../../../model/machines/short-host.ts';
import { type ComponentView, isLeader } from '../../../model/views/components.ts';
import { roleOf } from '../../kit/cards/part.ts';
import { BAD, BAD_SURFACE, FAINT, GROUND_CONTROL, hueOf, mix, OUTLINE, SURFACE } from '../../kit/colours.ts';
import { centre, columns, inset, point, type Rect, rect } from '../../kit/geometry.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { box, faded, glyph, shifted } from '../../kit/sheet/marks.ts';
import { partColours } from '../../kit/sheet/shapes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { text, widestOf } from '../../kit/sheet/type.ts';
import { nodeLabel, nodeStatus, replicasOf } from '../../kit/status.ts';
import type { Card } from '../contents/cards.ts';
import { isOff } from '../contents/columns.ts';
import { COMPONENTS } from '../contents/components.ts';
import { spokenVersions, versionNotes } from '../contents/versions.ts';
import { GAP } from '../measures.ts';
import { PLAIN } from '../plain/text.ts';
import { heightOf, PART_HEIGHT, type PlacedPart, type PlaneLayout } from '../plane-layout.ts';
import { SHARED, TEXT } from '../text.ts';
import { addCard } from './cards.ts';
import { namePlate } from './name-plate.ts';
import { addPlug, barColour, machineBar, showsSharedVersion } from './nodes.ts';
import { type MapDrawing, selecting, stepsBack } from './shared.ts';
import { addSwitch } from './switches.ts';

export function addControlPlane(map: MapDrawing, plane: PlaneLayout): void {
  const { sheet, contents } = map;
  const { cards, apiserver } = plane;
  // A newcomer hears of the control plane once it is complete.
  if (!contents.isPlain || plane.spokes.some(({ id }) => id === 'etcd')) addGround(sheet, plane);
  for (const { name, area } of plane.machines) addMachine(map, name, area, plane.machines.length);
  for (const one of [apiserver, ...plane.spokes, ...plane.outside]) addPart(map, one);
  for (const card of cards) addCard(sheet, card, card === cards.at(-1) && isNews(map, card));
  if (cards.length > 0 || contents.isPlain) return;
  const { area } = apiserver;
  const at = shifted(centre(area), 0, heightOf(apiserver) / 2);
  sheet.add('no-cards', text(at, TEXT.cards.none, { width: area.width - 20, lines: 2, colour: FAINT }));
}

const NEWS_MS = 30_000;

const isNews = ({ sheet, contents }: MapDrawing, { entry }: Card): boolean =>
  entry !== undefined && (contents.isPlain || sheet.state.now - entry.at < NEWS_MS);

function addGround(sheet: Sheet, { grounds, title }: PlaneLayout): void {
  const colour = hueOf('apiserver');
  const machines = sheet.state.machineNames().filter((name) => sheet.state.machine(name)?.role === 'control-plane');
  const words = machines.length > 1 ? PLAIN.controlPlanes(machines.length) : PLAIN.controlPlane;
  sheet.backdrop('control-plane', [
    grounds.map((area) => box(inset(area, -1.5), { radius: 17, fill: mix(colour, 35, OUTLINE) })),
    grounds.map((area) => box(area, { radius: 16, fill: mix(colour, 5, GROUND_CONTROL) })),
    title &&
      text(point(title.x + 6, centre(title).y), words, { width: title.width, align: 'start', colour, isBold: true }),
  ]);
}

function addMachine(map: MapDrawing, name: string | undefined, area: Rect, among: number): void {
  const { sheet, layout, contents } = map;
  const { state } = sheet;
  const title = name !== undefined && among > 1 ? shortHost(name) : SHARED.controlPlane.title;
  const fill = barColour(state, name);
  // A machine that is a column has its plug there.
  if (name === undefined || layout.columns.some(({ node }) => node === name)) {
    sheet.add(`machine/${name ?? ''}`, machineBar(area, '', title, fill, false), { area });
    return;
  }
  const { role } = state.machine(name) ?? {};
  const shown = role === 'outside' && among === 1 ? TEXT.plane.hosted : title;
  const { word, colour } = nodeStatus(state, name);
  const hasPlug = addPlug(map, name, area);
  // A machine without power is red, and has its plug pulled.
  const saysStatus = colour !== FAINT && !isOff(state, name);
  const isNeeded = contents.upgradeTarget !== undefined;
  const [version] = isNeeded || showsSharedVersion(map) ? versionNotes(state, [name], undefined) : [];
  const bar = saysStatus
    ? machineBar(area, shown, word, fill, hasPlug)
    : machineBar(area, '', shown, fill, hasPlug, version && { words: version.short ?? version.words, isNeeded });
  sheet.add(`node/${name}`, bar, {
    area,
    layer: 'card',
    label: [nodeLabel(state, name), ...spokenVersions(state, [name], contents.upgradeTarget)].join(', '),
    selects: role === 'control-plane' ? selecting(`Node//${name}`) : { type: 'machine', name },
    opens: role === 'control-plane' ? `node/${name}` : undefined,
  });
}

function addPart({ sheet, contents }: MapDrawing, shown: PlacedPart): void {
  const { id, name, says, area, replicas, copies = 1, options } = shown;
  const acts = contents.roles.acts(id);
  const isPerson = contents.isPlain && shown.icon === 'terminal';
  const isBoard = id === 'apiserver';
  // The API server is never filled, as its cards lie on it.
  const mode = shown.mode === 'idle' && acts && !isBoard && !isPerson ? 'acting' : shown.mode;
  const hue = hueOf(componentOf(id));
  const { paint } = partColours(hue, mode);
  const usual = says === undefined ? PART_HEIGHT.named : PART_HEIGHT.described;
  const height = contents.isPlain ? area.height : usual;
  const whole = shown.nameArea ?? { ...area, height };
  const [process] = COMPONENTS.some((one) => one === id) ? replicasOf(sheet.state, id) : [];
  const hasSwitch = process !== undefined && replicas.length === 0 && !contents.isPlain;
  const plate = hasSwitch ? addSwitch(sheet, { id, name, address: process.address }, whole) : whole;
  const drawing = [
    [2, 1].map(
      (i) =>
        i < copies &&
        box({ ...area, ...shifted(area, 3 * i, -2 * i) }, { fill: SURFACE, stroke: hue, strokeWidth: 1.5 }),
    ),
    // The reader is no program, and gets no box.
    !isPerson &&
      box(area, {
        radius: 12,
        ...paint,
        ...(mode === 'idle' && !isBoard && { fill: mix(hue, 7) }),
        strokeWidth: acts ? 4 : 2.5,
      }),
    namePlate(sheet, plate, { ...shown, mode }, contents.isPlain),
  ];
  sheet.add(id, faded(drawing, mode === 'idle' && !acts && stepsBack({ sheet, contents })), {
    ...options,
    area,
    handle: rect(0, 0, area.width, height - 2),
    layer: isBoard && contents.isPlain ? 'frame' : 'card',
    isActive: acts,
  });
  const strip = rect(area.x + GAP, area.y + height - 2, area.width - 2 * GAP, 26);
  addReplicas(sheet, id === 'etcd' ? SHARED.etcd.member : name, replicas, strip);
}

function addReplicas(sheet: Sheet, name: string, replicas: readonly ComponentView[], strip: Rect): void {
  for (const [i, area] of columns(strip, replicas.length, 4).entries()) {
    const replica = replicas[i] as ComponentView;
    const { address, component, host, running } = replica;
    const colour = running ? hueOf(component) : BAD;
    const role = roleOf(replica);
    const sign = !running ? GLYPHS.x : isLeader(replica) ? GLYPHS.crown : GLYPHS.check;
    const plate = addSwitch(sheet, { id: address, name: SHARED.on(name, host), address }, area);
    const drawing = [
      box(area, {
        radius: 7,
        fill: running ? SURFACE : BAD_SURFACE,
        stroke: colour,
        strokeWidth: isLeader(replica) ? 2.5 : 1,
      }),
      widestOf([role]) < plate.width
        ? text(centre(plate), role, { width: plate.width, colour })
        : glyph(centre(plate), sign, 18, colour),
    ];
    const label = `${SHARED.on(name, host)}, ${role}`;
    sheet.add(address, drawing, { area, label, tooltip: label, selects: { type: 'component', address } });
  }
}
