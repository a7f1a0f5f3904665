import { BAD, BAD_SURFACE, hueOf, INK, INVERSE, mix, SOFT, SURFACE } from '../../../kit/colours.ts';
import { wrap } from '../../../kit/drawing/measure.ts';
import { bottom, centre, type Point, point, type Rect, right } from '../../../kit/geometry.ts';
import type { Colour } from '../../../kit/scene.ts';
import { around, box, type Drawing, disc, faded, shifted } from '../../../kit/sheet/marks.ts';
import { addPod } from '../../../kit/sheet/pods.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { SMALL, TITLE, text, typeSize, withType } from '../../../kit/sheet/type.ts';
import type { Cast } from './cast.ts';
import { lookOf, stacked } from './control-plane.ts';
import type { Plane } from './layout.ts';
import { hasReports } from './reports.ts';
import { TEXT } from './text.ts';
import { type Card, makesPods, type Trail, wordsOn } from './trail.ts';

/** On a wide sheet, nothing may cross the board's lower edge to the left of this. */
export const TITLE_END = 478;

export const colourOf = (part: string): Colour => (part === 'kubectl' ? INK : hueOf(part));

export function addBoard(sheet: Sheet, { apiserver: area, cards: slots }: Plane, cast: Cast, trail: Trail): void {
  const { mode, job, copies, options } = lookOf(sheet, cast, 'apiserver', TEXT.jobs.apiserver);
  const isDown = mode === 'down';
  const colour = isDown ? BAD : hueOf('apiserver');
  const at = point(area.x + 14, sheet.by(bottom(area) - 20, area.y + 20));
  const name = text(at, TEXT.names.apiserver, {
    width: 200,
    size: sheet.by(TITLE, 21),
    isBold: true,
    align: 'start',
    colour,
  });
  const next = sheet.by(shifted(at, (name[0]?.width ?? 0) + 12, 1), shifted(at, 0, 24));
  const areSmall = sheet.choice('cards') === 'small';
  // An empty board with a name in its corner looks like a blank box.
  const isBare = areSmall || (trail.cards.length === 0 && !hasReports(sheet, cast, trail));
  const middle = areSmall ? shifted(centre(area), sheet.by(-230, 0), sheet.by(6, -76)) : centre(area);
  const soft = isDown ? BAD : SOFT;
  const width = area.width - 16;
  const words = isBare
    ? [
        text(shifted(middle, 0, -24), TEXT.names.apiserver, { width, size: 36, isBold: true, colour }),
        text(shifted(middle, 0, 14), job, { width, size: sheet.by(TITLE, SMALL), colour: soft }),
      ]
    : [name, text(next, job, { width: sheet.by(TITLE_END - 10 - next.x, 224), align: 'start', colour: soft })];
  const drawing = [
    stacked(area, 'apiserver', copies),
    box(area, { radius: 16, fill: isDown ? BAD_SURFACE : SURFACE, stroke: colour, strokeWidth: 3 }),
    words,
    areSmall &&
      trail.cards.map((card, i) =>
        smallCard(
          sheet.by(
            shifted(middle, 260 + 84 * i, -4),
            shifted(middle, 68 * (i < 3 ? i - 1 : i - 3.5), i < 3 ? 90 : 170),
          ),
          card,
        ),
      ),
  ];
  sheet.backdrop('apiserver', faded(drawing, !isDown && cast.stepsBack('apiserver')), { ...options, area });
  if (areSmall) return;
  const isStuck = trail.waiting.length > 0 && lookOf(sheet, cast, 'scheduler', '').mode === 'down';
  const gap = isStuck && sheet.focus.guided?.isPresented && !sheet.isNarrow ? slots[trail.cards.length] : undefined;
  for (const [i, card] of trail.cards.entries())
    addCard(sheet, slots[i] as Rect, card, i, gap ? { ...trail, waiting: [] } : trail);
  if (gap) addMissingCard(sheet, gap, trail);
}

