/** `Map.groupBy`, which Node 20 lacks. */
export function groupBy<T, Key>(all: readonly T[], groupOf: (one: T) => Key): Map<Key, [T, ...T[]]> {
  const groups = new Map<Key, [T, ...T[]]>();
  for (const one of all) {
    const key = groupOf(one);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [one]);
    else group.push(one);
  }
  return groups;
}

export const distinct = <T>(all: readonly T[]): T[] => [...new Set(all)];

export const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
