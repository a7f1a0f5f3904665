/** The parts of a figure that have no place on the map. Cards stand in two columns, or in one on a phone, above the strips. */

import { isStrip, PADDING, stripHeight, WIDE_FROM } from '../../model/figures/size.ts';
import { groupBy } from '../../model/lists.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import type { Focus } from '../kit/focus.ts';
import { type Rect, rect } from '../kit/geometry.ts';
import type { Box, Mark } from '../kit/scene.ts';
import { placed } from '../kit/sheet/marks.ts';
import { Sheet } from '../kit/sheet/sheet.ts';
import { SMALL } from '../kit/sheet/type.ts';
import { SLACK } from './card.ts';
import type { Card, FigureContext, FigurePart, FigureSight } from './context.ts';
import type { FigureScene, Paper } from './index.ts';
import { addNote, noteHeight } from './notes.ts';
import { partsOf } from './parts.ts';
import type { CardNeeds } from './plan.ts';

/** The player shrinks a wide picture by up to so many pixels before it takes the narrow one. */
const MOST_SHRUNK = 683 - WIDE_FROM;
const GAP = 20;
/** A strip that has to be lower than usual keeps two lines. */
const LEAST_STRIP = 64;
/** These change all the time, so a change of them alone is not a step. */
const RUNNING = /^(counter|clock|logs|events|steps\/users|(probe|HorizontalPodAutoscaler)\/.*)$/;

/** The room that is kept for a card, which may come later. */
interface Slot {
  readonly card: Card | undefined;
  readonly height: number;
}

/** It is drawn on a larger sheet, and scaled so that the kit's smallest type is shown with 14 px or more. */
export function cardsScene(
  state: ClusterState,
  focus: Focus,
  paper: Paper,
  sight: FigureSight,
  known: CardNeeds = {},
): FigureScene & { readonly needs: CardNeeds } {
  const isNarrow = paper.width < 500;
  const scale = (14.01 / SMALL) * (isNarrow ? 1 : paper.width / (paper.width - MOST_SHRUNK));
  const sheet = new Sheet(state, focus, isNarrow);
  const context = { ...sight, sheet };
  const parts = partsOf(context);
  const margin = 10 / scale;
  const width = paper.width / scale - 2 * margin;
  const across = isNarrow ? 1 : 2;
  const cardWidth = (width + GAP) / across - GAP;

  const needs = Object.fromEntries(
    parts.map((part) => [part.name, needOf(part, isStrip(part.name) ? width : cardWidth, known)]),
  );
  const slotsOf = ({ name, cards }: FigurePart): Slot[] => {
    const [length = 0, height = 0] = needs[name] ?? [];
    const least = isStrip(name) ? stripHeight(name) / scale : 0;
    return Array.from({ length }, (_, i) => ({ card: cards[i], height: Math.max(height, least) }));
  };
  const slots = parts.filter(({ name }) => !isStrip(name)).flatMap(slotsOf);
  const rows = [...groupBy(slots, (slot) => Math.floor(slots.indexOf(slot) / across)).values()];
  const strips = parts.filter(({ name }) => isStrip(name)).flatMap(slotsOf);

  const padding = PADDING / scale;
  const natural = [...rows.map(heightOf), ...strips.map(({ height }) => height)].reduce(
    (sum, height) => sum + height + GAP,
    2 * padding - GAP,
  );
  // Where the height is given, the strips take up the difference. Without any, the cards stand in the middle.
  const spare = paper.height === undefined ? 0 : paper.height / scale - natural;
  const top = padding + (strips.length > 0 ? 0 : Math.max(0, spare / 2));
  let y = top;
  for (const row of rows) {
    const left = margin + (slots.length === 1 ? (width - cardWidth) / 2 : 0);
    const notes = Math.max(...row.map(({ card }) => (card ? noteHeight(card, cardWidth) : 0)));
    for (const [i, { card }] of row.entries()) {
      const height = Math.max(heightOf(row) - notes, card?.heightAt(cardWidth) ?? 0);
      addCard(context, card, rect(left + i * (cardWidth + GAP), y, cardWidth, height));
    }
    y += heightOf(row) + GAP;
  }
  for (const { card, height } of strips) {
    const own = Math.max(LEAST_STRIP, height + spare / strips.length);
    addCard(context, card, rect(margin, y, width, own - (card ? noteHeight(card, width) : 0)));
    y += own + GAP;
  }
  const named = parts.filter(({ isAbsent, cards }) => isAbsent || cards.some(({ object }) => object));
  return {
    width: paper.width,
    height: Math.round((y - GAP + top) * scale),
    boxes: sheet.boxes.map((box) => scaled(box, scale)),
    wires: [],
    queries: sheet.questions.queries,
    needs,
    gist: JSON.stringify(sheet.boxes.filter(({ id }) => !RUNNING.test(id))),
    empty: parts.flatMap(({ name, isAbsent }) => (isAbsent ? name : [])),
    isBlank:
      named.some(({ isAbsent }) => isAbsent) &&
      named.every(({ isAbsent, cards }) => isAbsent || cards[0]?.object?.kind === 'Namespace'),
  };
}

function needOf({ name, cards }: FigurePart, width: number, known: CardNeeds): NonNullable<CardNeeds[string]> {
  const [count = 0, height = 0] = known[name] ?? [];
  const heights = cards.map((card) => Math.ceil(card.heightAt(width) + noteHeight(card, width)));
  return [Math.max(count, cards.length), Math.max(height, ...heights)];
}

const heightOf = (row: readonly Slot[]): number => Math.max(...row.map(({ height }) => height));

function addCard(context: FigureContext, card: Card | undefined, area: Rect): void {
  if (card === undefined) return;
  card.draw(area);
  addNote(context, card, area);
}

const scaled = (box: Box, scale: number): Box => ({
  ...box,
  ...rect(box.x * scale, box.y * scale, box.width * scale, box.height * scale),
  marks: box.marks.map((mark) => placed(widened(mark), box, scale)),
});

/** A text with the room that a wider font needs. */
function widened(mark: Mark): Mark {
  if (mark.type !== 'text') return mark;
  const more = mark.width * (SLACK - 1);
  return {
    ...mark,
    x: mark.x - more * { start: 0, middle: 0.5, end: 1 }[mark.align ?? 'start'],
    width: mark.width + more,
  };
}
