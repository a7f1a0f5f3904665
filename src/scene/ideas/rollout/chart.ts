/** One stack of pods for each step of a rollout, from left to right, and how its requests fared. */
import type { RolloutStep } from '../../../model/pictures/workloads.ts';
import { BAD, BAD_SURFACE, BRAND, GOOD, mix, ON_APP, OUTLINE, SOFT, SURFACE } from '../../colours.ts';
import { bottom, point, type Rect, rect, right } from '../../geometry.ts';
import { washed } from '../kit/colours.ts';
import { arrow, box, type Drawing } from '../kit/marks.ts';
import { type Tile, tile } from '../kit/pods.ts';
import { pill, tick } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { text } from '../kit/type.ts';
import { thinned, total } from './progress.ts';
import { TEXT } from './text.ts';

/** Pods that would be smaller than this are drawn as one bar. */
const LEAST_TILE = 34;

export interface Chart {
  readonly area: Rect;
  /** How many pods fit on top of each other. */
  readonly rows: number;
  readonly columns: readonly { readonly x: number; readonly step: RolloutStep }[];
  readonly pitch: number;
  /** The height that so many pods reach. */
  level(pods: number): number;
}

export function chartOf(sheet: Sheet, steps: readonly RolloutStep[], hasGoal: boolean): Chart {
  const area = sheet.by(rect(262, 62, 644, 328), rect(8, 140, 420, 290));
  const most = sheet.by(7, 6);
  const shown = thinned(steps, most - Number(hasGoal));
  const now = shown.at(-1) as RolloutStep;
  const rows = Math.max(4, ...shown.flatMap((step) => [total(step), step.replicas + step.maxSurge]), now.replicas + 2);
  // While it runs, each step keeps its place. Afterwards they share the width.
  const pitch = area.width / (hasGoal ? most : Math.max(shown.length, 2));
  return {
    ...{ area, rows, pitch: Math.min(pitch, 130) },
    columns: shown.map((step, i) => ({ x: area.x + (i + 0.5) * pitch, step })),
    level: (pods) => bottom(area) - (area.height * pods) / rows,
  };
}

/** From the bottom up: the pods that are ready, the wanted version last, and then those that are not. Past steps are only colours. */
function stack(chart: Chart, x: number, parts: readonly (readonly [Tile, number])[], isPast = false): Drawing {
  const unit = chart.area.height / chart.rows;
  const size = Math.min(unit - 7, chart.pitch - 12);
  let below = 0;
  return parts.map(([look, count]) => {
    const from = below;
    below += count;
    // On a small tile, a badge would cover the word.
    const hasWord = !isPast && (size >= 46 || look.state === 'ready' || look.state === 'pending');
    if (size >= LEAST_TILE)
      return Array.from({ length: count }, (_, i) =>
        tile(
          point(x, chart.level(from + i + 0.5)),
          isPast ? size * 0.72 : size,
          hasWord ? look : { ...look, word: isPast ? '' : undefined },
        ),
      );
    const area = rect(x - 28, chart.level(below), 56, unit * count);
    const fill =
      { ready: look.colour, failing: BAD_SURFACE, pending: SURFACE }[look.state as string] ?? washed(look.colour);
    const [isFailing, isGoal] = [look.state === 'failing', look.state === 'pending'];
    const style = { width: 54, colour: isFailing ? BAD : isGoal ? SOFT : ON_APP, isBold: true, isName: true };
    return (
      count > 0 && [
        box(area, { radius: 6, fill, stroke: style.colour, strokeWidth: 2, isDashed: isGoal }),
        !isPast && area.height > 46 && text(point(x, area.y + 22), look.word ?? '', style),
      ]
    );
  });
}

export function addColumns(sheet: Sheet, chart: Chart, tiles: readonly Tile[], wanted: number, hasGoal: boolean): void {
  const { area, columns, pitch } = chart;
  const order = [...tiles.keys()].sort((a, b) => Number(a === wanted) - Number(b === wanted));
  const y = bottom(area) + 34;
  const caption = { width: pitch + 4, isName: true };
  for (const [i, { x, step }] of columns.entries()) {
    const isNow = i === columns.length - 1;
    const parts = (['ready', 'starting', 'failing'] as const).flatMap((state) =>
      order.map((place) => [{ ...(tiles[place] as Tile), state }, step.pods[place]?.[state] ?? 0] as const),
    );
    const ready = step.pods.reduce((sum, one) => sum + one.ready, 0);
    sheet.add(`step/${i}`, stack(chart, x, parts, !isNow && i > 0), { label: TEXT.step(ready, total(step)) });
    if (isNow) {
      if (hasGoal) addUnready(sheet, chart, x, step, ready);
      const ground = rect(x - pitch / 2 + 1, area.y - 4, pitch - 2, area.height + 56);
      sheet.backdrop('now', box(ground, { fill: mix(BRAND, 13, 'transparent') }), { glides: true });
      sheet.add('time/now', text(point(x, y), TEXT.now, { ...caption, colour: BRAND, isBold: true }));
    } else if (i === 0) sheet.add('time/before', text(point(x, y), TEXT.before, { ...caption, colour: SOFT }));
  }
  const goal = tiles[wanted];
  if (hasGoal && goal !== undefined) {
    const x = right(area) - pitch / 2;
    const parts = [[{ ...goal, state: 'pending' }, columns.at(-1)?.step.replicas ?? 0]] as const;
    sheet.add('goal', stack(chart, x, parts));
    sheet.add('time/goal', text(point(x, y), TEXT.goal, { ...caption, colour: SOFT }));
  }
  if (!sheet.isNarrow)
    sheet.add('time/axis', text(point(area.x - 12, y), TEXT.time, { width: 240, colour: SOFT, align: 'end' }));
  sheet.lines('time', arrow([point(area.x, y - 23), point(right(area) + 14, y - 23)], OUTLINE, 2.5));
}

/** Beside the topmost pod, where there is room before the goal. */
function addUnready(
  sheet: Sheet,
  { area, pitch, level, rows }: Chart,
  x: number,
  step: RolloutStep,
  ready: number,
): void {
  if (total(step) === ready || area.height / rows < LEAST_TILE) return;
  const isFailing = step.pods.some(({ failing }) => failing > 0);
  const at = point(x + pitch / 2 + 6, level(total(step) - 0.5));
  const width = right(area) - at.x - (total(step) > step.replicas ? 0 : pitch);
  const words = text(at, isFailing ? TEXT.failing : TEXT.starting, {
    width,
    align: 'start',
    isBold: true,
    colour: isFailing ? BAD : SOFT,
  });
  if (words.every(({ whole }) => whole === undefined)) sheet.add('unready', words);
}

export function addRequests(sheet: Sheet, { area, columns, pitch }: Chart): void {
  if (columns.every(({ step }) => step.requests === 0)) return;
  const failed = columns.reduce((sum, { step }) => sum + step.failed, 0);
  const y = bottom(area) + 74;
  const style = {
    width: sheet.by(250, 460),
    isBold: true,
    colour: failed > 0 ? BAD : GOOD,
    align: sheet.by('end', 'start'),
  } as const;
  sheet.add('requests', [
    text(sheet.by(point(area.x - 8, y), point(area.x + 4, y + 34)), TEXT.failed(failed), style),
    columns.map(({ x, step }) =>
      step.failed > 0
        ? pill(point(x, y), `${step.failed}`, { width: pitch, tone: 'bad', isName: true })
        : step.requests > 0 && tick(point(x, y), 15),
    ),
  ]);
}
