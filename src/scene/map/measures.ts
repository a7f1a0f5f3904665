/** The sizes that the layout and the drawing agree on, in the units of a sheet. */

import { bottom, type Rect, rect, right, type Size } from '../kit/geometry.ts';

export const MARGIN = 12;
export const GAP = 8;
/** The height of a line of text. */
export const LINE = 23;
/** React Flow's credit stands in the lower right corner. */
export const CREDIT = 18;

export const ALERT_INDENT = 34;
export const ALERT_LINES = 3;
export const USERS_HEIGHT = 90;
export const NODE_HEAD = 46;

export const BAND = 30;
export const BAR = { roomy: 34, thin: 25, line: 5 } as const;
/** The width of a bar that is only a tab before its row's heading. */
export const TAB_WIDTH = 46;
export const ENTRANCE_PITCH = 30;
export const CHIP_PITCH = 32;
/** The strip in a heading for pods without a node. */
export const WAITING_HEIGHT = 46;

export const CARD_INDENT = 38;
/** The wires of the nodes join this far below them, and rise this far from the control plane. */
export const TRUNK = 17;
export const RAIL = 9;

export const METER_PITCH = 40;
export const RULE_LINES = 4;
export const AGENT_PITCH = 36;
/** From this width of a column on, the kubelet and the runtime share a line. */
export const AGENTS_SIDE_BY_SIDE = 162;

/** Puts things side by side from the room's upper left corner, in as many lines as they need. */
export function flow<T>(all: readonly T[], room: Rect, sizeOf: (one: T) => Size): (T & { readonly area: Rect })[] {
  let { x, y } = room;
  let lineEnd = y;
  return all.map((one) => {
    const { width, height } = sizeOf(one);
    if (x > room.x && x + width > right(room)) {
      x = room.x;
      y = lineEnd + 4;
    }
    const area = rect(x, y, Math.min(width, room.width), height);
    x = right(area) + 6;
    lineEnd = Math.max(lineEnd, bottom(area));
    return { ...one, area };
  });
}
