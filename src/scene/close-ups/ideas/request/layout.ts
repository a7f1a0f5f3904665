/** Where the stations of a request stand. */
import { type Point, point, rect } from '../../../kit/geometry.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';

export interface PodPlace {
  readonly tile: Point;
  readonly size: number;
  /** The two ports on its edge: the one that is asked for in vain, and the one that is open. */
  readonly closed: Point;
  readonly open: Point;
}

const WIDE = {
  terminal: rect(16, 404, 540, 124),
  dns: rect(16, 36, 316, 74),
  sender: point(76, 270),
  senderName: point(16, 200),
  service: rect(250, 130, 340, 184),
  port: point(334, 270),
  targetPort: point(506, 270),
  /** Where requests are turned away in front of the Service, and where its pipe forks. */
  gate: point(224, 270),
  fork: point(612, 270),
  cause: point(16, 352),
  more: point(872, 510),
};

const NARROW: typeof WIDE = {
  terminal: rect(8, 4, 464, 112),
  dns: rect(150, 124, 322, 74),
  sender: point(48, 166),
  senderName: point(72, 220),
  service: rect(100, 244, 372, 164),
  port: point(190, 372),
  targetPort: point(382, 372),
  gate: point(74, 372),
  fork: point(382, 430),
  cause: point(8, 432),
  more: point(240, 572),
};

export const layoutOf = (sheet: Sheet): typeof WIDE => sheet.by(WIDE, NARROW);

export function podPlace(sheet: Sheet, i: number, count: number): PodPlace {
  if (sheet.isNarrow) {
    const x = count === 1 ? 300 : 122 + i * 236;
    return { tile: point(x, 562), size: 80, closed: point(x + 47, 508), open: point(x - 47, 508) };
  }
  const y = count === 1 ? 242 : 128 + i * 228;
  return { tile: point(872, y), size: 124, closed: point(782, y - 28), open: point(782, y + 28) };
}

/** From the sender to the Service's port, or to another point at that height. */
export function wayIn(sheet: Sheet, end: Point = layoutOf(sheet).gate): Point[] {
  const { sender } = layoutOf(sheet);
  return sheet.isNarrow ? [sender, point(sender.x, end.y), end] : [sender, end];
}

/** From the sender to a port of a pod, where no Service is. */
export function wayStraight(sheet: Sheet, to: Point): Point[] {
  const { sender } = layoutOf(sheet);
  return sheet.isNarrow ? [...wayIn(sheet, point(to.x, 444)), to] : [sender, ...wayOn(sheet, to)];
}

/** From the Service to a port of a pod. */
export function wayOn(sheet: Sheet, to: Point): Point[] {
  const { targetPort, fork } = layoutOf(sheet);
  const corners = sheet.isNarrow
    ? [point(fork.x, 444), point(to.x, 444)]
    : [point(fork.x + 12, fork.y), point(fork.x + 12, to.y)];
  return [targetPort, ...(to.y === targetPort.y ? [] : corners), to];
}
