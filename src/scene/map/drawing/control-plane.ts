/** The control plane, its clients, and the cards in the API server. */

import { componentOf } from '../../../model/address.ts';
import { shortHost } from '../../../model/short-host.ts';
import { type ComponentView, isLeader } from '../../../model/views/components.ts';
import { ageText } from '../../kit/api-time.ts';
import { roleOf } from '../../kit/cards/part.ts';
import {
  BAD,
  BAD_SURFACE,
  FAINT,
  GROUND_CONTROL,
  hueOf,
  INVERSE,
  mix,
  OUTLINE,
  SOFT,
  SURFACE,
} from '../../kit/colours.ts';
import { centre, columns, point, type Rect, rect } from '../../kit/geometry.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { box, disc, glyph, icon, shifted } from '../../kit/sheet/marks.ts';
import { partColours } from '../../kit/sheet/shapes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { text, widestOf } from '../../kit/sheet/type.ts';
import { nodeLabel, nodeStatus } from '../../kit/status.ts';
import { type Card, cardsOf } from '../contents/cards.ts';
import { isOff } from '../contents/columns.ts';
import type { Plane } from '../contents/parts.ts';
import type { Placed } from '../layout.ts';
import { GAP } from '../measures.ts';
import { cardWidth, PART_HEIGHT, type PlacedPart, planeLayoutOf } from '../plane-layout.ts';
import { SHARED, TEXT } from '../text.ts';
import { addControlWires } from './control-wires.ts';
import { addPlug, barColour, machineBar } from './nodes.ts';
import { fitting, type MapDrawing, selecting } from './shared.ts';

const CARD_INDENT = 38;

export function addControlPlane(map: MapDrawing, parts: Plane, room: Rect): void {
  const { sheet, layout } = map;
  const all = cardsOf(sheet, cardWidth(room, layout.isPlaneBeside) - CARD_INDENT);
  const plane = planeLayoutOf(parts, room, layout.isPlaneBeside, all.length);
  // The first card is the cause of the others, so it stays.
  const cards = all
    .toSpliced(plane.cards.length > 1 ? 1 : 0, all.length - plane.cards.length)
    .map((card, i) => ({ ...card, area: plane.cards[i] as Rect }));
  sheet.backdrop('control-plane', box(plane.frame, { fill: GROUND_CONTROL, stroke: OUTLINE, strokeWidth: 1.5 }));
  for (const { name, area } of plane.machines) addMachine(map, name, area, plane.machines.length);
  for (const one of [plane.apiserver, ...plane.spokes, ...plane.outside]) addPart(map, one);
  for (const card of cards) addCard(sheet, card, card === cards.at(-1));
  if (cards.length === 0 && plane.cards[0])
    sheet.add(
      'no-cards',
      text(centre(plane.cards[plane.cards.length > 2 ? 1 : 0] as Rect), TEXT.cards.none, {
        width: plane.cards[0].width - GAP,
        lines: 2,
        colour: FAINT,
      }),
    );
  addControlWires(map, plane, cards);
}

function addMachine({ sheet, layout }: MapDrawing, name: string | undefined, area: Rect, among: number): void {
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
  const hasPlug = addPlug(sheet, name, area);
  // A machine without power is red, and has its plug pulled.
  const saysStatus = colour !== FAINT && !isOff(state, name);
  sheet.add(`node/${name}`, machineBar(area, saysStatus ? shown : '', saysStatus ? word : shown, fill, hasPlug), {
    area,
    layer: 'card',
    label: nodeLabel(state, name),
    selects: role === 'control-plane' ? selecting(`Node//${name}`) : { type: 'machine', name },
    opens: role === 'control-plane' ? `node/${name}` : undefined,
  });
}

function addPart({ sheet, contents }: MapDrawing, shown: PlacedPart): void {
  const { id, name, says, area, replicas, options } = shown;
  const acts = contents.roles.acts(id);
  // The API server is never filled, as its cards lie on it.
  const mode = shown.mode === 'idle' && acts && id !== 'apiserver' ? 'acting' : shown.mode;
  const { ink, accent, paint } = partColours(hueOf(componentOf(id)), mode);
  const hasIcon = area.width >= 270;
  const indent = hasIcon ? 42 : 10;
  const height = says === undefined ? PART_HEIGHT.named : PART_HEIGHT.described;
  const style = { width: area.width - indent - 4, align: 'start' } as const;
  const drawing = [
    box(area, { radius: 12, ...paint, strokeWidth: acts ? 4 : 2 }),
    hasIcon && icon(shifted(area, 22, height / 2), shown.icon, 24, accent),
    text(shifted(area, indent, 17), name, { ...style, size: 20, isBold: true, colour: ink }),
    says !== undefined && text(shifted(area, indent, 40), says, { ...style, colour: mode === 'idle' ? SOFT : ink }),
  ];
  sheet.add(id, drawing, {
    ...options,
    area,
    handle: rect(0, 0, area.width, height - 2),
    layer: 'card',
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
    const drawing = [
      box(area, {
        radius: 7,
        fill: running ? SURFACE : BAD_SURFACE,
        stroke: colour,
        strokeWidth: isLeader(replica) ? 2.5 : 1,
      }),
      widestOf([role]) < area.width
        ? text(centre(area), role, { width: area.width, colour })
        : glyph(centre(area), sign, 18, colour),
    ];
    const label = `${SHARED.on(name, host)}, ${role}`;
    sheet.add(address, drawing, { area, label, tooltip: label, selects: { type: 'component', address } });
  }
}

function addCard(sheet: Sheet, { number, words, writer, entry, area }: Placed<Card>, isNewest: boolean): void {
  const hue = hueOf(writer);
  const at = point(area.x + 17, centre(area).y);
  const style = { width: area.width - CARD_INDENT, align: 'start' } as const;
  const from = TEXT.cards.from(entry.program ?? TEXT.writers[writer]);
  const source = fitting(style.width, `${from}, ${TEXT.cards.ago(ageText(sheet.state.now, entry.at))}`, from);
  const drawing = [
    box(area, { radius: 9, fill: mix(hue, isNewest ? 16 : 8), stroke: isNewest ? hue : undefined, strokeWidth: 1.5 }),
    disc(at, 13, { fill: hue }),
    text(at, String(number), { width: 26, isBold: true, colour: INVERSE }),
    text(shifted(at, 19, -11), words, { ...style, isBold: true }),
    text(shifted(at, 19, 11), source, { ...style, colour: SOFT }),
  ];
  sheet.add(`card/${number}`, drawing, {
    area,
    glides: true,
    label: `${number}. ${words}, ${from}`,
    selects: selecting(entry.key),
  });
}
