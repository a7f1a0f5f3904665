/** A rule that divides requests: each Service with its weight, as a number and as a length. */
import { splitKey } from '../../../../model/objects/keys.ts';
import type { RouteRule } from '../../../../model/pictures/network.ts';
import { BRAND, INK, SURFACE, TRACK } from '../../../kit/colours.ts';
import { inset, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { box } from '../../../kit/sheet/marks.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { text } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';

export function addWeights(sheet: Sheet, { backends }: RouteRule, area: Rect): void {
  const all = Math.max(
    1,
    backends.reduce((sum, { weight }) => sum + weight, 0),
  );
  const inner = inset(area, 18, sheet.by(8, 3));
  const rows = backends.map(({ service, weight }, i) => {
    const y = inner.y + (inner.height * (i + 0.5)) / backends.length - 7;
    const track = rect(inner.x, y + sheet.by(17, 14), inner.width, sheet.by(12, 8));
    return [
      text(point(inner.x, y), splitKey(service).name, { width: inner.width - 130, align: 'start', isName: true }),
      text(point(right(inner), y), TEXT.weight(weight), { width: 124, align: 'end', isBold: true }),
      box(track, { radius: 6, fill: TRACK }),
      weight > 0 &&
        box(
          { ...track, width: (track.width * weight) / all },
          { radius: 6, fill: sheet.apps.of(service)?.colour ?? BRAND },
        ),
    ];
  });
  const label = backends.map(({ service, weight }) => `${splitKey(service).name}: ${TEXT.weight(weight)}`).join(', ');
  sheet.add('rule/0', [box(area, { fill: SURFACE, stroke: INK, strokeWidth: 2 }), rows], { label });
}
