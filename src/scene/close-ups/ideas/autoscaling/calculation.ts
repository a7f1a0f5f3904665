/** The autoscaler: what it has last measured, how many pods that takes, and what it does about it. */
import { keyIn } from '../../../../model/objects/keys.ts';
import { BAD, BRAND, GOOD, INK, mix, SOFT, SURFACE } from '../../../kit/colours.ts';
import { centre, clamp, point, type Rect } from '../../../kit/geometry.ts';
import type { Colour } from '../../../kit/scene.ts';
import { box, line, shifted } from '../../../kit/sheet/marks.ts';
import { robot } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, TITLE, text } from '../../../kit/sheet/type.ts';
import { includes } from '../../../kit/staging.ts';
import { driftOf, figureOf, type Scaler, type Stage, secondsHeld } from './scaler.ts';
import { TEXT } from './text.ts';

/** The rule that has led to its result, in its own figures. */
function reasonOf(scaler: Scaler, stage: Stage, isShort: boolean): string {
  const { proposal } = scaler;
  if (proposal === undefined) return TEXT.finding(stage);
  if (stage === 'measuring') return TEXT.unaware(driftOf(scaler) ?? 'target');
  const { kept, pods, average, target, replicas } = proposal;
  if (kept !== null) return kept === 'doubt' || proposal.assumed > 0 ? TEXT.doubt : TEXT.tolerated;
  const isExact = Math.ceil((pods * average) / target) === replicas;
  return isExact ? TEXT.formula(pods, figureOf(scaler, average), figureOf(scaler, target), isShort) : TEXT.doubt;
}

const USUAL_WINDOW_SECONDS = 300;

const COLOURS: Readonly<Partial<Record<Stage, Colour>>> = { steady: GOOD, least: GOOD, most: BAD, measuring: SOFT };

/** On a wide sheet it points at `level`, the height of its measurement in the columns. */
export function addCalculation(
  sheet: Sheet,
  scaler: Scaler,
  stage: Stage,
  area: Rect,
  level: number | undefined,
): void {
  const { history, object, trouble, proposal } = scaler;
  const { current = 0, desired = 0, recommended = 0 } = history.last ?? {};
  const left = secondsHeld(scaler, sheet.state.now);
  const least = object.spec.minReplicas ?? 1;
  const spare = current - Math.max(recommended, least);
  const count =
    stage === 'holding' ? spare : stage === 'up' || stage === 'down' ? Math.abs(desired - current) : desired;
  const measured = proposal ? TEXT.measured(figureOf(scaler, proposal.average)) : '';
  const reason = reasonOf(scaler, stage, sheet.isNarrow);
  const window = object.spec.behavior?.scaleDown?.stabilizationWindowSeconds ?? USUAL_WINDOW_SECONDS;
  const isShortened = stage === 'holding' && window < USUAL_WINDOW_SECONDS;
  // The highest of its recent recommendations counts, also on the way up.
  const isForEarlier = stage === 'up' && desired > Math.max(recommended, least);
  const usual = isForEarlier ? TEXT.addsForEarlier(count) : TEXT.remark(stage, count, left);
  const remark = isShortened ? TEXT.holdsShortly(count, left) : usual;
  const result =
    proposal === undefined || stage === 'measuring'
      ? ''
      : recommended < least
        ? TEXT.minimum(least)
        : TEXT.needs(recommended);
  const width = area.width - 24;
  const middle = (y: number) => point(centre(area).x, area.y + y);
  const side = { width: width / 2 - 20, isBold: true, size: BODY };
  const y = level && clamp(level, area.y + 24, area.y + area.height - 24);
  sheet.add(
    'autoscaler',
    [
      box(area, { radius: 18, fill: mix(BRAND, 6, SURFACE), stroke: BRAND }),
      !sheet.isNarrow &&
        robot(point(area.x + 32, area.y + 29), 40, stage === 'up' || stage === 'down' ? 'acting' : 'idle'),
      !sheet.isNarrow &&
        level !== undefined &&
        y !== undefined &&
        line([point(area.x, y - 12), point(area.x - 26, level), point(area.x, y + 12)], {
          fill: BRAND,
          radius: 0,
        }),
      sheet.by(
        [
          text(shifted(middle(32), includes(sheet.focus, 'ornament') ? 22 : 0), TEXT.autoscaler, {
            width,
            size: TITLE,
            isBold: true,
            colour: BRAND,
          }),
          text(middle(70), measured, { width, size: BODY }),
          text(middle(128), reason, { width, size: BODY, lines: 2, colour: trouble ? BAD : INK }),
          text(middle(180), result, { width, size: 30, isBold: true }),
        ],
        [
          text(shifted(area, 12, 24), TEXT.autoscaler, { ...side, width: 140, align: 'start', colour: BRAND }),
          text(shifted(area, area.width - 12, 24), measured, { width: 280, size: BODY, align: 'end' }),
          text(middle(56), [reason, result].filter(Boolean).join(': '), {
            width,
            isName: true,
            colour: trouble ? BAD : INK,
          }),
        ],
      ),
      text(middle(sheet.by(248, 96)), remark, {
        width,
        size: BODY,
        isBold: true,
        lines: sheet.by(3, 2),
        colour: trouble ? BAD : (COLOURS[stage] ?? BRAND),
      }),
    ],
    {
      area,
      label: [TEXT.autoscaler, measured, reason, result, remark].filter(Boolean).join('. '),
      selects: { type: 'object', key: keyIn(object) },
    },
  );
}
