import { groupBy } from '../../../model/lists.ts';
import type { Arrow, Link } from '../reading/parts.ts';
/** Makes one arrow of all that have the same two ends. */
export function distinctArrows(arrows: readonly Arrow[]): Arrow[] {
  const groups = groupBy(arrows, ({ from, to }) => `${from.id}>${to.id}`);
  return [...groups.values()].map((all) => ({ ...(all[0] as Arrow), links: linksOf(all) }));
}

export const linksOf = (arrows: readonly Arrow[]): Link[] => arrows.flatMap(({ links }) => links);
