/** The autoscaler: how many pods it finds that the load needs, and what it does about that. */
import { keyOfObject } from '../../apps.ts';
import { BAD, GOOD, INK, mix, SOFT, SURFACE, WARN } from '../../colours.ts';
import { point, type Rect } from '../../geometry.ts';
import { CONTROLLER } from '../kit/colours.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { box, glyph, shifted } from '../kit/marks.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, TITLE, text } from '../kit/type.ts';
import { figureOf, neededOf, type Scaler, type Stage } from './scaler.ts';
import { TEXT } from './text.ts';

/** It divides the figures that the picture shows, and is left out where they do not lead to the autoscaler's result. */
function divisionOf({ resource, used, share = 0, proposal }: Scaler, needed: number): string {
  const [load, each] = [figureOf(resource, used), figureOf(resource, share)];
  const filled = Math.round((100 * load) / each) / 100;
  if (Math.ceil(filled) === needed) return TEXT.needs(load, each, filled, needed);
  return proposal?.kept && each > 0 ? TEXT.isClose(load, each, filled, needed) : TEXT.measured(needed);
}

export function addCalculation(sheet: Sheet, scaler: Scaler, stage: Stage, area: Rect): void {
  const { history, object, trouble } = scaler;
  const { current = 0, desired = 0 } = history.last ?? {};
  const left = Math.max(0, Math.ceil(((history.holdsUntil ?? 0) - sheet.state.now) / 1000));
  const needed = neededOf(scaler, stage);
  const finding = needed === undefined ? TEXT.finding(stage) : divisionOf(scaler, needed);
  const spare = current - Math.max(needed ?? 0, object.spec.minReplicas ?? 1);
  const count =
    stage === 'holding' ? spare : stage === 'up' || stage === 'down' ? Math.abs(desired - current) : desired;
  const remark = TEXT.remark(stage, count, left);
  const colour = trouble
    ? BAD
    : needed === undefined
      ? SOFT
      : stage === 'steady'
        ? GOOD
        : stage === 'most'
          ? WARN
          : CONTROLLER;
  const name = sheet.by(shifted(area, 62, 44), shifted(area, 56, 26));
  const first = sheet.by(shifted(area, 250, 27), shifted(area, 14, 62));
  const style = { width: area.x + area.width - first.x - 10, align: 'start', isBold: true } as const;
  sheet.add(
    'autoscaler',
    [
      box(area, { radius: 18, fill: mix(CONTROLLER, 6, SURFACE), stroke: CONTROLLER, strokeWidth: 4 }),
      glyph(shifted(name, -27), GLYPHS.gauge, 32, CONTROLLER),
      text(name, TEXT.autoscaler, { width: 180, size: TITLE, isBold: true, align: 'start', colour: CONTROLLER }),
      text(first, finding, { ...style, size: TITLE, colour: trouble ? BAD : INK }),
      text(point(first.x, first.y + sheet.by(35, 46)), remark, { ...style, size: BODY, lines: sheet.by(1, 2), colour }),
    ],
    { label: `${TEXT.autoscaler}: ${finding}. ${remark}`, selects: { type: 'object', key: keyOfObject(object) } },
  );
}
