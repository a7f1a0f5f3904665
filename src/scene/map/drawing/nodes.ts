/** The columns: each is a tray for its pods, on a plate with its name and its plug. */

import { BAD, BRAND, mix, SOFT } from '../../kit/colours.ts';
import { centre, inset, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { SPACE, TYPE } from '../../kit/scales.ts';
import { DEAD_BAR, FOLDED_BAR, NODE_BAR, ON_NODE_BAR } from '../../kit/sheet/colours.ts';
import { boundsOf, box, type Drawing } from '../../kit/sheet/marks.ts';
import { addNodePlug, PLUG_WIDTH, plateGround, trayShape } from '../../kit/sheet/nodes.ts';
import type { BoxOptions } from '../../kit/sheet/sheet.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { px } from '../../kit/sheet/units.ts';
import { isOff } from '../contents/columns.ts';
import { shortNodeName } from '../contents/node-names.ts';
import { columnLabel, nodeNotesOf } from '../contents/node-notes.ts';
import { isCutOff } from '../contents/node-rules.ts';
import type { Note } from '../contents/notes.ts';
import { decisionFor, judgedPod, verdictOn } from '../contents/verdicts.ts';
import type { PlacedColumn } from '../layout/index.ts';
import { fitting, GAP, widthOf } from '../measures.ts';
import { isUncomposed } from '../parts.ts';
import { SHARED, TEXT } from '../text.ts';
import { namesAgentInstead } from './agents.ts';
import { type MapDrawing, type MapSheet, noteText, noteWidth, selecting } from './shared.ts';

const ON_PLATE_SOFT = '#c4cdd8';
const INDENT = px(SPACE[4]);

export function addNodes(map: MapDrawing): void {
  const { sheet, contents, layout } = map;
  const { parts } = contents;
  const pod = parts.has('causes') && (parts.has('capacity') || sheet.focus.step) ? judgedPod(sheet) : undefined;
  const decision = pod && decisionFor(sheet, pod);
  const hasZones = platesNameZones(map);
  // Lessons and figures can point at all nodes together.
  sheet.backdrop(
    'workers',
    layout.columns.length > 0 && box(boundsOf(layout.columns.map(({ area }) => box(area, {}))), {}),
  );
  for (const column of layout.columns) {
    const isDead = column.nodes.every((node) => isOff(sheet.state, node));
    const isApart = !isDead && parts.has('causes') && column.node !== undefined && isCutOff(sheet.state, column.node);
    const edge = isApart ? { stroke: BAD, strokeWidth: 2, isDashed: true } : {};
    sheet.backdrop(`tray/${column.id}`, trayShape(column.area, isDead, edge), { glides: true });
    if (contents.tiling && column.node === undefined) continue;
    if (column.plate.height === 0) {
      const words = text(centre(column.area), TEXT.node.noPods, { width: column.area.width, colour: SOFT });
      if (layout.rows.length === 0) sheet.add('no-rows', words);
      continue;
    }
    const verdict = pod && decision && verdictOn(pod, decision, column);
    addPlate(map, column, verdict, hasZones);
    addNotes(map, column, verdict, hasZones);
  }
}

/** Nodes in different zones say so on their plates, if all of those have the room. */
function platesNameZones({ sheet, contents, layout }: MapDrawing): boolean {
  const open = layout.columns.filter(({ node }) => node !== undefined);
  const hasRoom = ({ node, zone = '', plate }: PlacedColumn): boolean =>
    widthOf(`${TEXT.node.kind} ${node}`, true, px(TYPE.m)) + widthOf(zone) + 3 * INDENT + PLUG_WIDTH <= plate.width;
  const zones = new Set(contents.nodes.map((node) => sheet.state.machine(node)?.zone));
  return isUncomposed(sheet.focus) && zones.size > 1 && open.every(hasRoom);
}

function addPlate(map: MapDrawing, column: PlacedColumn, verdict: Note | undefined, hasZone: boolean): void {
  const { sheet, contents, layout } = map;
  const { state } = sheet;
  const { id, node, nodes, plate } = column;
  const isDead = nodes.every((one) => isOff(state, one));
  const hasPlug = node !== undefined && addPlug(map, node, plate);
  const forPlug = PLUG_WIDTH + plugInset(plate);
  const names = layout.columns.flatMap((one) => one.node ?? []);
  // All plates say the same, whichever of them has lost its power.
  const keepsRoom = hasPlug || names.some((name) => sheet.offers(`plug/${name}`) || isOff(state, name));
  const width = plate.width - INDENT - (keepsRoom ? forPlug + 4 : px(SPACE[2]));
  const fits = (form: (name: string) => string, kind: string): boolean =>
    names.every((name) => widthOf(`${kind} `) + widthOf(form(name), true) + 12 <= width);
  const isWhole = sheet.choice('names') === undefined && fits((name) => name, '');
  const form = (name: string): string => (isWhole ? name : shortNodeName(state, name));
  const kind = fits(form, TEXT.node.kind) ? TEXT.node.kind : '';
  const more = fitting(width, [TEXT.node.folded(nodes.length), `+${nodes.length}`], true);
  const group = column.isPool ? ([TEXT.node.zone, column.zone ?? ''] as const) : (['', more] as const);
  const drawing =
    node === undefined
      ? plateShape(plate, group, { isDead, width, fill: FOLDED_BAR })
      : plateShape(plate, [kind, form(node)], { isDead, width, says: isDead ? TEXT.node.isOff : undefined });
  const zone = hasZone && node !== undefined && !isDead ? column.zone : undefined;
  const end = point(plate.x + INDENT + width - px(SPACE[1]), centre(plate).y);
  const aside = zone !== undefined && text(end, zone, { width, align: 'end', colour: ON_PLATE_SOFT });
  if (isDead) map.drawn.red.add(id);
  map.drawn.spots.set(id, point(plate.x + 4, plate.y + 2));
  const ofFold: BoxOptions = {
    action: contents.parts.has('system') ? { do: 'open', view: 'fleet' } : undefined,
    aliases: ['more-nodes'],
    tooltip: nodes.slice(0, 30).join(', '),
  };
  const isLit = verdict?.colour === BRAND || (layout.side !== 'plane' && contents.roles.concerns(id));
  sheet.add(id, [isLit && box(inset(plate, -4), { radius: 19, stroke: BRAND, strokeWidth: 3 }), drawing, aside], {
    area: plate,
    handle: rect(0, 0, plate.width - (hasPlug ? forPlug : 0), plate.height),
    glides: true,
    isPinned: true,
    label: [columnLabel(state, contents, column), verdict?.words].filter(Boolean).join(', '),
    ...(node === undefined ? ofFold : { selects: selecting(`Node//${node}`), opens: id }),
  });
}

interface PlateStyle {
  readonly isDead: boolean;
  /** The room for its words. */
  readonly width: number;
  readonly fill?: string;
  /** It follows the name if there is room. */
  readonly says?: string;
}

export function plateShape(area: Rect, [kind, name]: readonly [string, string], style: PlateStyle): Drawing {
  const { isDead, width, fill = NODE_BAR, says } = style;
  const at = point(area.x + (area.width < 260 ? px(SPACE[2]) : INDENT), centre(area).y);
  const room = width + area.x + INDENT - at.x;
  const size = widthOf(`${kind} `) + widthOf(name, true) < 0.88 * room ? px(TYPE.m) : SMALL;
  const options = { width: room, size, align: 'start', colour: ON_NODE_BAR } as const;
  const title = named(at, kind, name, { ...options, kindColour: isDead ? ON_NODE_BAR : ON_PLATE_SOFT });
  const x = right(boundsOf(title)) + 7;
  const hasRoom = says !== undefined && x + (widthOf(says) * size) / SMALL <= at.x + room;
  return [plateGround(area, isDead ? DEAD_BAR : fill), title, hasRoom && text(point(x, at.y), says, options)];
}

const plugInset = ({ width }: Rect): number => (width > 330 ? px(SPACE[1]) : 0);

/** Says whether there is one. Where the reader cannot act, only a pulled plug is drawn. */
export function addPlug({ sheet, contents, drawn }: MapSheet, machine: string, whole: Rect): boolean {
  const plate = { ...whole, width: whole.width - plugInset(whole) };
  const isDead = isOff(sheet.state, machine);
  const works = sheet.offers(`plug/${machine}`);
  if (!sheet.state.machine(machine) || !(works || isDead)) return false;
  if (isDead) drawn.red.add(`plug/${machine}`);
  const label = isDead ? SHARED.node.plugIn(machine) : SHARED.node.pullPlug(machine);
  const control: BoxOptions = { label, tooltip: label, action: { do: 'power', machine, isOn: isDead } };
  const area = rect(right(plate) - 46, plate.y, 46, plate.height);
  // A lesson's plug is an act like any other there: it counts as tried, and it types its command where the reader types.
  const isOfLesson = sheet.focus.staging?.controls?.areTyped === true || !contents.parts.has('causes');
  addNodePlug(sheet, machine, plate, { area, glides: true, isPinned: true, ...(works && !isOfLesson && control) });
  return true;
}

/** As many as fit into one line. The scheduler's verdict comes first, unless the node is in trouble. */
function addNotes(map: MapDrawing, column: PlacedColumn, verdict: Note | undefined, hasZone: boolean): void {
  const { sheet, contents, layout } = map;
  if (layout.notes.height === 0 || namesAgentInstead(map, column)) return;
  const isOnPlate = ({ words }: Note): boolean => hasZone && column.node !== undefined && words === column.zone;
  const own = nodeNotesOf(sheet, contents, column, layout.plane !== undefined).filter((note) => !isOnPlate(note));
  const isUrgent = ({ colour }: Note): boolean => colour === BAD;
  const all = [...own.filter(isUrgent), ...(verdict ? [verdict] : []), ...own.filter((note) => !isUrgent(note))];
  const room = column.area.width - 2 * GAP;
  const [first, second] = all;
  if (first === undefined) return;
  const taken = noteWidth(first, room);
  const left = room - taken - 2 * GAP;
  const fits = second !== undefined && widthOf(second.words, second.colour !== SOFT) + 26 <= left;
  const width = taken + (fits ? noteWidth(second, left) + 2 * GAP : 0);
  const at = point(
    centre(column.area).x - width / 2,
    centre(layout.notes).y - (layout.plane && layout.notes.y < layout.agents.y ? px(SPACE[1]) : 0),
  );
  const drawing = [
    first === verdict &&
      first.colour === BRAND &&
      box(inset(rect(at.x, at.y - 14, taken, 28), -px(SPACE[2]), 0), { radius: 9, fill: mix(BRAND, 14) }),
    noteText(at, first, taken),
    fits && noteText(point(at.x + taken + 2 * GAP, at.y), second, left),
  ];
  sheet.add(`notes/${column.id}`, drawing, { tooltip: all.map(({ words }) => words).join('\n') });
}
