/** A node's agents stand in one row above its name plate, on every page. Their form follows only the node's room. */

import { bottom, centre, clamp, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { SPACE } from '../../kit/scales.ts';
import { around } from '../../kit/sheet/marks.ts';
import { FINE, px } from '../../kit/sheet/units.ts';
import { SWITCH, widthOf } from '../measures.ts';
import { TEXT } from '../text.ts';

/**
 * A `tall` card has its name below its icon, and a `flat` one beside it, or no icon. Without room for cards, `bare`
 * icons have their names below them, `staggered` ones on two lines, and of mere `icons` only those that matter have.
 */
type Form = 'tall' | 'flat' | 'bare' | 'staggered' | 'icons';

export interface AgentsLayout {
  readonly y: number;
  readonly height: number;
  /** Counted from `y`: the line that leads to the API server, and the top of the row below it. */
  readonly busY: number;
  readonly rowY: number;
  /** The free height below that row. */
  readonly below: number;
  readonly form: Form;
}

export interface Agent {
  readonly id: string;
  readonly name: string;
  /** It acts, is down, is selected or has a switch, so its name is the last to go. */
  readonly isSubject: boolean;
  /** It acts or is down, so its name comes before that of another subject. */
  readonly isUrgent: boolean;
  readonly hasSwitch: boolean;
}

export interface PlacedAgent extends Agent {
  readonly area: Rect;
  /** The line at whose end its switch stands. */
  readonly head: Rect;
  /** The place of its icon. */
  readonly sign?: Rect;
  /** The middle of its name, inside its area or else below it. */
  readonly title?: Point;
  readonly caption?: Point;
}

export interface AgentsRoom {
  /** Of the narrowest node. */
  readonly width: number;
  readonly isLow: boolean;
  readonly hasBus: boolean;
  readonly hasSwitches: boolean;
}

const HEIGHTS: Readonly<Record<Form, number>> = {
  tall: px(58),
  flat: px(32),
  bare: px(44),
  staggered: px(60),
  icons: px(42),
};
const BELOW: Readonly<Record<Form, number>> = {
  tall: px(12),
  flat: px(8),
  bare: px(4),
  staggered: px(4),
  icons: px(2),
};
const BUS = { usual: px(26), low: px(18), none: 4 };
const BADGE = { usual: px(24), small: px(20) };
const PADDING = px(SPACE[2]);
/** Between two agents, and at the node's sides. */
const SPACING = { least: px(5), most: px(SPACE[2]), side: px(SPACE[3]) };
const WIDEST = px(170);
const SWITCH_ROOM = SWITCH - 6;

export const agentName = (id: string): string => ({ containerd: TEXT.plane.runtime, cni: 'CNI' })[id] ?? id;

export const hasCards = (form: Form): boolean => form === 'tall' || form === 'flat';

const nameWidth = (name: string): number => widthOf(name, true, FINE);
const sum = (all: readonly number[]): number => all.reduce((total, one) => total + one, 0);
const fits = (widths: readonly number[], room: number): boolean =>
  sum(widths) + (widths.length + 1) * SPACING.least <= room;

function leastWidth(form: Form, name: string, hasSwitch: boolean): number {
  const extra = hasSwitch ? SWITCH_ROOM : 0;
  if (form === 'flat') return nameWidth(name) + 2 * PADDING + extra;
  if (form === 'icons' || form === 'staggered') return BADGE.small + extra;
  return Math.max(nameWidth(name), BADGE.usual + extra) + (form === 'tall' ? 2 * PADDING : 0);
}

export function agentsLayoutOf(
  names: readonly string[],
  { width, isLow, hasBus, hasSwitches }: AgentsRoom,
): AgentsLayout {
  const hasRoom = (form: Form): boolean =>
    fits(
      names.map((name) => leastWidth(form, name, hasSwitches)),
      width,
    );
  // Two names share the upper line, and the one between them has the lower.
  const isStaggered =
    hasBus &&
    !isLow &&
    !hasSwitches &&
    names.length === 3 &&
    fits(names.filter((_, i) => i !== 1).map(nameWidth), width - px(SPACE[4]));
  const form = ([isLow ? 'flat' : 'tall', 'bare'] as const).find(hasRoom) ?? (isStaggered ? 'staggered' : 'icons');
  const bus = BUS[hasBus ? (isLow ? 'low' : 'usual') : 'none'];
  const own = HEIGHTS[form] + BELOW[form];
  // Icons take the height of cards where they can, which keeps the line to the API server straight.
  const air = form !== 'tall' && !isLow && hasBus ? HEIGHTS.tall + BELOW.tall - own : 0;
  const height = bus + (names.length > 0 ? own + air : 0);
  return { y: 0, height, busY: bus / 2 - px(4), rowY: bus + 0.6 * air, below: BELOW[form], form };
}

/** Places the agents of the node that has this area. They share its spare width equally. */
export function agentRow(agents: readonly Agent[], { y, rowY, form }: AgentsLayout, node: Rect): PlacedAgent[] {
  const least = agents.map(({ name, hasSwitch }) => leastWidth(form, name, hasSwitch));
  const gap = clamp((node.width - sum(least)) / (agents.length + 1), 0, hasCards(form) ? SPACING.most : SPACING.least);
  const inner = node.width - sum(least) - (agents.length - 1) * gap;
  const spare = (inner - 2 * Math.min(hasCards(form) ? SPACING.side : gap, inner / 2)) / agents.length;
  const widths = least.map((width) => Math.min(Math.max(WIDEST, width), width + spare));
  let x = centre(node).x - (sum(widths) + (agents.length - 1) * gap) / 2;
  const row = agents.map((agent, i) => {
    const area = rect(x, y + rowY, widths[i] as number, HEIGHTS[form]);
    x = right(area) + gap;
    return form === 'flat' ? flat(agent, area, spare >= BADGE.small + PADDING) : stacked(agent, area, form);
  });
  if (form === 'staggered') return row.map((one, i) => ({ ...one, caption: captionOf(one, node, i % 2) }));
  return form === 'icons' ? withCaptions(row, node) : row;
}

const CAPTION_LINE = px(17);

function captionOf({ name, area }: PlacedAgent, node: Rect, line: number): Point {
  const margin = nameWidth(name) / 2 + PADDING;
  const x = clamp(centre(area).x, node.x + margin, right(node) - margin);
  return point(x, bottom(area) + px(10) + line * CAPTION_LINE);
}

function flat(agent: Agent, area: Rect, hasIcon: boolean): PlacedAgent {
  const icon = hasIcon ? BADGE.small + PADDING : 0;
  const { x, y } = centre(area);
  const start = x - (icon + nameWidth(agent.name) + (agent.hasSwitch ? SWITCH_ROOM : 0)) / 2;
  const sign = hasIcon ? around(point(start + BADGE.small / 2, y), BADGE.small) : undefined;
  return { ...agent, area, head: area, sign, title: point(start + icon + nameWidth(agent.name) / 2, y) };
}

function stacked(agent: Agent, whole: Rect, form: Form): PlacedAgent {
  const size = form === 'icons' && agent.hasSwitch ? BADGE.small : BADGE.usual;
  const top = whole.y + (form === 'tall' ? PADDING : 0);
  const width = Math.min(whole.width, size + (agent.hasSwitch ? SWITCH_ROOM + 4 : 0));
  const head = rect(centre(whole).x - width / 2, top, width, BADGE.usual);
  const sign = rect(head.x, centre(head).y - size / 2, size, size);
  if (form === 'icons' || form === 'staggered')
    return { ...agent, area: { ...whole, height: BADGE.usual }, head, sign };
  return {
    ...agent,
    area: whole,
    head,
    sign,
    title: point(centre(whole).x, bottom(head) + px(form === 'tall' ? 12 : 10)),
  };
}

/** Where two names would not fit side by side, kube-proxy's is shortened. */
const shortened = (agent: PlacedAgent): PlacedAgent =>
  agent.id === 'kube-proxy' ? { ...agent, name: 'proxy' } : agent;

function withCaptions(whole: readonly PlacedAgent[], node: Rect): PlacedAgent[] {
  const end = right(node) - px(SPACE[1]);
  let start = node.x + px(SPACE[1]);
  const roomFor = (agents: readonly PlacedAgent[]): number =>
    sum(agents.map(({ name }) => nameWidth(name) + SPACING.least));
  const isTight = start + roomFor(whole.filter(({ isUrgent }) => isUrgent)) - SPACING.least > end;
  const row = isTight ? whole.map(shortened) : whole;
  const subjects = row.filter(({ isSubject }) => isSubject);
  const named: PlacedAgent[] = [];
  for (const one of subjects.toSorted((a, b) => Number(b.isUrgent) - Number(a.isUrgent)))
    if (start + roomFor(named) + nameWidth(one.name) <= end) named.push(one);
  return row.map((one, i) => {
    if (!named.includes(one)) return one;
    const half = nameWidth(one.name) / 2;
    const later = roomFor(row.slice(i + 1).filter((other) => named.includes(other)));
    const x = clamp(centre(one.area).x, start + half, end - later - half);
    start = x + half + SPACING.least;
    return { ...one, caption: point(x, bottom(one.area) + px(10)) };
  });
}
