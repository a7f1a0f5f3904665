/** The autoscaler's last calculation, and how the number of pods has followed the load. */
import { keyOfObject } from '../../apps.ts';
import { BAD, GOOD, INK, mix, SOFT, SURFACE, WARN } from '../../colours.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../geometry.ts';
import { chart, scaleOf } from '../kit/charts.ts';
import { CONTROLLER } from '../kit/colours.ts';
import { box, line } from '../kit/marks.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, HUGE, TITLE, text } from '../kit/type.ts';
import { figureText, type Scaler, type Stage } from './scaler.ts';
import { TEXT } from './text.ts';

const WINDOW_MS = 9 * 60_000;

export function addCalculation(sheet: Sheet, scaler: Scaler, stage: Stage, area: Rect): void {
  const { proposal, history, object } = scaler;
  const at = (wide: number, narrow: Point): Point =>
    sheet.by(point(centre(area).x, area.y + wide), point(area.x + narrow.x, area.y + narrow.y));
  const width = sheet.by(area.width - 16, 236);
  const left = Math.max(0, Math.ceil(((history.holdsUntil ?? 0) - sheet.state.now) / 1000));
  const clock = `${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')}`;
  const remark = TEXT.remark(stage === 'steady' && proposal?.kept ? 'close' : stage, history.last?.desired ?? 0, clock);
  const colour = scaler.trouble ? BAD : stage === 'most' || stage === 'holding' ? WARN : GOOD;
  const formula =
    proposal &&
    `${TEXT.pods(proposal.pods)} × ${figureText(scaler, proposal.average)} ÷ ${figureText(scaler, proposal.target)}`;
  const result = proposal ? TEXT.needs(proposal.replicas) : scaler.trouble ? '<unknown>' : '';
  sheet.add(
    'autoscaler',
    [
      box(area, { radius: 18, fill: mix(CONTROLLER, 6, SURFACE), stroke: CONTROLLER }),
      text(at(32, point(124, 24)), TEXT.autoscaler, { width, size: TITLE, isBold: true }),
      text(at(92, point(124, 58)), formula ?? '', { width, size: BODY, isName: true }),
      text(at(140, point(124, 92)), result, {
        width,
        size: sheet.by(HUGE - 4, TITLE),
        isBold: true,
        colour: scaler.trouble ? BAD : INK,
      }),
      text(at(228, point(356, 58)), remark, {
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

/** The load is drawn as the number of pods that it would keep at the target, so both share one scale. */
export function addHistory(sheet: Sheet, { history: { steps }, app, trouble, object }: Scaler, area: Rect): void {
  const { now } = sheet.state;
  const shown = steps.filter((_, i) => (steps[i + 1]?.at ?? now) > now - WINDOW_MS);
  const plot = rect(area.x, area.y + 6, area.width - sheet.by(130, 96), area.height - 34);
  const most = Math.max(
    Math.min(8, object.spec.maxReplicas),
    ...shown.flatMap(({ load, replicas }) => [load, replicas]),
  );
  const from = Math.max(now - WINDOW_MS, Math.min(shown[0]?.at ?? now, now - 120_000));
  const [xOf, yOf] = [scaleOf(from, now, plot.x, right(plot)), scaleOf(0, most, bottom(plot), plot.y)];
  const trace = (field: 'load' | 'replicas'): Point[] =>
    shown.flatMap((step, i) =>
      [step.at, shown[i + 1]?.at ?? (trouble ? step.at : now)].map((at) => point(xOf(at), yOf(step[field]))),
    );
  const last = shown.at(-1);
  sheet.backdrop('history', [
    chart(plot, trace('load'), app?.colour ?? SOFT),
    last && line(trace('replicas'), { stroke: INK, strokeWidth: 4, radius: 0 }),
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
    text(point(right(plot) + 10, apart), TEXT.load, { ...style, colour: mix(app?.colour ?? SOFT, 55, INK) }),
  ]);
}
