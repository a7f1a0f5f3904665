/** The load as one bar, above columns that are each as wide as the target for one pod. In each stands a pod with its own use. */
import { keyOfObject } from '../../apps.ts';
import { INK, mix, OUTLINE, SOFT, WARN } from '../../colours.ts';
import { bottom, point, type Rect, rect, right } from '../../geometry.ts';
import { patch } from '../kit/acts.ts';
import { amountIn, amountText } from '../kit/amounts.ts';
import { CONTROLLER, TRAY } from '../kit/colours.ts';
import { knob, note, wasTried } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { boundsOf, box, glyph, line, shifted } from '../kit/marks.ts';
import { addPod } from '../kit/pods.ts';
import { badge } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { livesOf } from '../kit/subjects.ts';
import { BODY, text } from '../kit/type.ts';
import { figureOf, neededOf, type Scaler, type Stage } from './scaler.ts';
import { TEXT } from './text.ts';

const COLUMNS = 8;
/** The targets that the reader can choose, in percent. The scale stays the same for all of them. */
const TARGETS = [40, 50, 60, 70, 80, 90, 100];
const LEAST_COLUMN = 40;
const BAR = 36;
const NEW_MS = 60_000;

export function addShares(sheet: Sheet, scaler: Scaler, stage: Stage, area: Rect): void {
  const { pods, app, resource, used, load = 0, isPercent, target: actual = 50 } = scaler;
  const target = Number(sheet.choice('target') ?? actual);
  const isAdjustable = isPercent && TARGETS.includes(actual) && scaler.share !== undefined;
  const columns = COLUMNS * (isAdjustable ? 50 / actual : 1);
  const zoom = 2 ** Math.ceil(Math.log2(Math.max(1, load / columns, pods.length / 12)));
  const perUnit = area.width / (columns * zoom * actual);
  const width = perUnit * target;
  const fitting = Math.floor(area.width / width + 0.01);
  const needed = target === actual ? neededOf(scaler, stage) : undefined;
  const xOf = (count: number): number => Math.min(right(area), area.x + count * width);
  const hasTiles = width >= LEAST_COLUMN;
  const columnAt = (i: number): Rect => rect(xOf(i) + 2, area.y + BAR + 16, width - 4, area.height - BAR - 16);
  sheet.backdrop(
    'columns',
    hasTiles
      ? Array.from({ length: fitting }, (_, i) =>
          box(columnAt(i), i < pods.length ? { fill: TRAY } : { stroke: OUTLINE, strokeWidth: 1.5, isDashed: true }),
        )
      : box(area, { fill: TRAY }),
  );
  const end = xOf((load * actual) / target);
  const served = Math.min(end, xOf(pods.length));
  const bar = (to: number, fill: string) =>
    box(rect(area.x, area.y + 6, Math.max(0, to - area.x), BAR), { radius: 8, fill, isSmooth: true });
  const words = TEXT.used(amountText(resource, used));
  sheet.add(
    'load',
    [
      text(point(area.x, area.y - 22), words, { width: sheet.width - 16, size: BODY, isBold: true, align: 'start' }),
      // The part for which there is no pod yet is drawn as a warning.
      bar(end, mix(WARN, 75)),
      bar(served, mix(app?.colour ?? SOFT, 60, INK)),
      hasTiles &&
        Array.from({ length: Math.min(fitting, Math.floor((end - area.x) / width)) }, (_, i) =>
          box(rect(xOf(i + 1) - 1.5, area.y + 6, 3, BAR), { radius: 0, fill: TRAY }),
        ),
    ],
    { label: words, area: rect(area.x, area.y - 36, sheet.width - 16, BAR + 48) },
  );
  if (needed !== undefined)
    sheet.lines(
      'needed',
      box(rect(area.x - 3, area.y - 4, xOf(needed) - area.x + 6, area.height + 8), {
        ...{ radius: 16, stroke: CONTROLLER, strokeWidth: 4, isSmooth: true },
      }),
    );
  const y = bottom(area) - sheet.by(68, 62);
  if (hasTiles) {
    const size = Math.min(60, width - 14);
    const lives = app ? livesOf(sheet, app) : [];
    for (const [i, pod] of pods.slice(0, fitting).entries()) {
      const at = point(xOf(i + 0.5), y);
      addPod(sheet, pod, at, size);
      const own = amountIn(scaler.history.inUse[pod.metadata.uid ?? ''], resource);
      const isOver = own > 1.1 * (scaler.share ?? Number.POSITIVE_INFINITY);
      const style = { width: width - 4, isBold: isOver, isName: true, colour: isOver ? WARN : SOFT };
      const use = text(point(at.x, bottom(area) - 19), TEXT.figure(figureOf(resource, own)), style);
      if (own > 0 && width >= 50 && pods.length <= COLUMNS) sheet.add(`use/${i}`, use);
      const { createdAt = Number.NEGATIVE_INFINITY } = lives.find(({ uid }) => uid === pod.metadata.uid) ?? {};
      const isSpare = stage === 'holding' && i >= (needed ?? pods.length);
      if (isSpare || sheet.state.now - createdAt < NEW_MS)
        sheet.add(
          `mark/${i}`,
          badge(shifted(at, -size * 0.42, -size * 0.42), isSpare ? GLYPHS.clock : GLYPHS.plus, CONTROLLER, 13),
          { layer: 'control' },
        );
    }
    for (let i = pods.length; i < Math.min(fitting, needed ?? 0); i++)
      sheet.add(`missing/${i}`, glyph(point(xOf(i + 0.5), y), stage === 'most' ? GLYPHS.ban : GLYPHS.plus, 34, WARN));
  } else {
    const row = rect(area.x, y - 22, xOf(pods.length) - area.x, 44);
    sheet.add('pods', box(row, { radius: 8, fill: app?.colour, stroke: INK }), { label: TEXT.pods(pods.length) });
  }
  if (hasTiles && pods.length > fitting) {
    const style = { width: sheet.width - right(area) - 4, align: 'start', isBold: true, isName: true } as const;
    sheet.add('more', text(point(right(area) + 3, y), `+${pods.length - fitting}`, style));
  }
  addTarget(sheet, scaler, target, rect(area.x, bottom(area) + 36, width, 0), isAdjustable && zoom === 1);
}

