/** What users have got over time, in lanes on one axis: their requests, how long they waited, and the ready pods. */

import english from '../../../languages/en/ideas/chart.json';
import { groupBy } from '../../../model/lists.ts';
import { failingOf, type LoadHistory, type LoadPoint, meanWaitOf, sumOfPoints } from '../../../model/pictures/load.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { BAD, BRAND, GOOD, INK, mix, OUTLINE, SOFT, WARN } from '../colours.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../geometry.ts';
import { secretsIn } from '../staging.ts';
import { chart, scaleOf } from './charts.ts';
import { boundsOf, type Drawing, line, path } from './marks.ts';
import type { Sheet } from './sheet.ts';
import { servedBeside } from './shopfront.ts';
import { text } from './type.ts';

export const CHART = catalogue('ideas/chart', english);

export type Lane = 'requests' | 'wait' | 'pods';
export const LANES: readonly Lane[] = ['requests', 'wait', 'pods'];
export type Peaks = Readonly<Record<Lane, number>>;

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Requests that have not ended in their second, because they wait or are tried again. */
export const PENDING = mix(WARN, 35);

export const hasPending = ({ sent, answered, unanswered }: LoadPoint): boolean =>
  sent > 1.1 * (answered + unanswered) + 2;

const BAR_WIDTH = 7;
const GAP = 8;
/** People notice a wait of this length. */
export const SLOW_MS = 1_000;

export const waitText = (ms: number): string =>
  ms < 950 ? CHART.milliseconds(Number(Math.ceil(ms).toPrecision(2))) : CHART.seconds(Number((ms / 1000).toFixed(1)));

/** The next round number, so that a scale seldom changes. */
function roundedUp(value: number): number {
  const unit = 10 ** Math.floor(Math.log10(value));
  return ([1, 1.5, 2, 3, 4, 5, 6, 8].find((step) => step * unit >= value) ?? 10) * unit;
}

/** The top of each lane. A wait that nobody would notice stays flat. */
export function peaksOf(points: readonly LoadPoint[]): Peaks {
  const most = (least: number, of: (one: LoadPoint) => number): number => Math.max(least, ...points.map(of));
  return {
    requests: roundedUp(most(1, ({ sent }) => sent)),
    wait: roundedUp(most(SLOW_MS / 2, meanWaitOf)),
    pods: most(1, ({ ready = 0 }) => ready),
  };
}

/** The lane of requests is twice as high as the others. */
export function laneAreas(area: Rect, lanes: readonly Lane[]): [Lane, Rect][] {
  const weights = lanes.map((lane) => (lane === 'requests' ? 2 : 1));
  const above = (count: number): number => weights.slice(0, count).reduce((sum: number, one) => sum + one, 0);
  const unit = (area.height - GAP * (lanes.length - 1)) / above(lanes.length);
  return lanes.map((lane, i) => [
    lane,
    rect(area.x, area.y + unit * above(i) + GAP * i, area.width, unit * (weights[i] ?? 1)),
  ]);
}

/** The lanes without any words. Bars begin at fixed times, so they keep their shape while the chart moves. */
export function loadLanes(
  area: Rect,
  lanes: readonly Lane[],
  points: readonly LoadPoint[],
  span: Span,
  peaks: Peaks,
): Drawing {
  const stepMs = 1000 * Math.ceil((BAR_WIDTH * (span.to - span.from)) / 1000 / area.width);
  const stepOf = ({ at }: LoadPoint): number => Math.floor(at / stepMs) * stepMs;
  const shown = points.filter((one) => stepOf(one) >= span.from && stepOf(one) < span.to);
  const groups = groupBy(shown, stepOf);
  const xOf = scaleOf(span.from, span.to, area.x, right(area));
  const bars = [...groups].map(([at, own]) => ({
    left: xOf(at),
    end: xOf(at + stepMs),
    sum: sumOfPoints(own),
    seconds: (own.at(-1)?.at ?? at) / 1000 - at / 1000 + 1,
  }));
  return laneAreas(area, lanes).map(([lane, own]) => {
    const yOf = scaleOf(0, peaks[lane], bottom(own), own.y + 2);
    const steps = (of: (sum: LoadPoint) => number | undefined): Point[] =>
      bars.flatMap(({ left, end, sum }) =>
        [left, end].flatMap((x) => [of(sum) ?? []].flat().map((value) => point(x, yOf(value)))),
      );
    if (lane === 'pods')
      return chart(
        own,
        steps(({ ready }) => ready),
        BRAND,
        2.5,
      );
    if (lane === 'wait')
      return chart(
        own,
        steps((sum) => (sum.waits > 0 ? meanWaitOf(sum) : undefined)),
        WARN,
        2.5,
      );
    const layer = (low: (sum: LoadPoint) => number, high: (sum: LoadPoint) => number, fill: string): Drawing => {
      const shapes = bars.flatMap(({ left, end, sum, seconds }) => {
        const from = yOf(low(sum) / seconds);
        const far = Math.max(left, end - 1.5);
        // One failure among thousands must not vanish.
        const to = Math.min(from - 2, yOf(high(sum) / seconds));
        return high(sum) > low(sum) ? `M${left} ${from} L${left} ${to} L${far} ${to} L${far} ${from} Z` : [];
      });
      return shapes.length > 0 && path(shapes.join(' '), { fill });
    };
    const ended = ({ answered, unanswered }: LoadPoint): number => answered + unanswered;
    return [
      layer(ended, (sum) => (hasPending(sum) ? sum.sent : 0), PENDING),
      layer(
        () => 0,
        ({ answered }) => answered,
        mix(GOOD, 50),
      ),
      layer(({ answered }) => answered, ended, BAD),
      chart(own, [], OUTLINE),
    ];
  });
}

