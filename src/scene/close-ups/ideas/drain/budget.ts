import type { Deployment } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { templateOf } from '../../../kit/apps.ts';
import { BAD, GOOD, INK, SOFT, WARN } from '../../../kit/colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { doing, patch } from '../../../kit/sheet/acts.ts';
import { chart, scaleOf } from '../../../kit/sheet/charts.ts';
import { button, knob, note } from '../../../kit/sheet/controls.ts';
import { apply } from '../../../kit/sheet/examples.ts';
import { line } from '../../../kit/sheet/marks.ts';
import { reworded } from '../../../kit/sheet/own-words.ts';
import { cross } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, captioned, TITLE, text, widestOf } from '../../../kit/sheet/type.ts';
import { isFar } from '../../../kit/staging.ts';
import { budgetFor } from './examples.ts';
import { isEmptied } from './nodes.ts';
import { type Drain, isStuck, type ReadyCount, readyCounts } from './progress.ts';
import { TEXT } from './text.ts';

/** The chart begins a little before the drain, and stands still once nothing changes any more. */
const BEFORE_MS = 12_000;
const LEAST_MS = 80_000;
const MOST_STOPS = 10;

export function addReadiness(sheet: Sheet, drain: Drain): void {
  const { app, cordonedAt, ready, budget } = drain;
  const { now } = sheet.state;
  const area = sheet.by(rect(50, 90, 548, 90), rect(50, 48, 398, 94));
  const from = cordonedAt === undefined ? now - BEFORE_MS : cordonedAt - BEFORE_MS;
  const counts = readyCounts(sheet, drain, from);
  const earlier = JSON.parse(sheet.choice('earlier') ?? '[]') as ReadyCount[];
  const to = Math.max(
    from + LEAST_MS,
    from + (earlier.at(-1)?.at ?? 0) + BEFORE_MS,
    Math.min(now, (counts.at(-1)?.at ?? 0) + BEFORE_MS),
  );
  const wanted = (app.object as Deployment).spec?.replicas ?? 0;
  const most = Math.max(1, wanted, budget?.status?.desiredHealthy ?? 0, ...counts.map((one) => one.ready));
  const xOf = scaleOf(from, to, area.x, right(area));
  const yOf = scaleOf(0, most, bottom(area), area.y);
  const endOf = (i: number): number => counts[i + 1]?.at ?? (cordonedAt === undefined ? to : now);
  const points = counts.flatMap((one, i) => [point(xOf(one.at), yOf(one.ready)), point(xOf(endOf(i)), yOf(one.ready))]);
  const width = right(area) - (earlier.length > 0 && !sheet.isNarrow ? 320 : 138);
  const named = TEXT.ready(ready, app.object.metadata.name);
  const heading = widestOf([reworded(named)]) <= width ? named : TEXT.readyShort(ready);
  const style = {
    size: sheet.by(BODY, TITLE),
    isBold: true,
    isName: true,
    align: 'start',
    colour: ready === 0 ? BAD : INK,
  } as const;
  sheet.add('ready', text(point(8, sheet.by(60, 18)), heading, { ...style, width }));
  sheet.add(
    'time',
    text(point(right(area) - sheet.by(0, 18), sheet.by(60, 20)), TEXT.time, { width: 106, align: 'end', colour: SOFT }),
  );
  const before = earlier.flatMap((one, i) =>
    [one.at, earlier[i + 1]?.at ?? to - from].map((at) => point(xOf(from + at), yOf(one.ready))),
  );
  if (before.length > 0 && !sheet.isNarrow)
    sheet.add('earlier', text(point(right(area) - 116, 60), TEXT.earlier, { width: 190, align: 'end', colour: SOFT }));
  sheet.backdrop(
    'chart',
    [before.length > 0 && line(before, { stroke: SOFT, isDotted: true, radius: 0 }), chart(area, points, GOOD)],
    {
      area,
      label: TEXT.lowest(Math.min(...counts.map((one) => one.ready))),
    },
  );
  const axis = { width: 38, align: 'end', colour: SOFT, isName: true } as const;
  sheet.add(
    'scale',
    [0, most].map((count) => text(point(area.x - 11, yOf(count)), String(count), axis)),
  );
  const outage = counts.findIndex((one, i) => one.ready === 0 && i > 0);
  if (outage > 0) {
    const start = xOf(counts[outage]?.at ?? 0);
    const end = xOf(endOf(outage));
    const middle = Math.min(right(area) - 20, Math.max(start + 22, (start + end) / 2));
    sheet.add('outage', [
      line([point(start, bottom(area)), point(end, bottom(area))], { stroke: BAD, strokeWidth: 8 }),
      cross(point(middle, bottom(area) - 24), 16),
      end - start > 70 &&
        !budget &&
        text(point((start + end) / 2, area.y + 34), TEXT.down, {
          width: end - start - 10,
          colour: BAD,
          isBold: true,
        }).filter(({ whole }) => whole === undefined),
    ]);
  }
  addBudget(sheet, drain, area, yOf, most);
}

