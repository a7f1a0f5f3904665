/** The wires between the parts, and the message that travels on one of them. */
import { componentOf, hostOf, programAt } from '../../../../model/address.ts';
import { isBetween, linkBetween } from '../../../../model/links.ts';
import { isCommand } from '../../../../model/main-messages.ts';
import { BAD, INVERSE, OUTLINE, SURFACE } from '../../../kit/colours.ts';
import { bottom, type Point, pathOf, point, pointAt, right } from '../../../kit/geometry.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, disc, glyph } from '../../../kit/sheet/marks.ts';
import { cross, pill } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { colourOf } from './board.ts';
import type { Cast } from './cast.ts';
import { hasPipes, type Plane, SPOKES, type Tray, wayDown, wayIn } from './layout.ts';
import { isOnCard, staysOnNode, wordsOf } from './message.ts';
import { TEXT } from './text.ts';

/** Between two boxes. A node's agents are named by their addresses. */
export interface Way {
  readonly from: string;
  readonly to: string;
  readonly points: readonly Point[];
}

export function waysOf(sheet: Sheet, plane: Plane, trays: readonly Tray[], cast: Cast): Way[] {
  const isThere = (name: string): boolean =>
    name === 'kubectl' || sheet.state.addresses().some((one) => componentOf(one) === name);
  const spokes = [...SPOKES, 'kubectl' as const].filter((name) => cast.has(name) && isThere(name));
  const listeners = (['kubelet', 'kube-proxy'] as const)
    .filter((agent) => cast.has(agent))
    .slice(0, sheet.choice('arrows') ? 1 : 2);
  const down = (tray: Tray): Way[] =>
    (listeners.length === 0 ? [undefined] : listeners).map((agent) => ({
      ...{ from: 'apiserver', to: agent === undefined ? `node/${tray.name}` : `${agent}@${tray.name}` },
      points: wayDown(sheet, plane, tray, agent),
    }));
  return [
    ...spokes.map((name) => ({ from: name, to: 'apiserver', points: wayIn(sheet, plane, name) })),
    ...trays.flatMap(down),
  ];
}

/** Where the trail has an arrow, that stands for the wire. A node without power has a cross on its wire. */
export function addWires(sheet: Sheet, ways: readonly Way[], arrows: readonly Way[]): void {
  const hasArrow = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  for (const { from, to, points } of ways) {
    const id = `${from} ${to}`;
    const link = linkBetween(from, to, sheet.state.addresses());
    const isOff = to.startsWith('kubelet@') && sheet.state.machine(hostOf(to))?.powered === false;
    const isCut =
      isOff || sheet.state.faults.some((fault) => link && fault.fault.kind === 'partition' && isBetween(fault, link));
    // A plain arrow lies on its node's wire, which stays, so that the node never looks cut off while that fades in.
    const isKept = isCut || (from === 'apiserver' && hasPipes(sheet));
    if (!isKept && hasArrow.has(from === 'apiserver' ? to : from)) continue;
    const own = (from === 'apiserver' && points.length > 3 ? points.slice(2, 4) : points.slice(0, 2)) as [Point, Point];
    sheet.wires.push({ id, from, to, points, link, own, width: 2.5, colour: isCut ? BAD : OUTLINE });
    if (isCut)
      sheet.add(`cut/${id}`, cross(pointAt(pathOf(own), hasPipes(sheet) ? sheet.by(0.22, 0.62) : 0.5), 13), {
        layer: 'control',
      });
  }
}

const TOKEN = 16;

/** A message is seen while it travels. What it leaves behind is a card, and any other command is quoted. */
export function addMessage(sheet: Sheet, plane: Plane, trays: readonly Tray[], ways: readonly Way[], cast: Cast): void {
  const { shown, isGrowing } = cast;
  if (shown === undefined) return;
  const { message, isTravelling } = shown;
  const standsFor = (id: string, address: string): boolean =>
    id === address ||
    id === (programAt(address) ? 'kubectl' : componentOf(address)) ||
    (id === `node/${hostOf(address)}` && !/^(apiserver|kubectl)/.test(address));
  const between = (one: string, other: string): readonly Point[] | undefined =>
    ways.find(({ from, to }) => standsFor(from, one) && standsFor(to, other))?.points;
  const points = between(message.from, message.to) ?? between(message.to, message.from)?.toReversed();
  const colour = message.failed ? BAD : colourOf(componentOf(message.from));
  if (points !== undefined && isTravelling) {
    const way = pathOf(points);
    const at = pointAt(way, Math.max(0.5, 1 - (TOKEN + 6) / way.length));
    sheet.add(
      `message/${message.id}`,
      [disc(at, TOKEN, { fill: colour, stroke: SURFACE }), glyph(at, GLYPHS.mail, 19, INVERSE)],
      {
        ...{ layer: 'control', area: around(at, 2 * TOKEN), selects: { type: 'message', id: message.id } },
        ...{ label: wordsOf(message), arrival: { place: '', via: points.slice(0, points.length > 6 ? 1 : -1) } },
      },
    );
  }
  if (isGrowing || !isCommand(message) || isOnCard(message)) return;
  if (componentOf(message.from) === 'kube-proxy' && !cast.has('kube-proxy')) return;
  // What the programs of a node say to each other never reaches the API server, and so stands at their node.
  const own = trays.find(({ name }) => name === hostOf(message.from))?.area;
  if (staysOnNode(message) && own === undefined) return;
  const near = staysOnNode(message) && !sheet.isNarrow ? own : undefined;
  const align = near !== undefined && near.x < sheet.width / 2 ? 'start' : 'end';
  const at = near
    ? point(align === 'start' ? near.x + 4 : right(near) - 4, plane.nodesTop - 12)
    : point(sheet.width - sheet.by(20, 6), sheet.by(bottom(plane.apiserver) - 17, plane.nodesTop - 22));
  const paint = { fill: colour, stroke: colour };
  const style = { width: 450, align, isName: true, colour: INVERSE, paint } as const;
  sheet.add('message/words', pill(at, TEXT.quote(wordsOf(message)), style), { layer: 'control' });
}
