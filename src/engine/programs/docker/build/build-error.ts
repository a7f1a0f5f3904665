/** The first and the last line of an instruction, counted from 1. */
export type Lines = readonly [first: number, last: number];

/** Why a build has failed, in BuildKit's words. `note` is a sentence of Orrery's that follows them. */
export class BuildError extends Error {
  constructor(
    message: string,
    public lines?: Lines,
    readonly note?: string,
  ) {
    super(message);
  }
}

/** Does the work, and blames these lines for an error that has none yet. */
export function blaming<T>(lines: Lines, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof BuildError) error.lines ??= lines;
    throw error;
  }
}

export const parseError = (lines: Lines, why: string): BuildError =>
  new BuildError(`dockerfile parse error on line ${lines[0]}: ${why}`, lines);

/** As Go's `%q`. */
export const inQuotes = (text: string): string => JSON.stringify(text);
