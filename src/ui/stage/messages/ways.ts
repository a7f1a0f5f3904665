import type { MessageView } from '../../../model/cluster.ts';
import { hueOf } from '../../kit/hues.ts';
import { componentOf } from '../../session/keys.ts';
import { bottom, type Path, type Point, type Rect, right } from '../geometry.ts';
import type { Route, Routes } from '../routes.ts';

/** A line between two parts, with all that goes over it in one beat, in the order in which it was sent. */
export interface Way {
  /** In the direction of the first message. */
  readonly path: Route;
  readonly hue: string;
  readonly messages: readonly MessageView[];
}

/** The hue of whoever talks with the API server: that one is on every line, and would make all the same. */
export function hueOfMessage({ from, to }: Pick<MessageView, 'from' | 'to'>): string {
  const sender = componentOf(from);
  return hueOf(sender === 'apiserver' || sender === 'load-balancer' ? componentOf(to) : sender);
}

/** The lines that messages travel; request and answer share one. */
export function waysOf(messages: readonly MessageView[], routes: Routes): readonly Way[] {
  const ways = new Map<string, { path: Route; hue: string; messages: MessageView[] }>();
  for (const message of messages) {
    const path = routes.between(message.from, message.to);
    if (path === undefined) continue;
    const ends = endsOf(path);
    const known = ways.get(ends);
    if (known === undefined) ways.set(ends, { path, hue: hueOfMessage(message), messages: [message] });
    else known.messages.push(message);
  }
  return [...ways.values()];
}

/** The same for a line and for its way back. */
export const endsOf = ({ points }: Path): string =>
  [points[0]!, points.at(-1)!]
    .map(({ x, y }) => `${x},${y}`)
    .toSorted()
    .join(' ');

/** Whether a message goes against the direction of its way. */
export function isBack({ messages: [first] }: Way, { from, to }: MessageView): boolean {
  return from !== first?.from && to !== first?.to;
}

/** Whether any piece of a line, all of them level or upright, lies in a rectangle. */
export function crosses({ points }: { readonly points: readonly Point[] }, area: Rect): boolean {
  return points.some((to, i) => {
    const from = points[i - 1] ?? to;
    return (
      Math.min(from.x, to.x) < right(area) &&
      Math.max(from.x, to.x) > area.x &&
      Math.min(from.y, to.y) < bottom(area) &&
      Math.max(from.y, to.y) > area.y
    );
  });
}
