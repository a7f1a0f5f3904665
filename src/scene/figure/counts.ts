/** The cards of a counter and of the clock, in a figure that has no map. */

import { BAD, INK } from '../kit/colours.ts';
import { centre, point, type Rect } from '../kit/geometry.ts';
import { HUGE } from '../kit/sheet/type.ts';
import { line, words } from './card.ts';
import type { Card, FigureContext } from './context.ts';
import { WORDS } from './text.ts';

/** A large number, with what it counts beside it. */
function numberCard({ sheet }: FigureContext, id: string, value: string, unit: string, isBad = false): Card {
  const draw = (area: Rect): void => {
    const { y } = centre(area);
    const width = 0.42 * area.width;
    const style = { colour: isBad ? BAD : INK, isBold: true, isName: true };
    const drawing = [
      words(point(area.x + width, y), value, { ...style, width, size: HUGE, align: 'end' }),
      line(unit, { lines: 2 })(point(area.x + width + 12, y), area.width - width - 12),
    ];
    sheet.add(id, drawing, { area, label: id === 'clock' ? `${WORDS.clock} ${value}` : `${value} ${unit}` });
  };
  return { id, heightAt: () => 52, draw };
}

export function counterCard(context: FigureContext): Card {
  const { value = 0, label = '', isBad } = context.counter ?? {};
  return numberCard(context, 'counter', `${value}`, label, isBad);
}

export function timeOf(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, '0')}`;
}

export const clockCard = (context: FigureContext): Card =>
  numberCard(context, 'clock', timeOf(context.elapsedMs), WORDS.minutes);
