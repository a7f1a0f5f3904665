/** The part `steps`: how it happened, from top to bottom, because a figure is too narrow for moments side by side. */
import { durationText } from '../../words/duration.ts';
import { actorIcon } from '../kit/actor-icon.ts';
import { BAD, FAINT, GOOD, INK, mix, SOFT, SURFACE, WARN } from '../kit/colours.ts';
import { type Point, point, type Rect, rect } from '../kit/geometry.ts';
import { NODE_BAR, ON_NODE_BAR } from '../kit/sheet/colours.ts';
import { around, box, type Drawing, icon, shifted } from '../kit/sheet/marks.ts';
import type { TextOptions } from '../kit/sheet/type.ts';
import { deedOf } from '../kit/steps/deeds.ts';
import { momentsOf, type Step, startOf, type Wait } from '../kit/steps/moments.ts';
import { TEXT } from '../kit/steps/text.ts';
import { edgesOf, type Fared, faredBetween, placeOf } from '../kit/steps/users-bar.ts';
import { settingText, waitText } from '../kit/wait-text.ts';
import { INSET, LINE, words } from './card.ts';
import type { Card, FigureContext } from './context.ts';

/** A site's own bold font may be so much wider than the one that is measured. */
const BOLD_SLACK = 1.16;
const TILE = 26;
const INDENT = TILE + 10;
/** Above and below the text of a step, and twice that in a wait. */
const AIR = 4;
/** The users' bar, and the room that it takes on the left. */
const BAR = 10;
const BESIDE_BAR = BAR + 12;

interface Drawn {
  readonly drawing: Drawing;
  readonly height: number;
}

interface Row {
  readonly id: string;
  /** Virtual time at its upper edge. */
  readonly at: number;
  readonly label: string;
  drawAt(corner: Point, width: number): Drawn;
}

/** Where there is no room for all steps, it has the newest. */
export function stepsCard({ sheet, steps }: FigureContext): Card {
  const { beats = [], count = 0, requests = [] } = steps ?? {};
  const happened = beats.slice(0, count);
  const moments = momentsOf(beats, count);
  const edges = edgesOf(moments, happened, requests.at(-1)?.to ?? 0);
  const fared = faredBetween(requests, edges[0] ?? 0, edges.at(-1) ?? 0, happened);
  const rows = moments.flatMap(({ at, wait, steps: own }, i) => [
    ...(wait ? [waitRow(wait, at, i)] : []),
    ...own.map(stepRow),
  ]);
  // A crash loop has many stretches, but only a few different things to say of them.
  const legend = [...new Map(fared.map((one) => [one.label, one])).values()].map(legendRow);
  const indent = fared.length > 0 ? BESIDE_BAR : 0;
  const heightOf = (some: readonly Row[], width: number): number =>
    some.reduce((sum, row) => sum + row.drawAt(point(0, 0), width - indent).height, 0);
  const draw = (area: Rect): void => {
    if (rows.length === 0) {
      const title = words(shifted(area, 0, LINE / 2), TEXT.sides.main, {
        width: area.width,
        colour: FAINT,
        align: 'start',
      });
      sheet.add('steps', title, { area, label: TEXT.sides.main });
      return;
    }
    const first = rows.findIndex((_, i) => heightOf([...rows.slice(i), ...legend], area.width) <= area.height + 1);
    const shown = rows.slice(first);
    const tops: number[] = [];
    let { y } = area;
    for (const row of [...shown, ...legend]) {
      const { drawing, height } = row.drawAt(point(area.x + indent, y), area.width - indent);
      sheet.add(`steps/${row.id}`, drawing, {
        area: rect(area.x + indent, y, area.width - indent, height),
        label: row.label,
      });
      tops.push(y);
      y += height;
    }
    if (fared.length === 0) return;
    const times = [...shown.map(({ at }) => at), edges.at(-1) as number];
    const stretches = fared.flatMap(({ from, to, isBad }) => {
      const top = placeOf(from, times, tops);
      const height = placeOf(to, times, tops) - top;
      return height > 0 ? box(rect(area.x, top, BAR, height), { fill: colourOf(isBad), radius: 2 }) : [];
    });
    sheet.add('steps/users', stretches, { area: rect(area.x, area.y, BAR, y - area.y), label: TEXT.users.label });
  };
  return { id: 'steps', heightAt: (width) => heightOf([...rows, ...legend], width), draw };
}

