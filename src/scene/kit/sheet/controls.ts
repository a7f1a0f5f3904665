/** What the reader presses, drags or types into. Where the cluster is only shown, these show their value or nothing. */

import type { Act } from '../../../model/protocol/act.ts';
import { BRAND, INK, INVERSE, ON_APP, ON_BRAND, OUTLINE, SOFT, SURFACE } from '../colours.ts';
import { textWidth } from '../drawing/measure.ts';
import { centre, clamp, inset, type Point, point, type Rect, rect } from '../geometry.ts';
import type { Action, DragStop } from '../scene.ts';
import { includes, isScripted, secretsIn } from '../staging.ts';
import { attemptOf } from './acts.ts';
import { NOTE, TRAY } from './colours.ts';
import { GLYPHS } from './glyphs.ts';
import { around, boundsOf, box, type Drawing, disc, faded, glyph, line, shifted } from './marks.ts';
import type { Sheet } from './sheet.ts';
import { momentsSinceAct } from './slow-motion.ts';
import { TEXT } from './text.ts';
import { SMALL, type TextOptions, text } from './type.ts';

export const CONTROL_HEIGHT = 46;
const LABEL = { size: SMALL, isBold: true };

/** What only changes the picture always works, unless it could show the answer to an open question. */
const works = (sheet: Sheet, id: string, action: Action): boolean =>
  sheet.offers(id) || (action.do === 'choose' && !secretsIn(sheet.focus).answer);

export interface ButtonOptions {
  readonly isPrimary?: boolean;
  /** It keeps its place while it cannot be pressed. */
  readonly isDisabled?: boolean;
  /** Before the caption. With an empty caption the button is square, and needs a `label`. */
  readonly glyph?: string;
  readonly label?: string;
  /** The most that it may take. */
  readonly width?: number;
  readonly align?: TextOptions['align'];
}

/** A button that is as wide as its caption. Returns its area, also where it is left out. */
export function button(
  sheet: Sheet,
  id: string,
  at: Point,
  caption: string,
  action: Action,
  options: ButtonOptions = {},
): Rect {
  const { isPrimary, glyph: sign, label = caption, width: most = 440, align = 'middle' } = options;
  const indent = sign === undefined ? 0 : 28;
  const width = caption === '' ? CONTROL_HEIGHT + 8 : Math.min(most, textWidth(caption, LABEL) + indent + 30);
  const area = around(
    shifted(at, align === 'start' ? width / 2 : align === 'end' ? -width / 2 : 0),
    width,
    CONTROL_HEIGHT,
  );
  if (!works(sheet, id, action)) return area;
  const colour = isPrimary ? ON_BRAND : INK;
  const drawing = [
    box(area, isPrimary ? { radius: 12, fill: BRAND } : { radius: 12, fill: SURFACE, stroke: INK, strokeWidth: 2 }),
    sign !== undefined && glyph(caption === '' ? centre(area) : point(area.x + 24, at.y), sign, 22, colour, 2.5),
    text(shifted(centre(area), indent / 2), caption, { ...LABEL, width: width - indent - 14, colour }),
  ];
  if (options.isDisabled) sheet.add(id, faded(drawing), { layer: 'control' });
  else sheet.add(id, drawing, { layer: 'control', label, action, tooltip: caption === '' ? label : undefined });
  return area;
}

/** A switch that begins at a point, with its caption to the right. Where it cannot be pressed, it is a sign. */
export function toggle(
  sheet: Sheet,
  id: string,
  at: Point,
  isOn: boolean,
  caption: string,
  action: Action,
  width: number,
): void {
  sheet.add(
    id,
    [
      works(sheet, id, action)
        ? [
            box(rect(at.x, at.y - 17, 58, 34), { radius: 17, fill: isOn ? BRAND : OUTLINE, isSmooth: true }),
            disc(shifted(at, isOn ? 41 : 17), 13, { fill: SURFACE, isSmooth: true }),
          ]
        : glyph(shifted(at, 46), isOn ? GLYPHS.check : GLYPHS.ban, 26, isOn ? INK : SOFT, 2.5),
      text(shifted(at, 70), caption, { ...LABEL, width: width - 70, lines: 2, align: 'start' }),
    ],
    { layer: 'control', label: TEXT.switched(caption, isOn), action },
  );
}

export interface Segment {
  readonly id: string;
  readonly caption: string;
  readonly isChosen: boolean;
  readonly action: Action;
}

/** One choice among a few, in a strip. A lesson shows only the chosen one and those that it allows. */
export function segments(sheet: Sheet, id: string, area: Rect, all: readonly Segment[]): void {
  const inner = inset(area, 4);
  const needs = all.map(({ caption }) => textWidth(caption, LABEL) + 12);
  const needed = needs.reduce((sum, one) => sum + one, 0);
  const isShut = (one: Segment): boolean => isScripted(sheet.focus) && !works(sheet, `${id}/${one.id}`, one.action);
  const isSign = all.every(isShut);
  const isShown = all.map((one) => one.isChosen || !isShut(one));
  const edge = (i: number): number => (inner.width * needs.slice(0, i).reduce((sum, one) => sum + one, 0)) / needed;
  const from = edge(isShown.indexOf(true));
  const to = edge(isShown.lastIndexOf(true) + 1);
  const tray = rect(area.x + from, area.y, area.width - inner.width + to - from, area.height);
  sheet.add(id, !isSign && box(tray, { fill: TRAY }), { area });
  for (const [i, { id: own, caption, isChosen, action }] of all.entries()) {
    const cell = rect(inner.x + edge(i), inner.y, edge(i + 1) - edge(i), inner.height);
    if (!isShown[i]) continue;
    const colour = isSign ? INK : isChosen ? INVERSE : SOFT;
    sheet.add(
      `${id}/${own}`,
      [
        isChosen && box(cell, { radius: 11, fill: isSign ? TRAY : INK }),
        text(centre(cell), caption, { ...LABEL, width: cell.width - 4, colour }),
      ],
      { layer: 'control', area: cell, label: TEXT.chosen(caption, isChosen), action },
    );
  }
}

