/** The runs of an outage side by side, on the same scales, with the links of its chain where they came. */

import { failingOf, meanWaitOf, sumOfPoints } from '../../model/pictures/load.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { BAD, BRAND, GOOD, INK, INVERSE, SOFT } from '../../scene/kit/colours.ts';
import { bottom, centre, clamp, point, type Rect, rect, right } from '../../scene/kit/geometry.ts';
import type { Answers } from '../../scene/kit/questions.ts';
import type { Scene } from '../../scene/kit/scene.ts';
import { scaleOf } from '../../scene/kit/sheet/charts.ts';
import { GLYPHS } from '../../scene/kit/sheet/glyphs.ts';
import {
  CHART,
  hasPending,
  type Lane,
  laneAreas,
  loadLanes,
  PENDING,
  peaksOf,
  type Span,
  waitText,
} from '../../scene/kit/sheet/load-chart.ts';
import { box, type Drawing, disc, line } from '../../scene/kit/sheet/marks.ts';
import { badge } from '../../scene/kit/sheet/shapes.ts';
import { Sheet } from '../../scene/kit/sheet/sheet.ts';
import { text } from '../../scene/kit/sheet/type.ts';
import type { Outage } from '../format/lesson.ts';
import { LEAD_SECONDS, type OutageRun } from '../format/outage.ts';

export interface Compared {
  readonly outage: Outage;
  /** One or two. A run whose trigger has not been pulled yet is undefined, and shows the last seconds. */
  readonly runs: readonly (OutageRun | undefined)[];
  /** The place of the run that the cluster is in, while all are over. */
  readonly shown: number | undefined;
  readonly isSlim: boolean;
}

export interface RunsChart {
  readonly scene: Scene;
  /** The run and the time at a place across the scene. */
  momentAt(x: number): { readonly place: number; readonly at: number };
}

const HEAD = 34;
const AXIS = 34;
const BETWEEN = 26;
const LINK = 13;

export function outageRuns(state: ClusterState, answers: Answers | undefined, compared: Compared): RunsChart {
  const { outage, runs, shown, isSlim } = compared;
  const sheet = new Sheet(state, { answers }, false);
  const [width, height, names] = isSlim ? [500, 122, 4] : [960, 236, 142];
  const each = (width - names - 4 - BETWEEN * (runs.length - 1)) / runs.length;
  const charts = runs.map((run, i) => {
    const since = run?.since ?? state.now;
    return {
      run,
      points: run?.points.length
        ? run.points
        : (sheet.ask('loadHistory', { users: outage.users, seconds: LEAD_SECONDS })?.points ?? []),
      span: { from: since - LEAD_SECONDS * 1000, to: since + outage.seconds * 1000 },
      area: rect(names + i * (each + BETWEEN), HEAD, each, height - HEAD - AXIS),
    };
  });
  const all = charts.flatMap(({ points }) => points);
  const peaks = peaksOf(all);
  const isOnlySlow = runs[0]?.result !== undefined && runs[0].points.every(({ unanswered }) => unanswered === 0);
  const hasPods = all.some(({ ready }) => ready !== undefined);
  const allLanes: Lane[] = hasPods ? ['requests', 'wait', 'pods'] : ['requests', 'wait'];
  const mainLane = isOnlySlow ? 'wait' : 'requests';
  const lanes: Lane[] = isSlim ? [mainLane] : allLanes;
  const tops = { requests: CHART.perSecond(peaks.requests), wait: waitText(peaks.wait), pods: String(peaks.pods) };
  if (!isSlim)
    sheet.add(
      'lanes',
      laneAreas(rect(0, HEAD, names - 12, height - HEAD - AXIS), lanes).map(([lane, own]) => {
        const style = { width: own.width, align: 'end', colour: SOFT } as const;
        return [
          text(point(right(own), centre(own).y - 10), CHART.lanes[lane], { ...style, colour: INK }),
          text(point(right(own), centre(own).y + 11), `0–${tops[lane]}`, style),
        ];
      }),
    );
  if (!isSlim && all.some(hasPending))
    sheet.add('pending', [
      box(rect(4, height - 22, 14, 14), { radius: 2, fill: PENDING }),
      text(point(24, height - 15), CHART.pending, { width: names - 30, align: 'start', colour: SOFT }),
    ]);
  for (const [i, { run, points, span, area }] of charts.entries()) {
    const after = sumOfPoints(points.filter(({ at }) => run !== undefined && at >= run.since));
    const percent = failingOf(after);
    const wait = waitText(meanWaitOf(after));
    const result = isOnlySlow && percent === 0 ? CHART.meanWait(wait) : CHART.failed(percent);
    const colour = run?.result !== 'prevented' && (percent > 0 || run?.links.at(-1)) ? BAD : GOOD;
    const style = { width: area.width / 2, isBold: true, isName: true };
    const x = scaleOf(span.from, span.to, area.x, right(area))(state.now);
    sheet.add(
      `run/${i}`,
      [
        text(point(area.x, HEAD / 2 - 2), CHART.run(i), { ...style, align: 'start' }),
        after.sent > 0 && text(point(right(area), HEAD / 2 - 2), result, { ...style, align: 'end', colour }),
        shown !== undefined &&
          !isSlim &&
          runs.length === 1 &&
          text(point(centre(area).x, HEAD / 2 - 2), CHART.scrub, { width: area.width / 2, colour: BRAND }),
        loadLanes(area, lanes, points, span, peaks),
        run && axisOf(run, span, area),
        shown === i && line([point(x, area.y - 2), point(x, bottom(area) + 2)], { stroke: BRAND, strokeWidth: 3 }),
      ],
      { label: CHART.spokenRun(CHART.run(i), percent, wait) },
    );
  }
  return {
    scene: { width, height, boxes: sheet.boxes, wires: [], queries: sheet.questions.queries },
    momentAt(x) {
      const place = clamp(Math.floor((x - names + BETWEEN / 2) / (each + BETWEEN)), 0, charts.length - 1);
      const { span, area } = charts[place] as (typeof charts)[number];
      return { place, at: Math.round(scaleOf(area.x, right(area), span.from, span.to)(x)) };
    },
  };
}

/** The trigger and the links below the lanes. Those that come close together are moved apart. */
function axisOf({ since, links }: OutageRun, { from, to }: Span, area: Rect): Drawing {
  const xOf = scaleOf(from, to, area.x, right(area));
  const seen = links.flatMap((at, i) => (at === null ? [] : { at, name: String(i + 1) })).sort((a, b) => a.at - b.at);
  const y = bottom(area) + AXIS - LINK - 1;
  const room = 2 * LINK + 2;
  let before = xOf(since);
  const marks = seen.map(({ at, name }, i) => {
    before = Math.min(Math.max(xOf(at), before + room), right(area) - LINK - (seen.length - 1 - i) * room);
    return [
      line([point(xOf(at), bottom(area)), point(before, y - LINK)], { stroke: BAD, strokeWidth: 1.5 }),
      disc(point(before, y), LINK, { fill: BAD }),
      text(point(before, y), name, { width: room, isBold: true, colour: INVERSE }),
    ];
  });
  const length = text(point(right(area), y), CHART.seconds((to - since) / 1000), {
    width: 70,
    align: 'end',
    colour: SOFT,
  });
  return [
    line([point(xOf(since), area.y), point(xOf(since), y)], { stroke: INK, strokeWidth: 1.5 }),
    badge(point(xOf(since), y), GLYPHS.zap, INK, LINK + 1),
    marks,
    before < right(area) - 76 && length,
  ];
}
