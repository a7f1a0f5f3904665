/** Chooses among the marks of the releases that may have made a hand-in. */
import type { Grade } from '../format/calls.ts';
import type { HandIn, Item } from '../format/homework.ts';

/**
 * The first release that would have shown the student the ticks in their file. Its marks name the items on which
 * another such release disagrees. `grades` begins with the likeliest.
 */
export function likeliestOf(grades: readonly Grade[], items: readonly Item[], { ticks = {} }: HandIn): Grade {
  const disputed = [...items.entries()].filter(([i]) => new Set(grades.map(({ done }) => done[i])).size > 1);
  const fitting = grades.filter(({ done }) => disputed.every(([i, { label }]) => ticks[label] !== !done[i]));
  const [chosen, ...others] = (fitting.length > 0 ? fitting : grades) as [Grade, ...Grade[]];
  const open = disputed.flatMap(([item]) => {
    const other = others.find(({ done }) => done[item] !== chosen.done[item]);
    return other ? { item, rules: other.rules } : [];
  });
  return open.length > 0 ? { ...chosen, disputed: open } : chosen;
}
