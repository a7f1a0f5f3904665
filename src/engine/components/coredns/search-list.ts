/** Names with fewer dots are tried with the search list first (`ndots:5`). */
const NDOTS = 5;

/** Full names to try, in the resolver's order. */
export function candidates(name: string, searches: readonly string[]): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const searched = searches.map((domain) => `${name}.${domain}`);
  return name.split('.').length - 1 >= NDOTS ? [name, ...searched] : [...searched, name];
}
