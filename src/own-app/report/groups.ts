import { groupedBy } from '../../model/grouped.ts';

/** In the order in which their first items come. */
export const groupsOf = <T>(items: readonly T[], keyOf: (item: T) => string): [T, ...T[]][] => [
  ...groupedBy(items, keyOf).values(),
];
