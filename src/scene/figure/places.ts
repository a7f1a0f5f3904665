/** Places the cards of a figure in the areas of their tiers. */
import { bottom, centre, columns, type Rect, rect, right } from '../kit/geometry.ts';
import { plainCard } from './card.ts';
import type { Card, FigureContext } from './context.ts';
import { CARD_GAP, type Cell, cardHeight, countOf, GUTTER, type Member, sum } from './grid.ts';
import type { Link } from './links.ts';
import { noteHeight } from './notes.ts';
import type { Place } from './routes.ts';
import { WORDS } from './text.ts';

const LEAST_HEIGHT = 32;

/** The cards that a tier has room for, in a row or in a pile. */
export interface Fitted {
  readonly cell: Cell;
  readonly row: readonly Card[];
  readonly pile: readonly Card[];
}

export const memberOf = ({ members }: Cell, card: Card): Member =>
  members.find(({ cards }) => cards.includes(card)) ?? (members.at(-1) as Member);

/** The last card counts those that have no room. */
export function fitted(context: FigureContext, cell: Cell): Fitted {
  const { members, area } = cell;
  const { name } = members[0] as Member;
  const cards = members.flatMap((member) => member.cards);
  const down = Math.max(1, Math.floor((area.height + 5) / (LEAST_HEIGHT + 5)));
  const few = (some: readonly Card[], most: number): readonly Card[] => {
    if (some.length <= most || most === 1 || name === 'probes') return some.slice(0, most);
    const rest = some.slice(most - 1);
    const label = WORDS.more(rest.length);
    const objects = rest.flatMap((card) => card.objects);
    return [...some.slice(0, most - 1), plainCard(context, `${name}/more`, objects, { name: label, label })];
  };
  const across = Math.max(countOf(cell), Math.floor(area.width / 190));
  return cell.isRow ? { cell, row: few(cards, across), pile: [] } : { cell, row: [], pile: few(cards, down) };
}

export function placesOf(fits: readonly Fitted[], links: readonly Link[]): Map<Card, Place> {
  const placed = new Map<Card, Place>();
  for (const [i, fit] of fits.entries()) place(placed, fit, links, Boolean(fits[i + 1]?.cell.entries.length));
  for (let i = fits.length - 1; i > 0; i--) alignPiles(placed, fits[i - 1] as Fitted, fits[i] as Fitted);
  stackPairs(placed, fits.slice(-2), links);
  return placed;
}

function place(places: Map<Card, Place>, { cell, row, pile }: Fitted, links: readonly Link[], hasExit: boolean): void {
  const { area, isAlone, entries, members } = cell;
  // Cards follow the order of those that lead to them, so that their lines do not cross.
  const earlier = [...places.keys()];
  const rank = (card: Card): number =>
    earlier.findIndex((one) => links.some(({ from, to }) => from === one && to === card));
  const turn = (card: Card): number => links.find(({ to }) => to === card)?.turn ?? 0;
  const isFree =
    !members.some(({ name }) => name === 'zones') && new Set(entries).size === 1 && !entries.includes('call');
  const sorted = (cards: readonly Card[]): readonly Card[] =>
    isFree && cards.every((card) => rank(card) >= 0)
      ? cards.toSorted((one, other) => rank(one) - rank(other) || turn(one) - turn(other))
      : cards;
  const wanted = (card: Card, width: number): number => cardHeight(cell, memberOf(cell, card), width) || card.height;

  const isQueued = isAlone && row.length === 0 && pile.length > 1;
  const left = isQueued && entries.length > 0 ? GUTTER : 0;
  const width = area.width - left - (isQueued && hasExit ? GUTTER / 2 : 0);
  const { height } = area;
  const gap = height / pile.length < 64 ? 5 : CARD_GAP;
  const after = (card: Card): number => gap + (countOf(cell) > 1 ? noteHeight(card, width) : 0);
  const free = height + gap - sum(pile.map(after));
  // Pods fill some of the room that is kept for a second card.
  const growth = pile.length === 1 && countOf(cell) > 1 && pile[0]?.height === Infinity ? 1.5 : 1;
  const heightOf = (card: Card): number =>
    wanted(card, width) === Infinity ? free / pile.length : Math.min(free, growth * wanted(card, width));
  const squeeze = Math.min(1, free / sum(pile.map(heightOf)));
  let y = area.y + (isAlone ? 0 : (free - squeeze * sum(pile.map(heightOf))) / 2);
  for (const card of sorted(pile)) {
    places.set(card, { cell, isQueued, area: rect(area.x + left, y, width, squeeze * heightOf(card)) });
    y += squeeze * heightOf(card) + after(card);
  }

  const hanging = Math.max(0, ...row.map((card) => noteHeight(card, area.width / row.length - 10)));
  const notes = Math.max(0, hanging - (cell.isRow ? Math.max(...members.map(({ need }) => need[4])) : 0));
  const slots = columns({ ...area, height: area.height - notes }, row.length, CARD_GAP);
  for (const [i, card] of sorted(row).entries()) {
    const slot = slots[i] as Rect;
    const own = Math.min(slot.height, card.height === Infinity ? Infinity : wanted(card, slot.width));
    places.set(card, { cell, isQueued: !isAlone, area: { ...slot, y: slot.y + (slot.height - own) / 2, height: own } });
  }
}

