/** What a node's rules, and the calls to them, leave of its width for the pods of a row. */

import { type Rect, rect, right } from '../../kit/geometry.ts';
import { px } from '../../kit/sheet/units.ts';
import { GAP } from '../measures.ts';
import type { Layout, PlacedColumn } from './index.ts';
import type { PlacedRow } from './rows.ts';
import { CARD, opensBesideIn } from './rules.ts';

export interface CellRoom {
  /** They run down the left side of each node. */
  readonly hasCalls: boolean;
  /** So much of each node's right side is kept free. */
  readonly reserved: number;
}

export interface PodRoom {
  readonly whole: Rect;
  /** The part of it that stays free when a rule opens downwards. Absent where none does. */
  readonly besideCard?: Rect;
  /** From the start of the whole room to a pod that has its name beside it. */
  readonly indent: number;
  /** The line that words keep clear of, if calls or pipes come down there. */
  readonly ruleX?: number;
}

const MARGIN = 6;
const NARROW_NODE = 200;
const WIDE_NODE = 300;
/** The arrow from kube-proxy to its card runs here. */
const FOR_ARROW = px(24);
const PAST_ARROW = px(34);
const INDENT = { beside: 60, usual: 40, thin: 24 };

export function podRoomIn(layout: Layout, row: PlacedRow, column: PlacedColumn, given: CellRoom): PodRoom {
  const { area, ruleX, isPool } = column;
  const { form, cardWidth, hasCards } = layout.rules;
  const isLone = layout.rows.length === 1;
  const isBelowCards = hasCards && form !== 'dots' && isLone;
  const isIndented = given.hasCalls || (layout.hasRuleDots && !isLone && !layout.isOnAxis);
  const from = (x: number): Rect => rect(x, row.cells.y, right(area) - MARGIN - given.reserved - x, row.cells.height);
  const whole = from(
    isIndented
      ? ruleX + (area.width < NARROW_NODE ? -2 : 14)
      : area.x + (layout.isOnAxis ? MARGIN : isBelowCards ? FOR_ARROW : GAP),
  );

  const [ofThin, most] = isIndented ? [INDENT.usual, INDENT.beside] : [INDENT.thin, INDENT.usual];
  const usual = row.isStrung && area.width < WIDE_NODE ? 0 : row.isThin ? ofThin : Math.min(0.14 * whole.width, most);
  const isBelowDots = layout.hasRuleDots && !isBelowCards && !isIndented;
  const pastDots = isBelowDots ? Math.min(ruleX + INDENT.thin - whole.x, 0.3 * whole.width) : 0;
  const opensRules = opensBesideIn(layout.rules, row) && !row.isThin && !isPool;
  return {
    whole,
    besideCard: opensRules ? from(area.x + CARD.margin + cardWidth + px(given.hasCalls ? 14 : 6)) : undefined,
    indent: Math.max(usual, pastDots, layout.isOnAxis && form === 'above' ? PAST_ARROW : 0),
    ruleX: isIndented ? ruleX : undefined,
  };
}
