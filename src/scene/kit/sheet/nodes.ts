/** A node is a grey tray on a dark bar. */

import type { Node } from '../../../model/api/generated/types.ts';
import { shortHost } from '../../../model/machines/short-host.ts';
import { BAD_LINE, BAD_SURFACE, LINE, mix } from '../colours.ts';
import { textWidth } from '../drawing/measure.ts';
import { bottom, type Point, point, type Rect, rect, right } from '../geometry.ts';
import { RADIUS } from '../scales.ts';
import type { Colour, Paint } from '../scene.ts';
import { isFar } from '../staging.ts';
import { nodeLabel, nodeStatus } from '../status.ts';
import { doing, switchPower } from './acts.ts';
import { DEAD_BAR, NODE_BAR, ON_NODE_BAR, TRAY } from './colours.ts';
import { GLYPHS } from './glyphs.ts';
import { box, type Drawing, disc, glyph } from './marks.ts';
import { reworded } from './own-words.ts';
import type { BoxOptions, Sheet } from './sheet.ts';
import { TEXT } from './text.ts';
import { named, SMALL, text, typeSize, withType } from './type.ts';
import { px } from './units.ts';

export const BAR_HEIGHT = 46;
export const PLUG_WIDTH = 42;
const LAMP_ON = '#62e08a';
const LAMP_WRONG = '#ff8a75';
const ON_BAR_SOFT = '#c4cdd8';

export interface NodeOptions extends BoxOptions {
  /** The colour of an outline that points it out. */
  readonly outline?: Colour;
  /** So much of the bar's right end is kept free. */
  readonly spare?: number;
}

/** The machines on which people's pods run: the workers, or else the nodes of the control plane. */
export function workersOf({ state }: Sheet): string[] {
  const withRole = (role: string): string[] =>
    state.machineNames().filter((name) => state.machine(name)?.role === role);
  const workers = withRole('worker');
  return workers.length > 0 ? workers : withRole('control-plane');
}

const widthOf = (words: string, size: number, isBold = true): number =>
  textWidth(reworded(words), { size: typeSize(size), isBold });

/** The widest of the first nodes' names, so that all nodes of a picture are named alike. */
const widestName = (sheet: Sheet, name: string, size: number, form = (one: string): string => one): number =>
  Math.max(...[name, ...workersOf(sheet).slice(0, 9)].map((one) => widthOf(form(one), size)));

/** A node's name as kubectl prints it, if it fits the width. With the choice `names`, no terminal is near to compare. */
export const nodeName = (sheet: Sheet, name: string, width = Infinity, size = SMALL): string =>
  sheet.choice('names') === undefined && widestName(sheet, name, size) <= width ? name : shortHost(name);

export const zoneOf = ({ state }: Sheet, name: string): string | undefined =>
  state.object(`Node//${name}`)?.metadata.labels?.['topology.kubernetes.io/zone'];

/** What stands on a node's bar. Where nodes are in different zones, the zone matters more than the word "Node", which all bars have or none. */
function titleOf(sheet: Sheet, name: string, width: number): readonly [kind: string, name: string] {
  const zone = zoneOf(sheet, name);
  const hasZones = zone !== undefined && workersOf(sheet).some((other) => zoneOf(sheet, other) !== zone);
  const roomAfter = (kind: string): number => width - widthOf(`${kind} `, 20, false) - 2;
  const kind = (hasZones ? [...(/zone/i.test(zone) ? [] : [TEXT.zone(zone)]), `${zone} ·`] : []).find(
    (one) => widestName(sheet, name, 20, shortHost) <= roomAfter(one),
  );
  // With the choice `nodes`, the zones are the subject, and it is the node's name that gives way.
  if (kind === undefined && hasZones && sheet.choice('nodes') === 'zones') {
    const end = zone.replace(/.*-/, '');
    const isUnique = workersOf(sheet).every(
      (other) => zoneOf(sheet, other) === zone || !zoneOf(sheet, other)?.endsWith(`-${end}`),
    );
    return widthOf(zone, 20) <= width || !isUnique ? ['Zone', zone] : ['Zone', end];
  }
  if (kind !== undefined) return [kind, nodeName(sheet, name, roomAfter(kind), 20)];
  const shown = (one: string): string => nodeName(sheet, one, width, 20);
  return [widestName(sheet, name, 20, shown) <= roomAfter(TEXT.node) ? TEXT.node : '', shown(name)];
}

const CORNER = px(RADIUS.xl - 2);

/** A machine, without the plate at its foot. */
export const trayShape = (area: Rect, isOff = false, edge: Paint = {}): Drawing =>
  box(area, {
    radius: CORNER,
    fill: isOff ? BAD_SURFACE : TRAY,
    stroke: isOff ? BAD_LINE : LINE,
    strokeWidth: px(1),
    isSmooth: true,
    ...edge,
  });

