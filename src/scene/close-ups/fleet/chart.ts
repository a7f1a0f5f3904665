/** How many of the user's pods were ready, starting and pending. Each has a scale of its own: 20 beside 20,000 would not be seen. */
import type { PodCount } from '../../../model/protocol/cluster-state.ts';
import type { Context } from '../../kit/cards/context.ts';
import { BAD, GOOD, hueOf, INK, LINE, mix, TRACK } from '../../kit/colours.ts';
import { CARD, ground } from '../../kit/drawing/boxes.ts';
import { optional, row, SMALL, text, title } from '../../kit/drawing/row.ts';
import { bottom, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box, Mark } from '../../kit/scene.ts';
import { TEXT } from '../../kit/text.ts';
import { WHOLE_CARDS } from './layout.ts';
import { WORDS } from './text.ts';

const allOf = ({ ready, unready, starting, pending }: PodCount): number => ready + unready + starting + pending;

export function chartBox({ state }: Context, area: Rect): Box[] {
  const counts = state.podCounts ?? [];
  const first = counts[0];
  const last = counts.at(-1);
  if (first === undefined || last === undefined) return [];
  const spanMs = last.at - first.at;
  const left = Math.round(Math.min(124, area.width * 0.45));
  const low = area.height >= 130 ? 20 : area.height >= WHOLE_CARDS ? 15 : 0;
  const plot = rect(left, 10, area.width - left - 12, area.height - 34 - 2 * low);
  const xOf = (at: number): number => plot.x + (spanMs === 0 ? 0 : (plot.width * (at - first.at)) / spanMs);
  /** From the height of the first count to the right end. */
  const line = (room: Rect, read: (count: PodCount) => number, most: number): string => {
    const yOf = (count: PodCount): string => (bottom(room) - (room.height * read(count)) / (most || 1)).toFixed(1);
    // A count stays as it is until the next one is known.
    const changes = counts.filter((count, i) => i > 0 && read(count) !== read(counts[i - 1] as PodCount));
    return `${yOf(first)}${changes.map((count) => `H${xOf(count.at).toFixed(1)}V${yOf(count)}`).join('')}H${right(room)}`;
  };
  const curve: typeof line = (room, read, most) =>
    `M${room.x} ${bottom(room)}V${line(room, read, most)}V${bottom(room)}z`;
  const mostOf = (read: (count: PodCount) => number): number => Math.max(...counts.map(read));
  const lane = (what: 'starting' | 'pending', top: number, component: string): Mark[] => {
    const room = rect(plot.x, top + 3, plot.width, low - 4);
    const read = (count: PodCount): number => count[what];
    return [
      ...row(
        12,
        left - 4,
        top + low / 2 + 2,
        [title(TEXT.count(last[what]), SMALL), text(WORDS.chart[what], { size: SMALL })],
        [],
        4,
      ),
      { type: 'path', d: `M${room.x} ${bottom(room) + 0.5}H${right(room)}`, stroke: LINE },
      { type: 'path', d: curve(room, read, mostOf(read)), fill: mix(hueOf(component), 70) },
    ];
  };
  const faults = state.marks.filter(({ kind, at }) => kind === 'fault' && at >= first.at);
  const end = bottom(plot) + 2 * low;
  const marks: Mark[] = [
    ground(area, 12, CARD),
    ...row(12, left - 4, 20, [title(TEXT.count(last.ready), 20, INK)]),
    ...row(12, left - 4, 40, [text(WORDS.chart.ready(allOf(last)), { size: SMALL })]),
    { type: 'path', d: curve(plot, allOf, mostOf(allOf)), fill: TRACK },
    { type: 'path', d: curve(plot, ({ ready }) => ready, mostOf(allOf)), fill: mix(GOOD, 28) },
    {
      type: 'path',
      d: `M${plot.x} ${line(plot, ({ ready }) => ready, mostOf(allOf))}`,
      stroke: GOOD,
      strokeWidth: 1.5,
    },
    ...(low > 0
      ? [...lane('starting', bottom(plot), 'kubelet'), ...lane('pending', bottom(plot) + low, 'scheduler')]
      : []),
    ...faults.map(({ at }): Mark => ({ type: 'path', d: `M${xOf(at).toFixed(1)} ${plot.y}V${end}`, stroke: BAD })),
    ...row(
      left,
      right(plot),
      area.height - 13,
      [spanMs >= 1_000 && optional(1, text(agoOf(spanMs), { size: SMALL }))],
      [text(WORDS.chart.now, { size: SMALL })],
    ),
  ];
  const label = WORDS.chart.label(last.ready, allOf(last), last.starting, last.pending);
  return [{ id: 'fleet/chart', layer: 'card', ...area, marks, label }];
}

const agoOf = (ms: number): string =>
  ms < 120_000 ? WORDS.chart.secondsAgo(Math.round(ms / 1_000)) : WORDS.chart.minutesAgo(Math.round(ms / 60_000));
