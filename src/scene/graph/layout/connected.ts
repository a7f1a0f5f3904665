/** The sets of things that links join, each in the given order, and in the order of their first members. */
export function connected<One>(all: readonly One[], links: readonly (readonly [One, One])[]): One[][] {
  const sets = new Map(all.map((one) => [one, [one]]));
  for (const [from, to] of links) {
    const one = sets.get(from);
    const other = sets.get(to);
    if (one === other || !one || !other) continue;
    one.push(...other);
    for (const member of other) sets.set(member, one);
  }
  const places = new Map(all.map((one, i) => [one, i]));
  return [...new Set(sets.values())].map((set) => set.sort((a, b) => (places.get(a) ?? 0) - (places.get(b) ?? 0)));
}