/** The last five seconds together. */
export const latestOf = ({ state }: Sheet, history: LoadHistory | undefined): LoadPoint =>
  sumOfPoints(history?.points.filter(({ at }) => at > state.now - 6_000) ?? []);

const AXIS = 30;

/** The last `seconds` up to now, with each lane's name and present value, and with a mark for each of the reader's acts. */
export function addLoadChart(
  sheet: Sheet,
  area: Rect,
  history: LoadHistory | undefined,
  seconds: number,
  lanes = LANES,
): void {
  const { points = [], acts = [] } = history ?? {};
  const to = Math.floor(sheet.state.now / 1000) * 1000;
  const span = { from: to - seconds * 1000, to };
  const names = sheet.by(134, 126);
  const values = sheet.by(144, 138);
  const plot = rect(area.x + names, area.y, area.width - names - values, area.height - AXIS);
  const all = sumOfPoints(points);
  const latest = latestOf(sheet, history);
  const failing = failingShown(sheet, latest);
  const figures = {
    requests: latest.answered + latest.unanswered > 0 ? CHART.failing(failing) : '',
    wait: latest.waits > 0 ? waitText(meanWaitOf(latest)) : '',
    pods: latest.sent > 0 ? String(points.at(-1)?.ready ?? '') : '',
  };
  const colours = {
    requests: failing > 0 ? BAD : GOOD,
    wait: meanWaitOf(latest) > SLOW_MS ? BAD : SOFT,
    pods: BRAND,
  };
  const words = laneAreas(plot, lanes).map(([lane, own]) => [
    text(point(plot.x - 10, centre(own).y), CHART.lanes[lane], { width: names - 10, align: 'end', colour: SOFT }),
    text(point(right(plot) + 10, centre(own).y), figures[lane], {
      width: values - 10,
      align: 'start',
      isBold: true,
      colour: colours[lane],
    }),
  ]);
  // What has prepared a lesson's stop was not the reader's doing.
  const places = acts
    .filter((at) => at > Math.max(span.from, secretsIn(sheet.focus).before ?? 0))
    .map(scaleOf(span.from, to, plot.x, right(plot)));
  const y = bottom(plot);
  const marks = places.map((x) => [
    line([point(x, plot.y), point(x, y)], { stroke: INK, strokeWidth: 1.5 }),
    line([point(x, y), point(x + 6, y + 8), point(x - 6, y + 8)], { fill: INK, radius: 0 }),
  ]);
  const you = places.slice(-1).flatMap((x) => text(point(x, y + 20), CHART.you, { width: 150, isBold: true }));
  const start = text(point(plot.x, y + 20), CHART.ago(seconds), { width: 140, colour: SOFT, align: 'start' });
  const isCovered = you.length > 0 && boundsOf(you).x < right(boundsOf(start)) + 8;
  sheet.add('chart', [loadLanes(plot, lanes, points, span, peaksOf(points)), marks, words, you, !isCovered && start], {
    area,
    label: CHART.spoken(seconds, failingOf(all), waitText(meanWaitOf(all))),
  });
}

/** The share that fails now, in per cent, for the chart and the faces alike. Below a lesson's shop it is the shop's. */
export const failingShown = (sheet: Sheet, latest: LoadPoint): number =>
  100 - (servedBeside(sheet) ?? 100 - failingOf(latest));
