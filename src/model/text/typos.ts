/** Whether two words are the same but for one letter that is added, left out, changed or moved. */
export function areOneTypoApart(one: string, other: string): boolean {
  if (Math.abs(one.length - other.length) > 1) return false;
  const forms = withOneLess(other);
  return withOneLess(one).some((form) => forms.includes(form));
}

/** The word itself, and the word without each of its letters. */
const withOneLess = (word: string): string[] => [
  word,
  ...[...word].map((_, i) => word.slice(0, i) + word.slice(i + 1)),
];
