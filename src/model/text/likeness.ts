/** Texts that share more than this part differ by a slip of the pen. */
export const ALIKE = 0.5;

/** 1 for equal texts, and less the fewer letters they begin and end with alike. */
export function likenessOfTexts(one: string, other: string): number {
  if (one === other) return 1;
  let same = 0;
  while (one[same] !== undefined && one[same] === other[same]) same++;
  let end = 0;
  while (end < Math.min(one.length, other.length) - same && one.at(-1 - end) === other.at(-1 - end)) end++;
  return (same + end) / (Math.max(one.length, other.length) + 1);
}