/** The choice that keeps this drain's line in the chart, for comparison with the next. */
export function keptForComparison(sheet: Sheet, drain: Drain): Record<string, string> {
  if (drain.cordonedAt === undefined) return {};
  const from = drain.cordonedAt - BEFORE_MS;
  return {
    earlier: JSON.stringify(readyCounts(sheet, drain, from).map(({ at, ready }) => ({ at: at - from, ready }))),
  };
}

function addBudget(sheet: Sheet, drain: Drain, area: Rect, yOf: (count: number) => number, most: number) {
  const { app, budget } = drain;
  const style = { width: sheet.by(300, 300), align: 'start' } as const;
  if (budget === undefined) {
    if (!isFar(sheet.focus))
      sheet.add(
        'no-budget',
        text(sheet.by(point(650, 94), point(8, 186)), TEXT.noBudget, {
          ...style,
          width: sheet.by(300, 210),
          size: BODY,
          isBold: true,
        }),
      );
    const { name, namespace = '' } = app.object.metadata;
    const labels = templateOf(app.object)?.metadata?.labels;
    if (labels === undefined) return;
    const act = apply(budgetFor(name, Math.max(1, app.pods.length - app.leaving - 1), labels, namespace));
    button(sheet, 'budget', sheet.by(point(650, 144), point(226, 186)), TEXT.addBudget, doing(act), {
      ...style,
      width: 250,
    });
    return;
  }
  const current = budget.status?.desiredHealthy ?? 0;
  const least = Number(sheet.choice('least') ?? current);
  const y = yOf(least);
  const knobX = right(area) + sheet.by(22, 8);
  sheet.lines(
    'least-line',
    line([point(area.x, y), point(knobX, y)], { stroke: WARN, strokeWidth: 2.5, isDashed: true }),
  );
  const at = sheet.by(point(650, Math.min(y, 166)), point(8, 190));
  sheet.add(
    'rule',
    captioned(at, TEXT.keep(least), 'PodDisruptionBudget', { ...style, width: sheet.by(304, 460), colour: WARN }),
    {
      selects: { type: 'object', key: keyIn(budget) },
      label: TEXT.keep(least),
    },
  );
  const values = Array.from({ length: MOST_STOPS + 1 }, (_, i) => Math.round((i * most) / MOST_STOPS));
  const stops = [...new Set([...values, current])]
    .sort((one, other) => one - other)
    .map((one) => ({ ...point(knobX, yOf(one)), value: String(one), label: TEXT.keep(one) }));
  const change = patch(keyIn(budget), { spec: { minAvailable: least, maxUnavailable: null } }, 'merge');
  knob(sheet, 'least', point(knobX, y), 'down', {
    label: TEXT.knob,
    value: String(least),
    stops,
    acts: least === current ? [] : change,
  });
  if (!sheet.isNarrow && y < centre(area).y && (isEmptied(drain) || isStuck(drain)))
    note(sheet, 'least', point(knobX, y + 24), TEXT.tryLeast, { side: 'below', width: 240 });
}
