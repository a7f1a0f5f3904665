/** A column for each pod that shows how busy it is, and across them the target with its tolerance. */
import { cpuMillis } from '../../../../model/api/quantity.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { BAD, BRAND, INK, mix, OUTLINE, SOFT, SURFACE, WARN } from '../../../kit/colours.ts';
import { bottom, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { patch } from '../../../kit/sheet/acts.ts';
import { bar, scaleOf } from '../../../kit/sheet/charts.ts';
import { knob, wasTried } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, glyph, line, shifted } from '../../../kit/sheet/marks.ts';
import { addPod } from '../../../kit/sheet/pods.ts';
import { badge, pill } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { text } from '../../../kit/sheet/type.ts';
import { figureOf, type Scaler, type Stage } from './scaler.ts';
import { TEXT } from './text.ts';

const MOST_COLUMNS = 10;
/** The targets that the reader can choose, in percent. */
const TARGETS = [30, 40, 50, 60, 70, 80, 90];
const TOLERANCE = '0.1';

/** The height of a use in the columns of that area. */
export function levelOf({ isPercent, target = 50 }: Scaler, area: Rect): (value: number) => number {
  return scaleOf(0, isPercent ? Math.max(100, 1.1 * target) : 2 * target, bottom(area), area.y);
}

/** `area` is that of the columns. Their heading stands above it, and the pods below. */
export function addColumns(sheet: Sheet, scaler: Scaler, stage: Stage, area: Rect): void {
  const { pods, uses, app, object, history, resource } = scaler;
  const count = Math.min(MOST_COLUMNS, Math.max(8, object.spec.maxReplicas, pods.length));
  const width = area.width / count;
  const size = Math.min(52, width - 6);
  const yOf = levelOf(scaler, area);
  const { recommended = 0 } = history.last ?? {};
  const needed = Math.max(recommended, object.spec.minReplicas ?? 1);
  const heading =
    pods.length > count
      ? TEXT.some(count, pods.length)
      : scaler.isPercent && resource === 'cpu'
        ? TEXT.headingShare
        : TEXT.heading(resource);
  sheet.add('heading', text(shifted(area, 0, -20), heading, { width: area.width, align: 'start', colour: SOFT }));
  for (let i = 0; i < count; i++) {
    const pod = pods[i];
    const use = uses[i];
    const at = point(area.x + (i + 0.5) * width, bottom(area) + 10 + size / 2);
    if (pod === undefined) {
      const isBanned = stage === 'most' && i < recommended;
      if (isBanned) sheet.add(`slot/${i}`, glyph(at, GLYPHS.ban, size * 0.7, BAD));
      else if (i < object.spec.maxReplicas)
        sheet.backdrop(`slot/${i}`, box(around(at, size), { stroke: OUTLINE, strokeWidth: 1.5, isDashed: true }));
      continue;
    }
    const column = rect(at.x - size / 2, area.y, size, area.height);
    const share = (bottom(area) - yOf(use ?? 0)) / area.height;
    sheet.backdrop(
      `use/${i}`,
      [
        bar(column, share, share > 0.93 ? WARN : mix(app?.colour ?? SOFT, 75, INK), 'up'),
        use === undefined && glyph(point(at.x, area.y + 30), GLYPHS.question, 28, SOFT),
      ],
      { label: use === undefined ? undefined : figureOf(scaler, use) },
    );
    addPod(sheet, pod, at, size);
    if (stage === 'holding' && i >= needed)
      sheet.add(`spare/${i}`, badge(shifted(at, size * 0.36, -size * 0.36), GLYPHS.clock, BRAND, 12), {
        layer: 'control',
      });
  }
  addTarget(sheet, scaler, area);
}

function addTarget(sheet: Sheet, scaler: Scaler, area: Rect): void {
  const { object, resource, isPercent, target: actual } = scaler;
  if (actual === undefined) return;
  const target = Number(sheet.choice('target') ?? actual);
  const yOf = levelOf(scaler, area);
  const edge = (side: 'scaleUp' | 'scaleDown'): number =>
    yOf(
      target *
        (1 + ((side === 'scaleUp' ? 1 : -1) * cpuMillis(object.spec.behavior?.[side]?.tolerance ?? TOLERANCE)) / 1000),
    );
  const y = yOf(target);
  const top = edge('scaleUp');
  const low = edge('scaleDown');
  const words = TEXT.target(figureOf(scaler, target));
  sheet.add(
    'band',
    [
      box(rect(area.x - 8, top, area.width + 16, low - top), { radius: 3, fill: mix(BRAND, 30, 'transparent') }),
      line([point(area.x - 8, y), point(right(area) + 8, y)], { stroke: BRAND, strokeWidth: 3 }),
      pill(point(right(area), isPercent && target > 70 ? low + 22 : top - 22), words, {
        width: 220,
        align: 'end',
        colour: BRAND,
        paint: { fill: SURFACE, stroke: BRAND },
      }),
    ],
    { label: words },
  );
  // One handle at a time: the users' comes first.
  const isEarly = sheet.choice('ratePerUser') !== undefined && sheet.offers('rate') && !wasTried(sheet, 'rate');
  if (isEarly || !isPercent || !TARGETS.includes(actual)) return;
  const place = (object.spec.metrics ?? []).findIndex((one) => one.resource?.name === resource);
  const change = [{ op: 'replace', path: `/spec/metrics/${place}/resource/target/averageUtilization`, value: target }];
  const x = area.x - 22;
  knob(sheet, 'target', point(x, y), 'down', {
    label: TEXT.targetKnob,
    value: String(target),
    stops: TARGETS.map((one) => ({ ...point(x, yOf(one)), value: String(one), label: TEXT.percent(one) })),
    acts: target === actual ? [] : patch(keyIn(object), change, 'json'),
  });
}