/** A measure below the first column, with a handle at its end. */
function addTarget(sheet: Sheet, scaler: Scaler, target: number, { x, y, width }: Rect, hasKnob: boolean): void {
  const { object, resource, share, isPercent, target: actual } = scaler;
  if (share === undefined || actual === undefined) return;
  const meaning = TEXT.target(amountText(resource, (share * target) / actual));
  const end = point(x + width, y);
  const style = { width: sheet.width - end.x - 36, align: 'start' } as const;
  const caption = text(shifted(end, 30), meaning, { ...style, size: BODY, isBold: true });
  sheet.add(
    'share',
    [
      line([point(x, y - 12), point(x, y + 12)], { stroke: INK, strokeWidth: 3 }),
      line([point(x, y), end, shifted(end, 0, -26)], { stroke: INK, strokeWidth: 3, radius: 0 }),
      caption,
    ],
    { label: meaning, tooltip: isPercent ? TEXT.ofRequest(target) : undefined },
  );
  if (!hasKnob) return;
  const place = (object.spec.metrics ?? []).findIndex((one) => one.resource?.name === resource);
  const change = [{ op: 'replace', path: `/spec/metrics/${place}/resource/target/averageUtilization`, value: target }];
  knob(sheet, 'target', end, 'across', {
    ...{ label: TEXT.targetKnob, value: String(target) },
    stops: TARGETS.map((one) => ({ ...point(x + (width * one) / target, y), value: String(one), label: `${one}%` })),
    acts: target === actual ? [] : patch(keyOfObject(object), change, 'json'),
  });
  if (!wasTried(sheet, 'rate')) return;
  const at = sheet.by(point(right(boundsOf(caption)) + 6, y), shifted(end, 0, 22));
  note(sheet, 'target', at, TEXT.tryTarget, { side: sheet.by('right', 'below'), width: 340 });
}
