import { componentOf, isNodeAgent } from '../../../model/machines/address.ts';
import { BAD, hueOf, OUTLINE } from '../../kit/colours.ts';
import { bottom, centre, type Point, point, right } from '../../kit/geometry.ts';
import type { Colour } from '../../kit/scene.ts';
import { arrow, type Drawing, line, marksOf, shifted } from '../../kit/sheet/marks.ts';
import { cross } from '../../kit/sheet/shapes.ts';
import { SMALL, text, widestOf } from '../../kit/sheet/type.ts';
import { nodeStatus } from '../../kit/status.ts';
import type { Card } from '../contents/cards.ts';
import { isOff } from '../contents/columns.ts';
import { controlWires, laneOf } from '../drawing/control-wires.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import type { Placed } from '../layout.ts';
import { GAP } from '../measures.ts';
import type { PlaneLayout } from '../plane-layout.ts';
import type { Trail } from './cards.ts';
import type { Cast } from './cast.ts';
import { PLAIN } from './text.ts';

/** A wire that carries nothing is paler than the boxes and the arrows. */
const IDLE_WIRE = { colour: OUTLINE, width: 2.5 };
const SEES: Readonly<Partial<Record<string, string>>> = PLAIN.watches;

/** Between two boxes. A node's agents are named by their addresses. */
export interface Way {
  readonly from: string;
  readonly to: string;
  readonly points: readonly Point[];
}

/**
 * Returns all ways on which a message can travel. With the choice `arrows` as `latest` only the newest card has arrows,
 * and with `none` no card.
 */
export function addArrows(map: MapDrawing, plane: PlaneLayout, cast: Cast, trail: Trail): Way[] {
  const { sheet } = map;
  const choice = sheet.choice('arrows');
  const written =
    choice === 'none' ? [] : plane.cards.filter(({ entry, writer }) => entry !== undefined || writer === 'kubelet');
  const arrows = written.flatMap((card, i) => {
    const { writer, reader, entry } = card;
    const later = written.slice(i + 1);
    const writes = choice && entry && later.length > 0 ? [] : waysTo(map, plane, card, writer, true);
    const isRead =
      reader !== undefined &&
      !(choice && reader === 'kubelet') &&
      !(choice && later.length > 1) &&
      hasSeen(reader, later, cast, trail);
    const reads = isRead ? waysTo(map, plane, card, reader, false) : [];
    for (const { from, points } of writes)
      sheet.lines(
        `wrote/${entry?.what ?? 'report'}/${from}`,
        card.isBad ? dotted(points, BAD) : arrow(points, hueOf(writer), 4),
      );
    const hasRoom = map.layout.isPlaneBeside && card === plane.cards.at(-1) && plane.cards.length < trail.slots;
    return [...writes, ...reads.map((way, n) => addWatch(map, card, way, hasRoom, n === 0))];
  });
  // An arrow stands for its part's wire, unless that is broken.
  const wires = controlWires(map, plane).map((wire) => (wire.isDashed ? wire : { ...wire, ...IDLE_WIRE }));
  const hasArrow = (id: string): boolean => arrows.some(({ from }) => from === id);
  const hasNodeArrow = sheet.focus.guided !== undefined && arrows.some(({ from }) => isNodeAgent(from));
  // Beside an arrow to one node, the wires of the others would seem to be part of it. In free play they can be cut.
  sheet.wires.push(
    ...wires.filter(
      ({ from, isDashed, machines }) =>
        isDashed || !(machines ? hasNodeArrow || hasArrow(`kubelet@${machines[0]}`) : hasArrow(from)),
    ),
  );
  if (!arrows.some(({ from }) => isNodeAgent(from))) addProxyWires(map);
  for (const { machines: [node] = [], own, colour } of wires)
    if (own && (colour === BAD || (isOff(sheet.state, node) && (!hasNodeArrow || hasArrow(`kubelet@${node}`)))))
      sheet.add(`cut/apiserver kubelet@${node}`, cross(shifted(own[0], 0, 8), 11), { layer: 'control' });
  return [...arrows.toReversed(), ...wires];
}

/**
 * The dotted arrow from a card to a part that watches it. While the place below the card is free, the arrow runs through
 * it and says what the part sees. Returns the way for the part's messages, which stays clear of those words.
 */
