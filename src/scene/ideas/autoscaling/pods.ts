/** A bar above each pod for how busy it is, against the line of the target. */
import { podState } from '../../../model/pod-status.ts';
import { GOOD, INK, mix, OUTLINE, SOFT, WARN } from '../../colours.ts';
import { bottom, centre, columns, point, type Rect, rect, right } from '../../geometry.ts';
import { bar } from '../kit/charts.ts';
import { CONTROLLER } from '../kit/colours.ts';
import { around, box, line } from '../kit/marks.ts';
import { addPod } from '../kit/pods.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, text } from '../kit/type.ts';
import { figureText, measuredFor, type Scaler } from './scaler.ts';
import { TEXT } from './text.ts';

const MOST_SLOTS = 6;
/** A full bar is so many times the target. */
const FULL = 2.4;
/** The autoscaler ignores a smaller excess. */
const TOLERATED = 1.1;
/** The share of the target by which two averages of the same figures can differ. */
const ROUNDING = 0.025;

export function addPods(sheet: Sheet, scaler: Scaler, area: Rect): void {
  const { pods, target, object, resource, isPercent } = scaler;
  const heading = { width: area.width, size: BODY, isBold: true, align: 'start' } as const;
  sheet.add('heading', text(point(area.x, area.y + 14), TEXT.heading(resource, isPercent), heading));
  const count = Math.min(MOST_SLOTS, Math.max(object.spec.maxReplicas, pods.length));
  const slots = columns(rect(area.x, area.y, area.width - 84, area.height), Math.max(4, count), 6).slice(0, count);
  const size = Math.min(60, slots[0]?.width ?? 0);
  const [top, low] = [area.y + 60, bottom(area) - size - 8];
  for (const [i, slot] of slots.entries()) {
    const [pod, at] = [pods[i], point(centre(slot).x, bottom(area) - size / 2)];
    if (pod === undefined) {
      sheet.add(`slot/${i}`, box(around(at, size - 4), { radius: 15, stroke: OUTLINE, isDashed: true }));
      continue;
    }
    addPod(sheet, pod, at, size - 4);
    const use = measuredFor(scaler, pod);
    const colour = use !== undefined && target !== undefined && use > target * TOLERATED ? WARN : GOOD;
    const isNew = scaler.trouble === undefined || podState(pod).look !== 'running';
    const figure = use === undefined ? (isNew ? TEXT.isNew : '?') : figureText(scaler, use);
    const short = isPercent || use === undefined ? figure : figure.replace(/\s.*/, '');
    sheet.add(
      `bar/${pod.metadata.uid}`,
      [
        bar(
          rect(at.x - size / 2 + 4, top, size - 8, low - top),
          (use ?? 0) / ((target || 100) * FULL),
          mix(colour, 72),
          'up',
        ),
        text(point(at.x, top - 14), short, {
          width: slot.width + 5,
          isBold: true,
          isName: true,
          colour: use === undefined ? SOFT : colour,
        }),
      ],
      { label: figure },
    );
  }
  const side = { width: 82, align: 'start', isBold: true } as const;
  if (pods.length > count)
    sheet.add(
      'more',
      text(point(right(area) - 78, bottom(area) - size / 2), `+${pods.length - count}`, { ...side, colour: SOFT }),
    );
  if (target === undefined) return;
  const y = low - (low - top) / FULL;
  sheet.add('target', [
    line([point(area.x - 2, y), point(right(area) - 84, y)], { stroke: INK, strokeWidth: 3.5 }),
    text(point(right(area) - 78, y - 12), TEXT.target, side),
    text(point(right(area) - 78, y + 12), figureText(scaler, target), { ...side, isName: true }),
  ]);
  if (scaler.proposal === undefined) return;
  const { average } = scaler.proposal;
  // The autoscaler's figure may be older than the bars, or count pods that have none.
  const uses = pods.flatMap((pod) => measuredFor(scaler, pod) ?? []);
  if (Math.abs(uses.reduce((sum, use) => sum + use, 0) - average * uses.length) > uses.length * target * ROUNDING)
    return;
  const level = low - (low - top) * Math.min(1, average / (target * FULL));
  const beside = level < y ? Math.min(level, y - 52) : Math.max(level, y + 52);
  sheet.add('average', [
    line([point(area.x - 2, level), point(right(area) - 84, level)], {
      stroke: CONTROLLER,
      strokeWidth: 3.5,
      isDashed: true,
    }),
    text(point(right(area) - 78, beside - 12), TEXT.average, { ...side, colour: CONTROLLER }),
    text(point(right(area) - 78, beside + 12), figureText(scaler, average), {
      ...side,
      colour: CONTROLLER,
      isName: true,
    }),
  ]);
}
