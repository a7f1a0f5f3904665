/** The autoscaler's last calculation, and how the number of pods has followed the load. */
import { keyOfObject } from '../../apps.ts';
import { BAD, GOOD, INK, mix, SOFT, SURFACE, WARN } from '../../colours.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../geometry.ts';
import { parseAmount } from '../kit/amounts.ts';
import { chart, scaleOf } from '../kit/charts.ts';
import { CONTROLLER } from '../kit/colours.ts';
import { box, line } from '../kit/marks.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, HUGE, TITLE, text } from '../kit/type.ts';
import { figureText, type Scaler, type Stage, stageOf } from './scaler.ts';
import { TEXT } from './text.ts';

const WINDOW_MS = 7 * 60_000;

export function addCalculation(sheet: Sheet, scaler: Scaler, stage: Stage, area: Rect): void {
  const { history, object } = scaler;
  const kind = remarkOn(scaler, stage);
  // An earlier, higher result counts here, and not the last calculation.
  const proposal = kind === 'earlier' ? undefined : scaler.proposal;
  const at = (wide: number, narrow: Point): Point =>
    sheet.by(point(centre(area).x, area.y + wide), point(area.x + narrow.x, area.y + narrow.y));
  const width = sheet.by(area.width - 16, 236);
  const left = Math.max(0, Math.ceil(((history.holdsUntil ?? 0) - sheet.state.now) / 1000));
  const clock = `${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')}`;
  const remark = TEXT.remark(kind, history.last?.desired ?? 0, clock);
  const colour = scaler.trouble ? BAD : stage === 'most' || stage === 'holding' || stage === 'unmeasured' ? WARN : GOOD;
  const formula =
    proposal &&
    `${TEXT.pods(proposal.pods)} × ${figureText(scaler, proposal.average)} ÷ ${figureText(scaler, proposal.target)}`;
  const exact = proposal && !proposal.kept ? (proposal.pods * proposal.average) / proposal.target : 0;
  const shortened = Math.round(exact * 100) / 100;
  const rounding = shortened % 1 > 0 ? TEXT.rounded(shortened) : '';
  const needed = kind === 'earlier' ? history.last?.desired : proposal?.replicas;
  const result = needed !== undefined ? TEXT.needs(needed) : scaler.trouble ? '<unknown>' : '';
  sheet.add(
    'autoscaler',
    [
      box(area, { radius: 18, fill: mix(CONTROLLER, 6, SURFACE), stroke: CONTROLLER }),
      text(at(32, point(124, 24)), TEXT.autoscaler, { width, size: TITLE, isBold: true }),
      !sheet.isNarrow && proposal && text(point(centre(area).x, area.y + 74), TEXT.lastLook, { width, colour: SOFT }),
      text(at(102, point(124, 58)), formula ?? '', { width, size: BODY, isName: true }),
      !sheet.isNarrow && text(point(centre(area).x, area.y + 130), rounding, { width }),
      text(at(170, point(124, 92)), result, {
        width,
        size: sheet.by(HUGE - 4, TITLE),
        isBold: true,
        colour: scaler.trouble ? BAD : INK,
      }),
      text(at(248, point(356, 58)), remark, {
        width: sheet.by(width, 208),
        lines: 4,
        size: BODY,
        isBold: true,
        colour,
      }),
    ],
    { label: `${TEXT.autoscaler}: ${result}. ${remark}`, selects: { type: 'object', key: keyOfObject(object) } },
  );
}

function remarkOn({ proposal, object, resource, history, target = 0 }: Scaler, stage: Stage): string {
  const { desired = 0, recommended = 0 } = history.last ?? {};
  if (stage === 'steady' && proposal?.kept) return 'close';
  if (stage === 'up' && desired !== recommended) return desired < recommended ? 'stepwise' : 'earlier';
  if (stage !== 'unmeasured') return stage;
  // Pods without a figure count as idle where the measured ones call for more pods.
  const current = object.status?.currentMetrics?.find((one) => one.resource?.name === resource)?.resource?.current;
  return (current?.averageUtilization ?? parseAmount(resource, current?.averageValue)) > target ? 'idle' : stage;
}

/** The load is drawn as the number of pods that it would keep at the target, so both share one scale. */
export function addHistory(sheet: Sheet, scaler: Scaler, area: Rect): void {
  const {
    history: { steps, holdsUntil, last: scaling },
    app,
    trouble,
    object,
    resource,
  } = scaler;
  const { now } = sheet.state;
  const shown = steps.filter((_, i) => (steps[i + 1]?.at ?? now) > now - WINDOW_MS);
  const plot = rect(area.x, area.y + 6, area.width - sheet.by(130, 96), area.height - 34);
  const most = Math.max(
    Math.min(8, object.spec.maxReplicas),
    ...shown.flatMap(({ load, replicas }) => [load, replicas]),
  );
  const from = now - WINDOW_MS;
  const [xOf, yOf] = [scaleOf(from, now, plot.x, right(plot)), scaleOf(0, most, bottom(plot), plot.y)];
  const trace = (field: 'load' | 'replicas'): Point[] =>
    shown.flatMap((step, i) =>
      [step.at, shown[i + 1]?.at ?? (trouble ? step.at : now)].map((at) => point(xOf(at), yOf(step[field]))),
    );
  const last = shown.at(-1);
  // The stretch for which it has waited is drawn in the colour of the words about the wait.
  const waited = stageOf(scaler) === 'holding' ? [(holdsUntil ?? now) - (scaling?.windowSeconds ?? 0) * 1000, now] : [];
  sheet.backdrop('history', [
    chart(plot, trace('load'), app?.colour ?? SOFT),
    last && line(trace('replicas'), { stroke: INK, strokeWidth: 4, radius: 0 }),
    last &&
      waited.length > 0 &&
      line(
        waited.map((at) => point(xOf(at), yOf(last.replicas))),
        { stroke: WARN, strokeWidth: 9 },
      ),
    text(point(right(plot), bottom(plot) + 18), TEXT.minutes(Math.round((now - from) / 60_000)), {
      width: 300,
      align: 'end',
      colour: SOFT,
    }),
  ]);
  if (last === undefined || trouble) return;
  const [pods, load] = [yOf(last.replicas), yOf(last.load)];
  const apart = load < pods - 24 ? load : Math.max(load, pods + 24);
  const style = { width: area.width - plot.width - 12, align: 'start', isBold: true } as const;
  sheet.add('legend', [
    text(point(right(plot) + 10, pods), TEXT.pods(last.replicas), { ...style, isName: true }),
    text(point(right(plot) + 10, apart), TEXT.load(resource), { ...style, colour: mix(app?.colour ?? SOFT, 55, INK) }),
  ]);
}