function addWatch({ sheet }: MapDrawing, card: Placed<Card>, way: Way, hasRoom: boolean, isFirst: boolean): Way {
  const { area, reader = '', entry } = card;
  const colour = hueOf(reader);
  const words = SEES[reader] ?? '';
  const y = bottom(area) + 4 + area.height / 2;
  const [start = centre(area)] = way.points;
  const isSpoke = way.from === reader;
  const isLevel = isSpoke ? Math.abs(start.y - y) < area.height / 2 : start.y > y;
  const isLabelled =
    hasRoom && isLevel && words !== '' && card.words !== '' && area.height >= 60 && widestOf([words]) < area.width - 36;
  const options = { layer: 'card', aliases: [`reason/${reader}`] } as const;
  const id = `saw/${entry?.what}/${way.from}`;
  if (!isLabelled) {
    sheet.add(id, dotted(way.points.toReversed(), colour), options);
    return way;
  }
  const outside = isSpoke
    ? [point(start.x, y), point(right(area), y)]
    : [...way.points.slice(0, -2), point(way.points.at(-2)?.x ?? area.x, y), point(area.x, y)];
  const x = isSpoke ? area.x + 16 : right(area) - 16;
  const points = [point(x, bottom(area)), point(x, y), ...outside.slice(0, -1).toReversed()];
  const at = point(centre(area).x + (isSpoke ? 10 : -10), y - 18);
  sheet.add(
    id,
    [dotted(points, colour), isFirst && text(at, words, { width: area.width - 32, size: SMALL, colour })],
    options,
  );
  return { ...way, points: outside };
}

/** kube-proxy has a connection of its own, which passes the agents below it and joins its node's wire. */
function addProxyWires({ sheet, layout }: MapDrawing): void {
  for (const { node, area } of layout.agentLines.length > 1 ? layout.columns : []) {
    const proxy = sheet.boxes.find(({ id }) => id === `kube-proxy@${node}`);
    if (proxy === undefined || isOff(sheet.state, node)) continue;
    const start = point(right(proxy), centre(proxy).y);
    const corner = point(right(area) + 3, bottom(area) + GAP);
    const way = [start, point(corner.x, start.y), corner, point(centre(area).x, corner.y)];
    sheet.lines(`wire/${proxy.id}`, line(way, { stroke: IDLE_WIRE.colour, strokeWidth: IDLE_WIRE.width, radius: 6 }));
  }
}

function hasSeen(reader: string, later: readonly Card[], cast: Cast, { cards, isOfOutage }: Trail): boolean {
  // The ways to the kubelets and to kube-proxy share one lane.
  const isRouting = cards.at(-1)?.entry?.what === 'endpoints' && (isOfOutage || cast.acts('kube-proxy'));
  if (reader === 'kube-proxy' || (reader === 'kubelet' && isRouting)) return isRouting && later.length === 0;
  const { from = '', to = '' } = cast.message?.message ?? {};
  const isAtWork = [from, to].some((address) => componentOf(address) === reader);
  return later.length === 0 ? isAtWork : later[0]?.writer === reader;
}

/** From a part, or from its copy on each node that the card is about, to the card. */
function waysTo(
  { sheet, layout }: MapDrawing,
  plane: PlaneLayout,
  card: Placed<Card>,
  part: string,
  writes: boolean,
): Way[] {
  const { y } = centre(card.area);
  const spoke = plane.spokes.find(({ id }) => id === part)?.area;
  if (spoke) {
    const drop = y - centre(spoke).y;
    // An arrow to a card that is further away would cross the others, and the card's colour says who wrote it.
    if (Math.abs(drop) > 1.5 * card.area.height) return [];
    const aside = Math.abs(drop) < GAP ? 0 : (Math.sign(drop) * spoke.height) / 3;
    const start = point(spoke.x - 3, aside === 0 ? y : centre(spoke).y + aside);
    const end = point(right(card.area) + 2, y - aside);
    return [{ from: part, to: 'apiserver', points: [start, end] }];
  }
  return layout.columns.flatMap(({ node = '', area }, i) => {
    const agent = sheet.boxes.find(({ id }) => id === `${part}@${node}`);
    const isMeant =
      part === 'kubelet'
        ? (card.entry?.nodes.includes(node) ?? card.id === `report/${node}`)
        : nodeStatus(sheet.state, node).isReady;
    if (agent === undefined || !isMeant) return [];
    const isLowest = layout.agentLines.at(-1)?.includes(part);
    const x = isLowest ? centre(area).x + (writes ? 0 : 40) : right(area) + 3;
    const out = isLowest
      ? [point(x, bottom(agent))]
      : [point(right(agent) - 4, centre(agent).y), point(x, centre(agent).y)];
    const board = plane.apiserver.area;
    const lane = laneOf(layout, board, card.entry && layout.isPlaneBeside ? 0 : i);
    // Below the nodes there is room for one arrow on each wire.
    if (!writes && !layout.isPlaneBeside && card !== plane.cards.at(-1)) return [];
    const trunk = writes || !layout.isPlaneBeside ? lane.y : bottom(area) + 15;
    const rail = layout.isPlaneBeside ? plane.frame.x - (!writes ? 26 : card.entry ? 12 : 10 + 9 * i) : lane.x;
    const rest = layout.isPlaneBeside ? [point(rail, y), point(card.area.x - 2, y)] : [point(rail, board.y)];
    return { from: agent.id, to: 'apiserver', points: [...out, point(x, trunk), point(rail, trunk), ...rest] };
  });
}

const dotted = (points: readonly Point[], colour: Colour): Drawing =>
  marksOf(arrow(points, colour, 3.5)).map((mark, i) => (i === 0 ? { ...mark, isDotted: true } : mark));