/** The action of a control that only changes what is shown. Read it with `sheet.choice(name)`. */
export const choosing = (name: string, value: string): Action => ({ do: 'choose', name, value });

export interface Drag {
  /** Its spoken name. */
  readonly label: string;
  /** Of the stop at which it is drawn: `sheet.choice(name)` while it is dragged, and otherwise what the cluster has. */
  readonly value: string;
  /** The places of its middle. */
  readonly stops: readonly DragStop[];
  /** What letting go at that value does; nothing if the cluster has that value already. */
  readonly acts: Act | readonly Act[];
  /** What else letting go chooses. */
  readonly choices?: Readonly<Record<string, string>>;
}

/** Something that can be dragged to one of several stops, or moved there with the arrow keys. Its note has the same name. */
export function draggable(
  sheet: Sheet,
  name: string,
  drawing: Drawing,
  { label, value, stops, acts, choices }: Drag,
): void {
  const attempt = attemptOf(acts, name);
  const action = { do: 'drag', name, value, stops, ...attempt, choices: { ...attempt.choices, ...choices } } as const;
  sheet.add(name, drawing, { layer: 'control', label, action, glides: sheet.choice(name) === undefined });
}

/** A round handle at the end of an amount. */
export function knob(sheet: Sheet, name: string, at: Point, direction: 'across' | 'down', drag: Drag): void {
  if (!sheet.offers(name)) return;
  const sign = direction === 'across' ? GLYPHS.chevronsLeftRight : GLYPHS.chevronsUpDown;
  draggable(sheet, name, [disc(at, 21, { fill: INK, stroke: SURFACE }), glyph(at, sign, 26, INVERSE, 2.6)], drag);
}

export interface Field {
  readonly label: string;
  /** `sheet.choice(name)` once the reader has typed, and otherwise what the cluster has. */
  readonly value: string;
  /** What Enter does with that value. */
  readonly acts: Act | readonly Act[];
  readonly size?: number;
  /** It continues a command to its left. */
  readonly isArgument?: boolean;
}

/** A line of text that the reader can change. Where they cannot, it is a sign. Its note has the same name. */
export function field(
  sheet: Sheet,
  name: string,
  area: Rect,
  { label, value, acts, size = 21, isArgument }: Field,
): void {
  const isTypedInto = sheet.offers(name) && sheet.focus.isLive;
  sheet.add(
    name,
    [
      box(area, sheet.offers(name) ? { radius: 10, fill: SURFACE, stroke: BRAND } : { radius: 10, fill: TRAY }),
      !isTypedInto &&
        text(isArgument ? shifted(area, 8, area.height / 2) : centre(area), value, {
          align: isArgument ? 'start' : 'middle',
          width: area.width - 16,
          size,
          isMono: true,
          isName: true,
        }),
    ],
    { layer: 'control', label, action: { do: 'type', name, value, size, ...attemptOf(acts, name) } },
  );
}

export interface NoteOptions extends Pick<TextOptions, 'width' | 'lines'> {
  /** The side of the target on which it stands. */
  readonly side: 'above' | 'below' | 'left' | 'right';
}

export const wasTried = (sheet: Sheet, name: string): boolean => sheet.choice(`tried/${name}`) !== undefined;

/** The result of an act has the reader's attention for so many moments. */
const RESULT_MOMENTS = 2;

/** What to try, pointing at its target. It waits for the last act's result, and goes away once an action that `tries` this name has been taken. */
export function note(
  sheet: Sheet,
  name: string,
  target: Point,
  words: string,
  { side, width, lines }: NoteOptions,
): void {
  if (!includes(sheet.focus, 'hints') || sheet.isSlowed || momentsSinceAct(sheet) < RESULT_MOMENTS) return;
  if (!sheet.canAct || wasTried(sheet, name) || sheet.choice(name) !== undefined) return;
  const style = { ...LABEL, width: width - 22, lines, colour: ON_APP };
  const size = inset(boundsOf(text(target, words, style)), -11, -6);
  const across = side === 'left' ? -1 : side === 'right' ? 1 : 0;
  const down = side === 'above' ? -1 : side === 'below' ? 1 : 0;
  const middle = point(
    clamp(target.x + across * (size.width / 2 + 11), size.width / 2 + 2, sheet.width - size.width / 2 - 2),
    target.y + down * (size.height / 2 + 11),
  );
  const base = (by: number): Point => shifted(target, across * 13 + down * by, down * 13 + across * by);
  const paint = { fill: NOTE, stroke: '#d9ae25', strokeWidth: 2 };
  sheet.add(
    `note/${name}`,
    [
      box(around(middle, size.width, size.height), { radius: 10, ...paint }),
      line([base(-9), target, base(9)], { ...paint, radius: 0 }),
      text(middle, words, style),
    ],
    { layer: 'control' },
  );
}