/** At the foot of a tray, only its lower corners are round. */
export const plateGround = (area: Rect, fill: Colour, isAtFoot = true): Drawing => [
  box(area, { radius: CORNER, fill, isSmooth: true }),
  isAtFoot && box({ ...area, height: area.height / 2 }, { radius: 0, fill, isSmooth: true }),
];

/** The bar alone, with a lamp that is green while the node is Ready. `spare` is kept free at its right end. */
export function nodeBar(sheet: Sheet, name: string, area: Rect, spare = 0, isAtFoot = false): Drawing {
  const { state } = sheet;
  const isOn = state.machine(name)?.powered !== false;
  const y = area.y + area.height / 2;
  const hasLamp = area.width - spare >= Math.max(130, Math.min(170, widestName(sheet, name, SMALL, shortHost) + 46));
  const indent = hasLamp ? 38 : 11;
  const width = area.width - indent - spare - (hasLamp ? 6 : 1);
  // Nobody could see the colour of a lamp from the back row.
  const { isReady } = nodeStatus(state, name);
  const isWrong =
    isFar(sheet.focus) && area.height >= BAR_HEIGHT && state.object(`Node//${name}`) !== undefined && !isReady;
  const litLamp = isReady ? LAMP_ON : LAMP_WRONG;
  // Where the word "Node" is being taught, a narrow bar has it in a line of its own.
  const [kind, shownName] = titleOf(sheet, name, width);
  const isStacked = isWrong || (kind === '' && area.height >= BAR_HEIGHT && sheet.choice('nodes') === 'named');
  const ownName = withType(SMALL, () => nodeName(sheet, name, width));
  const [upper, lower] = isWrong ? [ownName, 'NotReady'] : [TEXT.node, ownName];
  const row = { width, align: 'start', colour: ON_NODE_BAR, isName: true } as const;
  const title = isStacked
    ? withType(SMALL, () => [
        ...text(point(area.x + indent, y - 10), upper, row),
        ...text(point(area.x + indent, y + 10), lower, { ...row, isBold: true }),
      ])
    : named(point(area.x + indent, y), kind, shownName, {
        width,
        size: 20,
        align: 'start',
        colour: ON_NODE_BAR,
        kindColour: isOn ? ON_BAR_SOFT : ON_NODE_BAR,
      });
  return [
    plateGround(area, isOn && !isWrong ? NODE_BAR : DEAD_BAR, isAtFoot),
    hasLamp &&
      (isOn && state.object<Node>(`Node//${name}`)?.spec?.unschedulable
        ? glyph(point(area.x + 21, y), GLYPHS.ban, 24, LAMP_WRONG)
        : disc(point(area.x + 21, y), 6.5, { fill: isOn ? litLamp : NODE_BAR })),
    title,
  ];
}

/** Adds a node, and returns the part of its tray that is free for pods. */
export function addNode(
  sheet: Sheet,
  name: string,
  area: Rect,
  { outline, spare = 0, ...options }: NodeOptions = {},
): Rect {
  const isOn = sheet.state.machine(name)?.powered !== false;
  const bar = rect(area.x, bottom(area) - BAR_HEIGHT, area.width, BAR_HEIGHT);
  sheet.backdrop(
    `node/${name}`,
    [
      trayShape(area, !isOn),
      nodeBar(sheet, name, bar, isOn ? spare : PLUG_WIDTH, true),
      outline !== undefined && box(area, { radius: CORNER, stroke: outline, strokeWidth: 3.5 }),
    ],
    { label: nodeLabel(sheet.state, name), selects: { type: 'object', key: `Node//${name}` }, ...options },
  );
  if (!isOn) addNodePlug(sheet, name, bar);
  return rect(area.x + 10, area.y + 10, area.width - 20, area.height - BAR_HEIGHT - 20);
}

export const plugShape = (at: Point, isOn: boolean): Drawing => [
  disc(at, 17, { fill: mix(ON_NODE_BAR, 18, isOn ? NODE_BAR : DEAD_BAR) }),
  glyph(at, isOn ? GLYPHS.plug : GLYPHS.unplug, 22, ON_NODE_BAR),
];

/** At the right end of a node's bar. */
export function addNodePlug(sheet: Sheet, name: string, bar: Rect, options: BoxOptions = {}): void {
  const isOn = sheet.state.machine(name)?.powered !== false;
  const at = point(right(bar) - 23, bar.y + bar.height / 2);
  const label = isOn ? TEXT.pullPlug(name) : TEXT.plugIn(name);
  const control = sheet.canAct && { label, tooltip: label, action: doing(switchPower(sheet.state, name), 'plug') };
  sheet.add(`plug/${name}`, plugShape(at, isOn), { layer: 'control', ...control, ...options });
}
