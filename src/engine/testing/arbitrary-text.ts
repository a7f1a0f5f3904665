import fc from 'fast-check';

/** Texts of the pieces that a grammar knows, in any order, with now and then any character. */
export const textOf = (pieces: readonly string[], between = '', maxLength = 12): fc.Arbitrary<string> =>
  fc
    .array(
      fc.oneof({ arbitrary: fc.constantFrom(...pieces), weight: 15 }, fc.string({ unit: 'binary', maxLength: 2 })),
      { maxLength, size: 'max' },
    )
    .map((parts) => parts.join(between));

/** One of some good texts, with a few of its stretches replaced by other pieces. */
export function damaged(texts: readonly string[], pieces: readonly string[]): fc.Arbitrary<string> {
  const edit = fc.tuple(fc.noBias(fc.nat()), fc.nat(6), textOf(pieces, '', 2));
  return fc.tuple(fc.constantFrom(...texts), fc.array(edit, { minLength: 1, maxLength: 3 })).map(([good, edits]) =>
    edits.reduce((text, [place, length, other]) => {
      const at = place % (text.length + 1);
      return text.slice(0, at) + other + text.slice(at + length);
    }, good),
  );
}

/** Checks something for many values, the same ones in every run. */
export function always<T>(given: fc.Arbitrary<T>, check: (value: T) => unknown): void {
  fc.assert(
    fc.property(given, (value) => void check(value)),
    { seed: 1, numRuns: 500 },
  );
}
