/** Replaces the source from `start` up to `end`. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
  /** It closes what another edit has opened, so it comes before whatever else begins at its place. */
  readonly closes?: boolean;
}

export const insertion = (at: number, text: string, closes = false): Edit => ({ start: at, end: at, text, closes });

/** The line breaks of what is replaced are kept, so that errors name the right lines. */
export function edited(source: string, edits: readonly Edit[]): string {
  const rank = (edit: Edit): number => (edit.closes ? 0 : edit.start === edit.end ? 1 : 2);
  let result = '';
  let done = 0;
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start || rank(a) - rank(b))) {
    result += source.slice(done, start) + text + source.slice(start, end).replace(/[^\n]/g, '');
    done = end;
  }
  return result + source.slice(done);
}
