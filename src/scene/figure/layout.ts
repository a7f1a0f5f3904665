/** Lays a figure out by its plan: the tiers, a namespace around them, and the strips below. */
import { heightOfPart, isStrip, PADDING } from '../../model/figures/size.ts';
import { bottom, point, type Rect, rect, right } from '../kit/geometry.ts';
import type { Card, FigureContext, FigurePart } from './context.ts';
import { type Cell, countOf, gridOf, type Member, sum } from './grid.ts';
import { idleLink, linksBetween, withShares } from './links.ts';
import type { NoteSide } from './notes.ts';
import { type Fitted, fitted, memberOf, placesOf } from './places.ts';
import type { Need, Plan } from './plan.ts';
import { type Route, routesOf } from './routes.ts';
import { drawnJoins, standsAside, tiersOf } from './tiers.ts';

export interface Layout {
  readonly places: ReadonlyMap<Card, Rect>;
  readonly noteSides: ReadonlyMap<Card, NoteSide | undefined>;
  readonly routes: readonly Route[];
  /** In pixels. */
  readonly height: number;
}

/** In pixels. Without a height, the figure is as high as its plan needs. */
export interface Paper {
  readonly width: number;
  readonly height?: number;
}

const STRIP_GAP = 24;
const FRAME_PADDING = 16;
/** Cards are squeezed no further. The player scales or scrolls a picture that is then still too high. */
const LEAST_STRETCH = 0.6;

/** The result is in the units of a sheet that is shown at `scale`. */
export function layoutOf(
  context: FigureContext,
  parts: readonly FigurePart[],
  plan: Plan,
  paper: Paper,
  scale: number,
): Layout {
  const members = parts.map((part, i): Member => ({ ...part, need: plan.needs[i] as Need }));
  const frame = members.find((one) => one.frame);
  const drawn = drawnJoins(plan);
  const strips = members.filter(
    ({ name, need }, i) =>
      isStrip(name) || (members[i] !== frame && need[0] === 1 && need[3] > 0 && standsAside(plan.parts, drawn, i)),
  );
  const shown = members.flatMap((one, i) => (one === frame || strips.includes(one) ? [] : i));
  const joins = drawn.filter(([from, to]) => shown.includes(from) && shown.includes(to));
  const indexes = tiersOf(plan.parts, shown, joins);
  const tierOf = (part: number): number => indexes.findIndex((tier) => tier.includes(part));
  const tiers = indexes.map((tier) => ({
    members: tier.map((i) => members[i] as Member),
    entries: joins.flatMap(([, to, by]) => (tier.includes(to) ? by : [])),
  }));
  const lanes = new Set(joins.flatMap(([from, to]) => (tierOf(to) > tierOf(from) + 1 ? tierOf(from) : []))).size;
  const margin = (paper.width < 500 ? 10 : 19) / scale;
  const padding = PADDING / scale;
  const inner = frame ? FRAME_PADDING : 0;
  const width = paper.width / scale - 2 * margin;
  const room = { x: margin + inner, width: width - 2 * inner, lanes, scale };
  const top = padding + (frame ? frame.need[3] + 8 : 0);
  const below = inner + (frame?.need[4] ?? 0);
  const stripHeight = ({ name, need }: Member): number =>
    isStrip(name) ? Math.max(need[width < 700 ? 2 : 3], heightOfPart(name, false, false) / scale) : need[3];
  const heightAt = (stretch: number): number =>
    sum([top, gridOf(tiers, room, stretch).height, below, padding, tiers.length > 0 ? 0 : -STRIP_GAP]) +
    sum(strips.map((strip) => STRIP_GAP + stretch * stripHeight(strip) + strip.need[4]));
  const missing = paper.height === undefined ? 0 : paper.height / scale - heightAt(1);
  const stretch = Math.max(LEAST_STRETCH, 1 + missing / (heightAt(2) - heightAt(1)));
  const grid = gridOf(tiers, room, stretch);
  const held = frame ? cellsIn(frame, grid.cells, width) : grid.cells;
  if (held === undefined)
    return layoutOf(
      context,
      parts.map(({ frame: _, ...part }) => part),
      plan,
      paper,
      scale,
    );
  const first = held[0] as Cell;
  const last = held.at(-1) as Cell;
  const cells = grid.cells.map((cell) => {
    const down = cell.band < first.band ? padding : cell.band > last.band ? top + below : top;
    return { ...cell, area: { ...cell.area, y: cell.area.y + down } };
  });

  const fits = cells.map((cell) => fitted(context, cell));
  const cardsOf = (part: number): Card[] => {
    const fit = fits[tierOf(part)] as Fitted;
    return [...fit.pile, ...fit.row].filter((card) => memberOf(fit.cell, card) === members[part]);
  };
  const links = indexes.flatMap((tier) => {
    const own = joins.filter(([, to]) => tier.includes(to));
    const found = own.flatMap(([from, to]) => {
      const now = linksBetween(context, cardsOf(from), cardsOf(to));
      return now.length > 0 ? now : idleLink(cardsOf(from), cardsOf(to));
    });
    return withShares(context, found);
  });
  const placed = placesOf(fits, links);

  const places = new Map<Card, Rect>();
  if (frame?.frame) {
    const isAcross = first.isAlone || held.length === cells.length;
    const [x, end] = isAcross ? [margin, margin + width] : [first.area.x - inner, right(last.area) + inner];
    const notes = last.noteSide === 'beside' ? 0 : Math.max(...last.members.map(({ need }) => need[4]));
    const foot = last.band === cells.at(-1)?.band ? grid.height : bottom(last.area) + (last.isRow ? notes : 0);
    const area = rect(x, padding + first.area.y, end - x, top - padding + foot - first.area.y + inner);
    places.set({ ...(frame.cards[0] as Card), draw: frame.frame.draw }, area);
  }
  for (const [card, { area }] of placed) places.set(card, area);
  let y = top + grid.height + below + (tiers.length > 0 ? STRIP_GAP : 0);
  for (const strip of strips) {
    places.set(strip.cards[0] as Card, rect(margin, y, width, stretch * stripHeight(strip)));
    y += stretch * stripHeight(strip) + strip.need[4] + STRIP_GAP;
  }
  const routes = routesOf(links, placed, cells, point(room.x + room.width, top + grid.height));
  const noteSides = new Map([...placed].map(([card, { cell }]) => [card, cell.noteSide]));
  // The frame is the first card, and a line may leave it downwards.
  if (frame && last.band !== cells.at(-1)?.band) noteSides.set([...places.keys()][0] as Card, 'right');
  return { places, routes, noteSides, height: Math.round(heightAt(stretch) * scale) };
}

/** The tiers that a namespace surrounds. Undefined if it would take in other parts, or if its heading has no room. */
function cellsIn({ frame, need }: Member, cells: readonly Cell[], width: number): readonly Cell[] | undefined {
  const holds = (member: Member): boolean => frame?.around(member) === true;
  const has = cells.map(({ members }) => members.some(holds));
  const held = cells.slice(has.indexOf(true), has.lastIndexOf(true) + 1);
  const first = held[0];
  const last = held.at(-1);
  if (!first || !last || !held.every(({ members }) => members.every(holds))) return undefined;
  if (held.length === cells.length) return held;
  const fits = first.isAlone
    ? first.entries.length === 0 || (countOf(first) === 1 && width / 2 > need[1] + 180)
    : cells.at(-1)?.band === 0 && right(last.area) - first.area.x >= need[1];
  return fits ? held : undefined;
}
