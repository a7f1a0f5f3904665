/** The wires between the parts, and the message that travels on one of them. */
import { componentOf, hostOf } from '../../../model/address.ts';
import { isBetween, linkBetween } from '../../../model/links.ts';
import { BAD, hueOf, INVERSE, OUTLINE, SURFACE } from '../../colours.ts';
import { bottom, centre, clamp, type Point, pathOf, point, pointAt, right } from '../../geometry.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { around, arrow, boundsOf, disc, glyph } from '../kit/marks.ts';
import { cross, pill } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY } from '../kit/type.ts';
import type { Cast } from './cast.ts';
import { type Plane, SPOKES, type Tray, wayDown } from './layout.ts';
import { wordsOf } from './message.ts';
import { TEXT } from './text.ts';

/** Between two boxes. A node's agents are named by their addresses. */
interface Way {
  readonly from: string;
  readonly to: string;
  readonly points: readonly Point[];
}

export function waysOf(sheet: Sheet, plane: Plane, trays: readonly Tray[], cast: Cast): Way[] {
  const isThere = (name: string): boolean =>
    name === 'kubectl' || sheet.state.addresses().some((one) => componentOf(one) === name);
  const spokes = [...SPOKES, 'kubectl' as const].filter((name) => cast.has(name) && isThere(name));
  return [
    ...spokes.map((name) => ({ from: name, to: 'apiserver', points: plane.ways[name] })),
    ...trays.flatMap((tray): Way[] => {
      const { name, agents } = tray;
      const listeners = (['kubelet', 'kube-proxy'] as const).filter((agent) => cast.has(agent));
      if (listeners.length === 0)
        return [{ from: 'apiserver', to: `node/${name}`, points: wayDown(sheet, plane, tray) }];
      const x = right(agents.kubelet) - 22;
      const points = [point(x, bottom(agents.kubelet)), point(x, agents.containerd.y)];
      return [
        ...listeners.map((agent) => ({
          from: 'apiserver',
          to: `${agent}@${name}`,
          points: wayDown(sheet, plane, tray, agent),
        })),
        ...(cast.has('kubelet') && cast.has('containerd')
          ? [{ from: `kubelet@${name}`, to: `containerd@${name}`, points }]
          : []),
      ];
    }),
  ];
}

export function addWires(sheet: Sheet, ways: readonly Way[]): void {
  for (const { from, to, points } of ways) {
    const id = `${from} ${to}`;
    const link = from.includes('@') ? undefined : linkBetween(from, to, sheet.state.addresses());
    const isCut = sheet.state.faults.some(
      (fault) => link && fault.fault.kind === 'partition' && isBetween(fault, link),
    );
    const own = (from === 'apiserver' ? points.slice(2, 4) : points.slice(-2)) as [Point, Point];
    sheet.wires.push({ id, from, to, points, link, own, width: 2.5, colour: isCut ? BAD : OUTLINE });
    if (isCut) sheet.add(`cut/${id}`, cross(pointAt(pathOf(own), 0.4), 13), { layer: 'control' });
  }
}

const TOKEN = 19;

/** The message travels from its sender, and rests where it does not cover the receiver. Its words stand beside its way. */
export function addMessage(
  sheet: Sheet,
  plane: Plane,
  trays: readonly Tray[],
  ways: readonly Way[],
  { shown }: Cast,
): void {
  if (shown === undefined) return;
  const { message, isTravelling } = shown;
  const standsFor = (id: string, address: string): boolean =>
    id === address ||
    id === componentOf(address) ||
    (id === `node/${hostOf(address)}` && !/^(apiserver|kubectl)/.test(address));
  const [points] = ways.flatMap(({ from, to, points: own }) => {
    if (standsFor(from, message.from) && standsFor(to, message.to)) return [own];
    return standsFor(to, message.from) && standsFor(from, message.to) ? [own.toReversed()] : [];
  });
  const sender = sheet.boxes.find(({ id }) => standsFor(id, message.from) && !id.startsWith('node/'));
  if (points === undefined && sender === undefined) return;
  const colour = message.failed ? BAD : hueOf(componentOf(message.from));
  const tray = trays.find(({ name }) => name === hostOf(message.from) || name === hostOf(message.to));
  const rest = restOf(
    points,
    sender && point(right(sender) + (points === undefined || hostOf(message.from) === tray?.name ? 8 : -18), sender.y),
    tray && plane.bus,
  );
  const at = point(clamp(rest.x, TOKEN, sheet.width - TOKEN), rest.y);
  if (points !== undefined && pathOf(points).length > 30) sheet.add('message/way', arrow(points, colour, 4.5));
  const via = points?.slice(0, points.findIndex((one) => tray !== undefined && one.y === plane.bus) + 1 || 1);
  // Between the agents of a narrow node there is no room for it, and they stand out enough.
  const isWithinNode = hostOf(message.from) === tray?.name && componentOf(message.to) !== 'apiserver';
  if (!(sheet.isNarrow && isWithinNode))
    sheet.add(
      `message/${message.id}`,
      [disc(at, TOKEN, { fill: colour, stroke: SURFACE }), glyph(at, GLYPHS.mail, 22, INVERSE)],
      {
        ...{ layer: 'control', area: around(at, 2 * TOKEN), selects: { type: 'message', id: message.id } },
        ...{
          label: wordsOf(message, sheet.focus.step?.fact?.say),
          arrival: isTravelling && via ? { place: '', via } : undefined,
        },
      },
    );
  const isAbove = tray === undefined && at.y < centre(plane.apiserver).y + 1;
  const quote = (x: number) =>
    pill(
      point(x, isAbove ? plane.quoteAbove : plane.quoteBelow),
      TEXT.quote(wordsOf(message, sheet.focus.step?.fact?.say)),
      {
        ...{
          width: sheet.by(560, 468),
          size: BODY,
          isName: true,
          colour: INVERSE,
          paint: { fill: colour, stroke: colour },
        },
      },
    );
  const half = boundsOf(quote(0)).width / 2;
  const least = sheet.by(isAbove ? plane.panel.x + 186 : plane.panel.x, 6);
  sheet.add('message/words', quote(clamp(at.x, least + half, sheet.width - sheet.by(14, 6) - half)), {
    layer: 'control',
  });
}

/** On the way to or from a node it rests on the bus, and on any other wire in the middle of the last piece. */
function restOf(points: readonly Point[] | undefined, corner: Point | undefined, bus: number | undefined): Point {
  if (points === undefined) return corner as Point;
  const onBus = points.findLast(({ y }) => y === bus);
  if (onBus !== undefined) return onBus;
  const last = pathOf(points.slice(-2));
  if (last.length < 30 && corner !== undefined) return point(corner.x, pointAt(last, 0.5).y);
  return pointAt(last, last.length > 100 ? 1 - 38 / last.length : 0.42);
}
