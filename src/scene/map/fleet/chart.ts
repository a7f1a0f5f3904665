/** How many of the user's pods were ready, starting and pending. Each has a scale of its own: 20 beside 20,000 would not be seen. */

import type { PodCount } from '../../../model/state/cluster-state.ts';
import { BAD, GOOD, mix, LINE as RULE, SOFT, TRACK } from '../../kit/colours.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { type Drawing, line } from '../../kit/sheet/marks.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { SMALL, text } from '../../kit/sheet/type.ts';
import { AMBER } from '../drawing/shapes.ts';
import { GAP, LINE } from '../measures.ts';
import { SHARED } from '../text.ts';
import { WORDS } from './text.ts';

/** A line each for the pods that are ready, starting and pending, and one for the time. */
export const LEAST_CHART = 4 * LINE + GAP;
export const MOST_CHART = 7 * LINE;

type Read = (count: PodCount) => number;

const allOf: Read = ({ ready, unready, starting, pending }) => ready + unready + starting + pending;

export function addChart(sheet: Sheet, area: Rect): void {
  const { podCounts: counts = [], marks } = sheet.state;
  const first = counts[0];
  const last = counts.at(-1);
  if (first === undefined || last === undefined) return;
  const spanMs = last.at - first.at;
  const left = Math.min(230, Math.round(0.52 * area.width));
  const plot = rect(area.x + left, area.y, area.width - left, area.height - 3 * LINE);
  const xOf = (at: number): number => Math.round(plot.x + (plot.width * (at - first.at)) / (spanMs || 1));
  /** A count stays as it is until the next one is known. */
  const steps = (room: Rect, read: Read, scale: Read = read): Point[] => {
    const most = Math.max(1, ...counts.map(scale));
    const yOf = (count: PodCount): number => Math.round(bottom(room) - (room.height * read(count)) / most);
    const changes = counts.flatMap((count, i) => {
      const before = counts[i - 1] ?? count;
      return yOf(before) === yOf(count) ? [] : [point(xOf(count.at), yOf(before)), point(xOf(count.at), yOf(count))];
    });
    return [point(room.x, yOf(first)), ...changes, point(right(room), yOf(last))];
  };
  const filled = (room: Rect, points: readonly Point[], fill: string): Drawing =>
    line([point(room.x, bottom(room)), ...points, point(right(room), bottom(room))], { radius: 0, fill });
  const style = { width: left - GAP, size: SMALL, align: 'start', colour: SOFT, isName: true } as const;
  const lane = (what: 'starting' | 'pending', top: number): Drawing => {
    const room = rect(plot.x, top + 5, plot.width, LINE - 7);
    return [
      text(point(area.x, centre(room).y), `${SHARED.count(last[what])} ${WORDS.chart[what]}`, style),
      line([point(room.x, bottom(room)), point(right(room), bottom(room))], { stroke: RULE, strokeWidth: 1.2 }),
      filled(
        room,
        steps(room, (count) => count[what]),
        AMBER,
      ),
    ];
  };
  const ready = steps(plot, (count) => count.ready, allOf);
  const end = bottom(plot) + 2 * LINE;
  const faults = marks.filter(({ kind, at }) => kind === 'fault' && at >= first.at && at <= last.at);
  const drawing = [
    text(
      point(area.x, bottom(plot) - LINE / 2),
      `${SHARED.count(last.ready)} ${WORDS.chart.ready(allOf(last))}`,
      style,
    ),
    filled(plot, steps(plot, allOf), TRACK),
    filled(plot, ready, mix(GOOD, 18)),
    line(ready, { radius: 0, stroke: GOOD, strokeWidth: 2 }),
    lane('starting', bottom(plot)),
    lane('pending', bottom(plot) + LINE),
    faults.map(({ at }) => line([point(xOf(at), plot.y), point(xOf(at), end)], { stroke: BAD, strokeWidth: 1.5 })),
    spanMs >= 1_000 && text(point(plot.x, end + LINE / 2), agoOf(spanMs), { ...style, width: plot.width }),
  ];
  const label = WORDS.chart.label(last.ready, allOf(last), last.starting, last.pending);
  sheet.add('fleet/chart', drawing, { area, label });
}

const agoOf = (ms: number): string =>
  ms < 120_000 ? WORDS.chart.secondsAgo(Math.round(ms / 1_000)) : WORDS.chart.minutesAgo(Math.round(ms / 60_000));