/** A pinned note in the colour of the part that wrote it, with lines for its words. */
function smallCard(at: Point, { by }: Card): Drawing {
  const colour = colourOf(by);
  return [
    box(around(at, 56, 60), { radius: 8, fill: mix(colour, 10), stroke: colour, strokeWidth: 2 }),
    [-10, 2, 14].map((down) => box(around(shifted(at, 0, down), 32, 4), { fill: mix(colour, 40) })),
    disc(shifted(at, 0, -30), 6, { fill: colour }),
  ];
}

/** The place of the card that a stopped scheduler does not write, with the first pods that wait for it. */
function addMissingCard(sheet: Sheet, area: Rect, { waiting }: Trail): void {
  const [size, y, shown] = [area.width > 200 ? 46 : 36, centre(area).y, waiting.slice(0, 2)];
  const width = area.width - 20 - shown.length * (size + 8);
  sheet.add(
    'missing-card',
    [
      box(area, { radius: 12, fill: BAD_SURFACE, stroke: BAD, isDashed: true }),
      text(point(area.x + 14, y), TEXT.cards.noNode, {
        width,
        lines: 2,
        size: TITLE,
        isBold: true,
        align: 'start',
        colour: BAD,
      }),
    ],
    { area, label: TEXT.waiting(waiting.length) },
  );
  for (const [i, pod] of shown.entries()) {
    const at = point(right(area) + size / 2 - (i + 1) * (size + 8), y);
    addPod(sheet, pod, at, size, { layer: 'control', area: around(at, size) });
  }
}

function timeText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function addCard(sheet: Sheet, area: Rect, card: Card, place: number, { cards, waiting }: Trail): void {
  const colour = colourOf(card.by);
  const isNewest = place === cards.length - 1;

  const [size, y] = [area.width > 200 ? 46 : 36, centre(area).y];
  const at = point(right(area) - size / 2 - 8, y);
  const isWhole = sheet.choice('cards') === 'own' || (!sheet.isNarrow && sheet.choice('names') === undefined);
  // Beside its time, a node's name has only one line.
  const gap = card.afterMs === undefined || area.width > 200 ? 22 : 18;
  const isPresented = sheet.focus.guided?.isPresented === true && area.height > 70;
  const isBrief = isPresented && card.what === 'silent' && card.nodes.length === 1;
  const [number, words] = [point(area.x + gap, y), isBrief ? TEXT.cards.nodeSilent : wordsOn(card, isWhole)];
  const [unplaced] = card === cards.findLast(makesPods) ? waiting : [];
  const time = card.afterMs === undefined || sheet.isNarrow ? undefined : TEXT.cards.after(timeText(card.afterMs));
  const width = area.width - 2 * gap - 4 - (unplaced ? size + 6 : 0);
  const fewLines = time ? 1 : 2;
  const isLarge = isPresented && wrap(words, { size: SMALL, isBold: true }, width, 3).length <= fewLines;
  const style = { size: isLarge ? TITLE : SMALL, isBold: true, align: 'start' } as const;
  const lines = isLarge ? fewLines : area.height > 70 && !time ? 3 : 2;
  // Three lines of a slide's type are higher than a card.
  const writing = withType(isPresented ? SMALL : typeSize(), () => [
    time !== undefined &&
      text(shifted(number, gap, isLarge ? 17 : 23), time, { ...style, width: area.width - 48, colour: BAD }),
    text(shifted(number, gap, !time ? 0 : isLarge ? -15 : -12), words, {
      ...style,
      width,
      lines,
      isName: card.by === 'kubectl' || card.nodes.length > 0,
    }),
  ]);

  sheet.add(
    `card/${card.what}`,
    [
      box(area, { radius: 12, fill: mix(colour, isNewest ? 16 : 7), stroke: colour, strokeWidth: isNewest ? 4 : 2 }),
      disc(number, 15, { fill: colour }),
      text(number, String(place + 1), { width: 20, isBold: true, colour: INVERSE }),
      writing,
    ],
    {
      area,
      label: `${place + 1}. ${card.by === 'kubectl' ? (card.program ?? TEXT.you) : TEXT.names[card.by]}: ${words}`,
    },
  );
  // It glides from here to its node.
  if (unplaced !== undefined) addPod(sheet, unplaced, at, size, { layer: 'control', area: around(at, size) });
}
