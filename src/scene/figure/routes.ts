/** The course of each line between two cards. Lines keep to the gaps between tiers. */
import { bottom, centre, type Point, point, type Rect, rect, right } from '../kit/geometry.ts';
import { curve } from '../kit/sheet/marks.ts';
import type { Card } from './context.ts';
import { type Cell, GUTTER, LANE } from './grid.ts';
import type { Link } from './links.ts';
import { noteHeight } from './notes.ts';

export interface Route extends Link {
  readonly points: readonly Point[];
}

export interface Place {
  readonly area: Rect;
  readonly cell: Cell;
  /** Other cards of its tier are in the way of a straight line, which has to go around them. */
  readonly isQueued: boolean;
  /** It stands directly above or below the one card that it is joined to. */
  readonly isPaired?: boolean;
}

/** The room for lines above cards that stand side by side. */
const BUS = 32;
/** A line ends straight for so long, to have room for its arrowhead. */
const STRAIGHT = 16;
/** A line returns to the start of the next row so far above it. */
const NEXT_ROW = 44;
const PORTS_APART = 40;

/** `end` is the corner of all the tiers' room, along whose edges lines pass a tier. */
export function routesOf(
  links: readonly Link[],
  places: ReadonlyMap<Card, Place>,
  cells: readonly Cell[],
  end: Point,
): Route[] {
  const placeOf = (card: Card): Place => places.get(card) as Place;
  const coreOf = (card: Card): Rect => card.core?.(placeOf(card).area) ?? placeOf(card).area;
  const tierOf = (card: Card): number => cells.indexOf(placeOf(card).cell);
  const passes = ({ from, to }: Link): boolean => tierOf(to) > tierOf(from) + 1;
  const hasCalls = cells.some(({ entries }) => entries.includes('call'));
  const lanes = [...new Set(links.filter(passes).map(({ from }) => tierOf(from)))];

  /** How far from the middle of a card's side a line touches it. Requests that are divided share their beginning. */
  const portOf = (link: Link, side: 'from' | 'to', length: number): number => {
    if (side === 'from' && !link.isCall) return 0;
    const order = (one: Link): number => {
      const { x, y } = placeOf(one[side === 'to' ? 'from' : 'to']).area;
      return x + y + (passes(one) ? 1e4 : 0);
    };
    const all = links.filter((one) => one[side] === link[side]).sort((one, other) => order(one) - order(other));
    const direct = Math.max(1, all.filter((one) => !passes(one)).length);
    return (
      (all.indexOf(link) - (direct - 1) / 2) *
      Math.min(Math.max(PORTS_APART, length / 4), length / (2 * all.length - direct + 0.5))
    );
  };

  // It is worked out from left to right. A line that runs down has its axes exchanged.
  const pointsOf = (link: Link): Point[] => {
    const source = placeOf(link.from);
    const target = placeOf(link.to);
    const isDown = source.cell.band !== target.cell.band;
    const turn = ({ x, y }: Point): Point => (isDown ? point(y, x) : point(x, y));
    const turned = (area: Rect): Rect => (isDown ? rect(area.y, area.x, area.height, area.width) : area);
    const from = turned(coreOf(link.from));
    const to = turned(coreOf(link.to));
    const sign = to.x < from.x ? -1 : 1;
    const air = link.from.id !== 'users' ? 0 : 14 + (isDown ? Math.min(52, bottom(source.area) - right(from)) : 0);
    const start = point(sign > 0 ? right(from) + air : from.x, centre(from).y + portOf(link, 'from', from.height));
    const tip = point(sign > 0 ? to.x : right(to), centre(to).y + portOf(link, 'to', to.height));
    if (isDown && !source.cell.isAlone) {
      const between = target.cell.area.y - NEXT_ROW;
      return [start, point(between, start.y), point(between, tip.y), tip].map(turn);
    }
    if (source.isPaired || (!source.isQueued && !target.isQueued && !passes(link))) {
      if (Math.abs(start.y - tip.y) < Math.min(22, from.height / 4)) return [point(start.x, tip.y), tip].map(turn);
      const clear = point(
        start.x +
          (isDown ? noteHeight(link.from, source.area.width, source.cell.noteSide) : 0) +
          (link.isBackward ? sign * STRAIGHT : 0),
        start.y,
      );
      const straight = hasCalls || (link.shape === 'arrow' && !link.isBackward) ? STRAIGHT : 0;
      return [start, ...curve(clear, point(tip.x - sign * straight, tip.y)), tip].map(turn);
    }
    const before = turned(source.cell.area);
    const after = turned(target.cell.area);
    const senders = new Set(links.flatMap((one) => (tierOf(one.to) === tierOf(link.to) ? one.from : [])));
    const aside = target.isQueued ? 10 * Math.min(2, [...senders].indexOf(link.from)) : 0;
    const near = after.x - 30 + aside;
    const far = passes(link) ? right(before) + 20 : near;
    const out = isDown ? bottom(before) - 10 : from.y - BUS + 8;
    // Each branch has its own lane in the gutter, and the one that turns off first is innermost.
    const branches = links.filter((one) => senders.size === 1 && one.from === link.from && one.carries);
    const later = branches.filter((one) => placeOf(one.to).area.y > target.area.y).length;
    const inward = later && later * Math.min(19, 24 / (branches.length - 1));
    const into = isDown ? after.y + GUTTER - 36 - aside + inward : to.y - BUS + 8;
    const leaves = centre(from).x;
    const arrives = centre(to).x + portOf(link, 'to', to.width);
    const head = source.isQueued
      ? [point(leaves, isDown ? bottom(from) : from.y), point(leaves, out), point(far, out)]
      : [start, point(far, start.y)];
    const tail = target.isQueued
      ? [point(near, into), point(arrives, into), point(arrives, to.y)]
      : [point(near, tip.y), tip];
    if (passes(link)) {
      const lane = turn(end).y - 6 - LANE * lanes.indexOf(tierOf(link.from));
      return [...head, point(far, lane), point(near, lane), ...tail].map(turn);
    }
    if (isDown && !source.isQueued && from.y + 14 < into) return [point(start.x - 8, into), ...tail.slice(1)].map(turn);
    return [...head, ...tail].map(turn);
  };
  return links.map((link) => ({ ...link, points: distinct(pointsOf(link)) }));
}

const distinct = (points: readonly Point[]): Point[] =>
  points.filter(({ x, y }, i) => i === 0 || Math.hypot(x - (points[i - 1]?.x ?? 0), y - (points[i - 1]?.y ?? 0)) > 0.1);
