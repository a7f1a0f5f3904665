/** Pods that a Deployment wants, and that the API server does not admit. */
import type { App } from '../kit/apps.ts';
import { BAD } from '../kit/colours.ts';
import type { Rect } from '../kit/geometry.ts';
import { around, box } from '../kit/sheet/marks.ts';
import { grid } from '../kit/sheet/pods.ts';
import { refusedOf } from '../kit/sheet/quota-use.ts';
import { cross } from '../kit/sheet/shapes.ts';
import { ABSENT } from './card.ts';
import type { FigureContext } from './context.ts';
import { WORDS } from './text.ts';

/** By the words of the API server's answer. */
const REFUSERS = {
  quota: /(exceeded|failed) quota/,
  security: /violates PodSecurity/,
  policy: /ValidatingAdmissionPolicy|policy .* denied request/,
  webhook: /webhook/,
  limits: /usage per (Container|Pod)/,
  other: /^/,
};

export interface Refusal {
  readonly count: number;
  /** From long to short. */
  readonly says: string[];
}

export function refusalOf(app: App | undefined): Refusal | undefined {
  for (const [by, message] of app ? Object.entries(REFUSERS) : []) {
    const count = refusedOf(app as App, message);
    if (count > 0) return { count, says: [WORDS.refused(count, by), WORDS.refused(count, 'other')] };
  }
  return undefined;
}

/** The places that they would have had. */
export function addRefused({ sheet }: FigureContext, id: string, count: number, area: Rect): void {
  if (area.width < 30 || area.height < 30) return;
  const { places, size } = grid(area, count, { largest: Math.min(52, area.height), smallest: 30, gap: 10 });
  const paint = { ...ABSENT, stroke: BAD, radius: size / 4 };
  sheet.add(
    `${id}/refused`,
    places.map((at) => [box(around(at, size), paint), cross(at, size / 4)]),
  );
}