const colourOf = (isBad: boolean): string => mix(isBad ? BAD : GOOD, 60, SURFACE);

/** A bold beginning, and the rest beside it or else below it. */
function phrase(at: Point, width: number, bold: string | undefined, rest: string, style: Partial<TextOptions>): Drawn {
  const options = { width, align: 'start', colour: INK, ...style } as const;
  const lead = bold === undefined ? [] : words(at, bold, { ...options, isBold: true });
  const used = lead[0] ? lead[0].width * BOLD_SLACK + 6 : 0;
  const beside = words(shifted(at, used), rest, { ...options, width: width - used });
  if (rest === '' || (beside.length > 0 && beside[0]?.whole === undefined))
    return { drawing: [lead, beside], height: LINE };
  const below = words(shifted(at, 0, lead.length * LINE), rest, { ...options, lines: 3, grows: 'down' });
  return { drawing: [lead, below], height: (lead.length + below.length) * LINE };
}

function stepRow({ place, beat }: Step): Row {
  const { who, what } = deedOf(beat);
  const drawAt = ({ x, y }: Point, width: number): Drawn => {
    const tile = point(x + TILE / 2, y + AIR + LINE / 2);
    const { drawing, height } = phrase(point(x + INDENT, tile.y), width - INDENT, who, what, {});
    const sign = [box(around(tile, TILE), { fill: NODE_BAR, radius: 7 }), icon(tile, actorIcon(beat), 17, ON_NODE_BAR)];
    return { drawing: [sign, drawing], height: height + 2 * AIR };
  };
  return { id: String(place + 1), at: startOf(beat), label: `${who ?? ''} ${what}`.trim(), drawAt };
}

function waitRow({ ms, reason }: Wait, endsAt: number, place: number): Row {
  const why = reason ? waitText(reason) : '';
  const settings = reason?.settings.map(settingText) ?? [];
  const drawAt = ({ x, y }: Point, width: number): Drawn => {
    const start = point(x + INSET, y + 3 * AIR + LINE / 2);
    const room = width - 2 * INSET;
    const parts = [phrase(start, room, durationText(ms), why, { colour: WARN })];
    const heightSoFar = (): number => parts.reduce((sum, { height }) => sum + height, 0);
    for (const setting of settings) parts.push(phrase(shifted(start, 0, heightSoFar()), room, undefined, setting, {}));
    const ground = box(rect(x, y + AIR, width, heightSoFar() + 4 * AIR), { fill: mix(WARN, 8, SURFACE), radius: 10 });
    return { drawing: [ground, parts.map(({ drawing }) => drawing)], height: heightSoFar() + 6 * AIR };
  };
  return {
    id: `wait/${place}`,
    at: endsAt - ms,
    label: [TEXT.wait, durationText(ms), why, ...settings].join(' '),
    drawAt,
  };
}

function legendRow({ from, label, isBad }: Fared, place: number): Row {
  const drawAt = ({ x, y }: Point, width: number): Drawn => {
    const at = point(x + TILE / 2, y + AIR + LINE / 2);
    const { drawing, height } = phrase(point(x + INDENT, at.y), width - INDENT, undefined, label, { colour: SOFT });
    return { drawing: [icon(at, 'users', 20, isBad ? BAD : GOOD), drawing], height: height + AIR };
  };
  return { id: `users/${place + 1}`, at: from, label, drawAt };
}
