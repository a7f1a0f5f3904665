/** The Deployment, with the two limits that it checks before each step. The reader can change them. */

import type { Deployment } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import type { RolloutStep } from '../../../../model/pictures/workloads.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import { BRAND, INK, mix, OUTLINE, SOFT, SURFACE } from '../../../kit/colours.ts';
import { centre, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { doing, patch } from '../../../kit/sheet/acts.ts';
import { button, wasTried } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { box, shifted } from '../../../kit/sheet/marks.ts';
import { robot } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, named, text } from '../../../kit/sheet/type.ts';
import { type Phase, total } from './progress.ts';
import { TEXT } from './text.ts';

const LIMITS = ['maxSurge', 'maxUnavailable'] as const;

export interface Decision {
  readonly phase: Phase;
  readonly words: string;
  readonly colour: string;
  /** It follows a change of a limit, so that its effect can be seen. */
  readonly next: readonly Act[];
}

export function addDeployment(sheet: Sheet, deployment: Deployment, now: RolloutStep, decision: Decision): void {
  const { phase, words, colour } = decision;
  // In the first example they wait until the reader has watched one update.
  const isEarly = sheet.choice('limits') === 'later' && !wasTried(sheet, 'again') && !wasTried(sheet, 'break');
  const hasLimits = phase === 'done' || (phase !== 'idle' && !isEarly);
  const isRecreated = deployment.spec.strategy?.type === 'Recreate';
  const more = !hasLimits ? 0 : isRecreated ? 30 : sheet.by(84, 142);
  const area = sheet.by(rect(6, 392, 948, 60 + more), rect(4, 424, 472, 90 + more));
  const top = shifted(area, 16, sheet.by(30, 22));
  sheet.backdrop(
    'deployment',
    [
      box(area, { radius: 18, fill: mix(BRAND, 6, SURFACE), stroke: BRAND }),
      !sheet.isNarrow && robot(shifted(area, 190, -20), 44, phase === 'rolling' ? 'acting' : 'idle'),
      named(top, 'Deployment', deployment.metadata.name, {
        width: sheet.by(210, 440),
        align: 'start',
        kindColour: BRAND,
      }),
      text(sheet.by(shifted(top, 216), shifted(top, 0, 40)), words, {
        width: sheet.by(704, 444),
        lines: sheet.by(1, 2),
        size: sheet.by(23, 19),
        isBold: true,
        colour,
        align: 'start',
      }),
    ],
    {
      label: `Deployment ${deployment.metadata.name}: ${words}`,
      selects: { type: 'object', key: keyIn(deployment) },
    },
  );
  if (!hasLimits) return;
  if (isRecreated) {
    const style = { width: 400, isMono: true, colour: SOFT, align: 'start' } as const;
    sheet.add('strategy', text(sheet.by(shifted(top, 216, 34), shifted(top, 0, 78)), 'strategy: Recreate', style));
    return;
  }
  for (const i of [0, 1] as const)
    addLimit(
      sheet,
      deployment,
      now,
      decision,
      i,
      sheet.by(rect(18 + i * 468, 452, 456, 72), rect(12, 516 + i * 68, 456, 64)),
    );
}

function addLimit(
  sheet: Sheet,
  deployment: Deployment,
  now: RolloutStep,
  { phase, next }: Decision,
  i: 0 | 1,
  area: Rect,
): void {
  const limit = LIMITS[i];
  const other = LIMITS[i === 0 ? 1 : 0];
  const sign = i === 0 ? 1 : -1;
  const value = now[limit];
  const bound = now.replicas + sign * value;
  const count = i === 0 ? total(now) : now.pods.reduce((sum, { ready }) => sum + ready, 0);
  const isBlocking = phase !== 'done' && sign * count >= sign * bound;
  const words = (i === 0 ? TEXT.atMost : TEXT.atLeast)(value);
  const written = deployment.spec.strategy?.rollingUpdate?.[limit] ?? '25%';
  const { y } = centre(area);
  const style = { width: area.width - 136, align: 'start' } as const;
  sheet.add(
    `limit/${limit}`,
    [
      box(area, { fill: SURFACE, stroke: isBlocking ? BRAND : OUTLINE, strokeWidth: isBlocking ? 2.5 : 1.5 }),
      text(point(area.x + 14, y - 13), words, {
        ...style,
        size: BODY,
        isBold: true,
        colour: isBlocking ? BRAND : INK,
      }),
      text(point(area.x + 14, y + 15), `${limit}: ${written}`, { ...style, isMono: true, isName: true, colour: SOFT }),
    ],
    { label: words },
  );
  for (const by of [-1, 1]) {
    const wanted = value + by;
    if (wanted < 0 || wanted > now.replicas) continue;
    // The API server refuses zero for both.
    const changes = { [limit]: wanted, ...(wanted === 0 && now[other] === 0 && { [other]: 1 }) };
    const change = patch(keyIn(deployment), { spec: { strategy: { rollingUpdate: changes } } });
    const at = point(right(area) - 64 + by * 29, y);
    button(sheet, `${limit}/${wanted > value ? 'more' : 'less'}`, at, '', doing([change, ...next], 'again'), {
      glyph: by > 0 ? GLYPHS.plus : GLYPHS.minus,
      label: `${limit}: ${wanted}`,
    });
  }
}
