/** The two lines between which a rolling update stays. The reader can drag them. */
import type { Act } from '../../../model/act.ts';
import type { Deployment } from '../../../model/api/generated/types.ts';
import type { RolloutStep } from '../../../model/pictures/workloads.ts';
import { keyOfObject } from '../../apps.ts';
import { GOOD, INK, SOFT } from '../../colours.ts';
import { bottom, clamp, point, right } from '../../geometry.ts';
import { patch } from '../kit/acts.ts';
import { knob } from '../kit/controls.ts';
import { line } from '../kit/marks.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, text } from '../kit/type.ts';
import type { Chart } from './chart.ts';
import { TEXT } from './text.ts';

const LIMITS = ['maxSurge', 'maxUnavailable'] as const;
type Limit = (typeof LIMITS)[number];

/** `then` follows a change, so that its effect can be seen. */
export function addLimits(sheet: Sheet, chart: Chart, deployment: Deployment, then: readonly Act[]): void {
  const { area, columns, level, rows, pitch } = chart;
  const now = columns.at(-1)?.step as RolloutStep;
  if (deployment.spec.strategy?.type === 'Recreate') {
    addLabel(sheet, 0, level(now.replicas / 2), TEXT.recreate, 'strategy: Recreate', INK);
    return;
  }
  for (const [i, limit] of LIMITS.entries()) {
    const [isSurge, other] = [i === 0, LIMITS[1 - i] as Limit];
    const podsAt = (value: number, { replicas } = now): number => replicas + (isSurge ? value : -value);
    const dragged = sheet.choice(limit);
    const value = Number(dragged ?? now[limit]);
    const [y, colour] = [level(podsAt(value)), isSurge ? INK : GOOD];
    // Each step has the limit that held then.
    const earlier = columns.slice(0, -1).flatMap(({ x, step }, j) => {
      const own = level(podsAt(step[limit], step));
      return [point(j === 0 ? area.x - sheet.by(8, 0) : x - pitch / 2, own), point(x + pitch / 2, own)];
    });
    const points = [...earlier, point(earlier.at(-1)?.x ?? area.x, y), point(right(area) + 10, y)];
    sheet.lines(`line/${limit}`, line(points, { stroke: colour, strokeWidth: 3, radius: 0 }));
    const written = dragged ?? deployment.spec.strategy?.rollingUpdate?.[limit] ?? '25%';
    const words = isSurge ? TEXT.atMost(now.replicas, value) : TEXT.atLeast(podsAt(value));
    const at = isSurge ? clamp(y - 28, 70, bottom(area) - 60) : clamp(y + 24, 128, bottom(area) - 4);
    addLabel(sheet, i, at, words, `${limit}: ${written}`, colour);

    // Where both lines are close together, their handles move apart.
    const gap = level(now.replicas - now.maxUnavailable) - level(now.replicas + now.maxSurge);
    const x = right(area) + 28;
    const most = isSurge ? rows - now.replicas : now.replicas;
    const stride = Math.ceil(rows / 12);
    const values = Array.from({ length: most + 1 }, (_, n) => n).filter((n) => n % stride === 0 || n === now[limit]);
    // The API server refuses zero for both.
    const changes = { [limit]: value, ...(value === 0 && now[other] === 0 && { [other]: 1 }) };
    const change = patch(keyOfObject(deployment), { spec: { strategy: { rollingUpdate: changes } } });
    const shift = isSurge ? 0 : Math.max(0, 44 - gap);
    knob(sheet, limit, point(x, y + shift), 'down', {
      ...{ label: words, value: `${value}`, acts: value === now[limit] ? [] : [change, ...then] },
      stops: values.map((n) => ({ value: `${n}`, label: `${limit}: ${n}`, ...point(x, level(podsAt(n)) + shift) })),
    });
  }
}

/** Beside its line, or on a narrow sheet in a row above the chart. */
function addLabel(sheet: Sheet, row: number, y: number, meaning: string, term: string, colour: string): void {
  const [first, second] = sheet.by(
    [point(250, y - 12), point(250, y + 13)],
    [point(8, 82 + row * 26), point(474, 82 + row * 26)],
  );
  sheet.add(`limit/${row}`, [
    text(first, meaning, {
      width: sheet.by(246, 236),
      size: BODY,
      isBold: true,
      colour,
      align: sheet.by('end', 'start'),
    }),
    text(second, term, { width: sheet.by(246, 222), isMono: true, isName: true, colour: SOFT, align: 'end' }),
  ]);
}