/** Where two piles with as many cards stand side by side, the lower one is spread out, so that their lines are straight. */
function alignPiles(places: Map<Card, Place>, one: Fitted, other: Fitted): void {
  if (one.cell.band !== other.cell.band || one.pile.length !== other.pile.length || one.pile.length < 2) return;
  const areaOf = (card: Card | undefined): Rect => (places.get(card as Card) as Place).area;
  const [high = [], low = []] = [one, other]
    .map(({ pile }) => pile.toSorted((a, b) => areaOf(a).y - areaOf(b).y))
    .sort(([a], [b]) => areaOf(a).y - areaOf(b).y);
  if (low.some((card, i) => card.note || areaOf(card).height > areaOf(high[i]).height)) return;
  for (const [i, card] of low.entries()) {
    const area = { ...areaOf(card), y: centre(areaOf(high[i])).y - areaOf(card).height / 2 };
    places.set(card, { ...(places.get(card) as Place), area });
  }
}

/** Two piles may be pairs, such as Services and their pods. Each pair then stays together, so that no lines cross. */
function stackPairs(places: Map<Card, Place>, [first, second]: readonly Fitted[], links: readonly Link[]): void {
  if (!first?.cell.isAlone || !second) return;
  const pairs = links.filter(({ to }) => second.pile.includes(to));
  const isPaired =
    first.pile.length > 1 &&
    pairs.length === second.pile.length &&
    [first.pile, second.pile].every((pile) =>
      pile.every((card) => pairs.some(({ from, to }) => from === card || to === card)),
    );
  if (!isPaired) return;
  const placeOf = (card: Card): Place => places.get(card) as Place;
  const cards = first.pile
    .toSorted((one, other) => placeOf(one).area.y - placeOf(other).area.y)
    .flatMap((card) => [card, ...pairs.flatMap(({ from, to }) => (from === card ? to : []))]);
  const { x } = placeOf(cards[0] as Card).area;
  const width = right(first.cell.area) - x;
  const heightOf = (card: Card): number => placeOf(card).area.height + noteHeight(card, width);
  let { y } = first.cell.area;
  const gap = (bottom(second.cell.area) - y - sum(cards.map(heightOf))) / (cards.length - 1);
  for (const card of cards) {
    const { cell, area } = placeOf(card);
    places.set(card, { cell, isQueued: cell === first.cell, isPaired, area: { ...area, x, y, width } });
    y += heightOf(card) + gap;
  }
}
