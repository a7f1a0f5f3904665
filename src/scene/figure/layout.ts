/** Places the parts of a figure side by side or above each other, and routes the wires between neighbours. */
import { areSideBySide, heightOfPart, isStrip, PADDING, ROW_GAP } from '../../model/figures/size.ts';
import { bottom, centre, columns, type Point, point, type Rect, rect, right, type Size } from '../geometry.ts';
import type { Card, FigureColumn, FigureContext } from './context.ts';
import { type Link, linksBetween } from './links.ts';

export interface Layout {
  readonly places: ReadonlyMap<Card, Rect>;
  readonly routes: readonly { readonly link: Link; readonly points: readonly Point[] }[];
}

const MARGIN = 19;
const CARD_GAP = 8;
export const LEAST_CARD_HEIGHT = 24;

interface Row {
  readonly parts: readonly FigureColumn[];
  readonly height: number;
}

export function layoutOf(context: FigureContext, parts: ReadonlyMap<string, FigureColumn>, size: Size): Layout {
  const names = [...parts.keys()];
  const isBeside = areSideBySide(names, size.width);
  const main = names.filter((name) => !isStrip(name));
  const rowOf = (some: readonly string[]): Row => ({
    parts: some.map((name) => parts.get(name) as FigureColumn),
    height: Math.max(...some.map((name) => heightOfPart(name, isBeside, context.workers, main.length === 1))),
  });
  const groups = [
    ...(isBeside && main.length > 0 ? [main] : main.map((name) => [name])),
    ...names.filter(isStrip).map((name) => [name]),
  ];
  const rows = groups.map(rowOf);
  const margin = size.width < 500 ? 12 : MARGIN;
  const scale =
    (size.height - 2 * PADDING - ROW_GAP * (rows.length - 1)) / rows.reduce((sum, { height }) => sum + height, 0);
  let y = PADDING;
  const areas = rows.map(({ height }) => {
    const area = rect(margin, y, size.width - 2 * margin, Math.max(LEAST_CARD_HEIGHT, Math.floor(height * scale)));
    y += area.height + ROW_GAP;
    return area;
  });
  const chain = main.map((name) => parts.get(name) as FigureColumn);
  const links = chain.map((part, i) => linksBetween(context, chain[i - 1]?.cards ?? [], part.cards));
  const layout = isBeside && areas[0] && chain[0] ? sideBySide(chain, links, areas[0]) : stacked(chain, links, areas);
  for (const [
    i,
    {
      parts: [part],
    },
  ] of rows.entries())
    if (part !== undefined && !chain.includes(part)) layout.places.set(part.cards[0] as Card, areas[i] as Rect);
  return layout;
}

type Building = Layout & { readonly places: Map<Card, Rect> };

/** One card above the other, in the middle of the area or at its top. `fills`: they take all of it. */
function pile(places: Map<Card, Rect>, cards: readonly Card[], area: Rect, fills: boolean, isCentred: boolean): void {
  const gap = cards.length > 3 ? 4 : CARD_GAP;
  const most = Math.floor((area.height - gap * (cards.length - 1)) / cards.length);
  const heights = cards.map((card) => (fills ? most : Math.min(card.height(area.width), most)));
  const used = heights.reduce((sum, height) => sum + height + gap, -gap);
  let y = area.y + (isCentred ? Math.round((area.height - used) / 2) : 0);
  for (const [i, card] of cards.entries()) {
    places.set(card, rect(area.x, y, area.width, heights[i] as number));
    y += (heights[i] as number) + gap;
  }
}

const holdsPods = ({ cards }: FigureColumn): boolean => cards.every(({ id }) => /^(pods\/|node\/|unplaced)/.test(id));

function sideBySide(chain: readonly FigureColumn[], links: readonly (readonly Link[])[], area: Rect): Building {
  const places = new Map<Card, Rect>();
  const gap = chain.length > 3 ? 32 : chain.some(({ cards }) => cards[0]?.id.startsWith('probe')) ? 24 : 58;
  const unit = (area.width - gap * (chain.length - 1)) / chain.reduce((sum, { weight }) => sum + weight, 0);
  let { x } = area;
  for (const [_i, part] of chain.entries()) {
    const own = rect(Math.round(x), area.y, Math.floor(unit * part.weight), area.height);
    x += unit * part.weight + gap;
    // Where requests are the subject, the pods need no names.
    const isFree = !chain.some(({ cards }) => cards[0]?.id === 'users');
    const { cards } = part;
    if (chain.length === 1 && own.width / cards.length >= 120)
      for (const [k, column] of columns(own, cards.length, 10).entries())
        pile(
          places,
          cards.slice(k, k + 1),
          { ...column, x: Math.round(column.x), width: Math.floor(column.width) },
          holdsPods(part),
          true,
        );
    else pile(places, cards, own, isFree && holdsPods(part), true);
  }
  const routes = links.flatMap((between) => {
    const sources = [...new Set(between.map(({ from }) => from))];
    return between.map((link) => {
      const [from, to] = [places.get(link.from), places.get(link.to)] as [Rect, Rect];
      const [start, end] = [point(right(from), centre(from).y), point(to.x, centre(to).y)];
      if (
        Math.abs(start.y - end.y) < to.height / 2 - 10 &&
        between.filter((one) => one.from === link.from).length === 1
      )
        return { link, points: [start, point(end.x, start.y)] };
      const lane = Math.round(
        start.x + ((end.x - start.x) * 0.7 * (sources.indexOf(link.from) + 1)) / (sources.length + 1),
      );
      return {
        link,
        points: start.y === end.y ? [start, end] : [start, point(lane, start.y), point(lane, end.y), end],
      };
    });
  });
  return { places, routes };
}

/** The room at the left or right of a row through which wires run. */
const GUTTER = 44;

/** A wire runs straight down between single cards, along the left to several, and along the right from several. */
function stacked(
  chain: readonly FigureColumn[],
  links: readonly (readonly Link[])[],
  areas: readonly Rect[],
): Building {
  const places = new Map<Card, Rect>();
  const wayInto = (i: number): 'down' | 'left' | 'right' | undefined => {
    if (!links[i]?.length) return undefined;
    if (chain[i - 1]?.cards.length !== 1) return 'right';
    return chain[i]?.cards.length === 1 ? 'down' : 'left';
  };
  for (const [i, part] of chain.entries()) {
    const area = areas[i] as Rect;
    const left = wayInto(i) === 'left' ? GUTTER : 0;
    const narrower = wayInto(i) === 'right' || wayInto(i + 1) === 'right' ? GUTTER : 0;
    const own = { ...area, x: area.x + left, width: area.width - left - narrower };
    pile(places, part.cards, own, holdsPods(part), false);
  }
  const routes = links.flatMap((between, i) =>
    between.map((link) => {
      const [from, to] = [places.get(link.from), places.get(link.to)] as [Rect, Rect];
      const { y } = centre(to);
      if (wayInto(i) === 'down')
        return { link, points: [point(centre(from).x, bottom(from)), point(centre(from).x, to.y)] };
      if (wayInto(i) === 'left')
        return { link, points: [point(from.x + 16, bottom(from)), point(from.x + 16, y), point(to.x, y)] };
      const lane = right(areas[i] as Rect) - 3 - 9 * Math.min(2, chain[i - 1]?.cards.indexOf(link.from) ?? 0);
      const start = point(right(from), centre(from).y);
      return { link, points: [start, point(lane, start.y), point(lane, y), point(right(to), y)] };
    }),
  );
  return { places, routes };
}
