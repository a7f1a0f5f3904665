/** How wide a letter of 12 px is on average. */
const LETTER = 6.15;

/** The first of several wordings that has room in a line of 12 px type: words are left out, never cut. */
export const fitting = (wordings: readonly string[], width: number): string | undefined =>
  wordings.find((wording) => wording.length * LETTER <= width);
