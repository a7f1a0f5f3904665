/** A rule above the URL that it is compared with, so that the eye can check them letter by letter. */
import type { RouteRule } from '../../../../model/pictures/network.ts';
import type { PastRequest } from '../../../../model/pictures/past.ts';
import { BAD, GOOD, mix, SOFT } from '../../../kit/colours.ts';
import { textWidth } from '../../../kit/drawing/measure.ts';
import { type Point, rect } from '../../../kit/geometry.ts';
import { box, type Drawing, shifted } from '../../../kit/sheet/marks.ts';
import { BODY, text, typeSize } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';

const INDENT = 60;
const PITCH = 36;
const GAP = 5;

const prefixOf = ({ match: { path } }: RouteRule): string | undefined =>
  path === undefined ? '/' : path.type === 'PathPrefix' ? path.value.replace(/(.)\/$/, '$1') : undefined;

/** Where a path begins with the letters of the rule and still does not match: the two segments that differ. */
export function nearMissOf(
  rule: RouteRule,
  last: PastRequest | undefined,
): readonly [sent: string, wanted: string] | undefined {
  const prefix = prefixOf(rule);
  if (rule.verdict === undefined || ['wins', 'matches', 'other-host'].includes(rule.verdict)) return undefined;
  if (prefix === undefined || !last?.path.startsWith(prefix)) return undefined;
  const start = prefix.lastIndexOf('/') + 1;
  const [sent = '', wanted] = [last.path.slice(start).split(/[/?]/)[0], prefix.slice(start)];
  return wanted === '' || sent === wanted ? undefined : [sent, wanted];
}

/** Nothing, where the two cannot be lined up in the room. `written` is the rule as it is shown. */
export function comparison(
  at: Point,
  width: number,
  rule: RouteRule,
  written: string,
  last: PastRequest | undefined,
): Drawing {
  const prefix = prefixOf(rule);
  if (last === undefined || prefix === undefined || rule.verdict === undefined || rule.host !== last.host)
    return undefined;
  const type = { size: typeSize(BODY), isMono: true, isBold: true };
  const url = last.host + (last.path || '/');
  if ([url, written].some((one) => textWidth(one, type) > width - INDENT - 2 * GAP)) return undefined;
  const matches = rule.verdict === 'wins' || rule.verdict === 'matches';
  const near = nearMissOf(rule, last);
  const end = last.host.length + prefix.length;
  const start = near ? end - near[1].length : 0;
  const stop = near ? start + near[0].length : matches ? end : 0;
  const xOf = (place: number): number =>
    INDENT +
    textWidth(url.slice(0, place), type) +
    GAP * [start, stop].filter((edge) => edge > 0 && edge <= place).length;
  const colour = near ? BAD : GOOD;
  const band = rect(at.x + xOf(start) - 2, at.y - 16, xOf(stop) - xOf(start), PITCH + 32);
  return [
    stop > 0 && box(band, { radius: 6, fill: mix(colour, 22), stroke: colour, strokeWidth: 1.5 }),
    [
      [TEXT.rule, written],
      ['URL', url],
    ].map(([name = '', words = ''], i) => [
      text(shifted(at, 0, i * PITCH), name, { width: INDENT - 4, align: 'start', colour: SOFT }),
      [0, start, stop].map((from, n, all) =>
        text(shifted(at, xOf(from), i * PITCH), words.slice(from, all[n + 1]), { ...type, width, align: 'start' }),
      ),
    ]),
  ];
}
