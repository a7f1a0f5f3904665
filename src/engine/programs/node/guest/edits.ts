/** Replaces the source from `start` up to `end`. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** The line breaks of what is replaced are kept, so that errors name the right lines. */
export function edited(source: string, edits: readonly Edit[]): string {
  let result = '';
  let done = 0;
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    result += source.slice(done, start) + text + source.slice(start, end).replace(/[^\n]/g, '');
    done = end;
  }
  return result + source.slice(done);
}
