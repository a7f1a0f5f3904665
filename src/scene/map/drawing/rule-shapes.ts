/** What a node's rule for a Service looks like: a dot for each pod that it leads to, or a line for each. */

import type { Service } from '../../../model/api/generated/types.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { ageText } from '../../kit/api-time.ts';
import { ACTING_SURFACE, BAD, BAD_SURFACE, BRAND, INK, SOFT, WARN } from '../../kit/colours.ts';
import { centre, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Colour, Paint } from '../../kit/scene.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { boundsOf, box, type Drawing, glyph } from '../../kit/sheet/marks.ts';
import { text } from '../../kit/sheet/type.ts';
import { FINE, px } from '../../kit/sheet/units.ts';
import { modeOn, type NodeRule, type RuleLine, type Target } from '../contents/node-rules.ts';
import { widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { endpointDot } from './shapes.ts';

const DOT_PITCH = 17;
const LEAST_WIDTH = 36;
const MOST_SPOKEN = 6;
const DOTS = { wrong: { fill: BAD, stroke: BAD }, leaving: { fill: WARN, stroke: WARN } };

export const worstOf = ({ targets = [] }: NodeRule): Target['state'] =>
  (['wrong', 'leaving'] as const).find((state) => targets.some((one) => one.state === state)) ?? 'right';

/** A dot for each pod that a rule leads to, or else their number, and the width of a box around that. */
export function targetsShape(
  at: Point,
  rule: NodeRule,
  colourOf: (ip: string) => Colour,
  room: number,
): { shape: Drawing; width: number } {
  const { targets } = rule;
  const [first] = targets ?? [];
  if (!targets || !first) return { shape: targets && glyph(at, GLYPHS.ban, 18, SOFT), width: LEAST_WIDTH };
  const count = targets.length;
  const dot = (x: number, { ip, state }: Target): Drawing =>
    endpointDot(point(x, at.y), state === 'right' ? { fill: colourOf(ip) } : DOTS[state]);
  if (count * DOT_PITCH + 16 <= room) {
    const shape = targets.map((target, i) => dot(at.x + (i - (count - 1) / 2) * DOT_PITCH, target));
    return { shape, width: Math.max(LEAST_WIDTH, count * DOT_PITCH + 16) };
  }
  const many = count < 100 ? `×${count}` : String(count);
  const width = widthOf(many, false, FINE) + 36;
  const x = at.x - width / 2;
  const words = text(point(x + 25, at.y), many, { width: width - 25, size: FINE, align: 'start' });
  return { shape: [dot(x + 15, { ...first, state: worstOf(rule) }), words], width };
}

/** Undefined for a rule that is neither out of date nor being written. */
export function rulePaint({ staleSince }: NodeRule, isWritten: boolean): Paint | undefined {
  if (staleSince !== undefined) return { fill: BAD_SURFACE, stroke: BAD, strokeWidth: px(1.5) };
  return isWritten ? { fill: ACTING_SURFACE, stroke: BRAND, strokeWidth: px(1.5) } : undefined;
}

export function ruleLabel(state: ClusterState, { node, targets, staleSince }: NodeRule, service: Service): string {
  const count = targets?.length ?? 0;
  const ips = (targets ?? []).slice(0, MOST_SPOKEN).map(({ ip }) => ip);
  if (count > MOST_SPOKEN) ips.push(TEXT.rules.more(count - MOST_SPOKEN));
  const lines = targets === undefined ? TEXT.rules.none : ips.join(', ') || SHARED.lists.noEndpoints;
  const spoken = TEXT.rules.label(modeOn(state, node) || 'kube-proxy', node, service.metadata.name, lines);
  return staleSince === undefined ? spoken : `${spoken}; ${TEXT.rules.stale(ageText(state.now, staleSince))}`;
}

const shareOf = (share: string): string => `${share} →`;

/** The width at which `ruleLine` leaves nothing out. */
export const ruleLineWidth = ({ words, share }: RuleLine): number =>
  widthOf(share ? `${shareOf(share)} ${words}` : words, false, FINE);

/** The share at the left, and the address at the right. One that has just been removed is struck out. */
export function ruleLine(line: Rect, { words, share, state, isLost }: RuleLine, refusal: Colour): Drawing {
  const removed = isLost ? BAD : SOFT;
  const inks = { right: INK, leaving: WARN, wrong: BAD, added: BRAND, removed, remark: SOFT, refusal };
  const { y } = centre(line);
  const style = { width: line.width, size: FINE, colour: inks[state], isName: true };
  if (state === 'remark' || state === 'refusal') return text(point(line.x, y), words, { ...style, align: 'start' });
  const address = text(point(right(line), y), words, { ...style, align: 'end' });
  const { x, width } = boundsOf(address);
  const before = share && [shareOf(share), share].find((one) => widthOf(one, false, FINE) + 3 <= x - line.x);
  return [
    before ? text(point(line.x, y), before, { ...style, colour: SOFT, align: 'start' }) : [],
    state === 'removed' && box(rect(x, y - 1, width, 1.6), { radius: 0, fill: removed }),
    address,
  ];
}
