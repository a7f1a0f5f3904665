/** A chart often runs one program as many workers, which all make the same calls. They share their arrows. */

/** The groups of `least` or more that have the same signature. What has none stays alone. */
export function twinsAmong<One>(
  all: readonly One[],
  signatureOf: (one: One) => string | undefined,
  least: number,
): One[][] {
  const groups = new Map<string, One[]>();
  for (const one of all) {
    const signature = signatureOf(one);
    if (signature !== undefined && groups.get(signature)?.push(one) === undefined) groups.set(signature, [one]);
  }
  return [...groups.values()].filter(({ length }) => length >= least);
}
