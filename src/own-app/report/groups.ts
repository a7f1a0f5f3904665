import { groupBy } from '../../model/lists.ts';

/** In the order in which their first items come. */
export const groupsOf = <T>(items: readonly T[], keyOf: (item: T) => string): [T, ...T[]][] => [
  ...groupBy(items, keyOf).values(),
];
