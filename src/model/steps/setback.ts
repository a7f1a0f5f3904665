/** Why a lesson cannot go on. */
export interface Setback {
  readonly why: 'never' | 'refused' | 'not-found';
  /** The field of the stop: `until`, `prepare[2]`. */
  readonly path: string;
  /** The condition, or what the cluster said. */
  readonly what: string;
  /** How many there were in the end. */
  readonly found?: number;
  /** What the cluster has instead, for the author of the lesson. */
  readonly instead?: string;
}

/** A lesson cannot go on. */
export class SetbackError extends Error {
  override name = 'SetbackError';
  readonly setback: Setback;

  constructor(setback: Setback) {
    super(
      `${setback.path}: ${setback.why}: ${setback.what}${setback.found === undefined ? '' : ` (found ${setback.found})`}`,
    );
    this.setback = setback;
  }
}

/** Undefined if the work ends in a setback. */
export function unlessStuck<T>(go: () => T): T | undefined {
  try {
    return go();
  } catch (error) {
    if (error instanceof SetbackError) return undefined;
    throw error;
  }
}
