import type { Mark } from './frame.ts';

/** Replaces the marks whose commands have failed since they were reported. */
export function withFailures(marks: readonly Mark[], failed: readonly Mark[] | undefined): readonly Mark[] {
  return failed ? marks.map((mark) => failed.find(({ messageId }) => messageId === mark.messageId) ?? mark) : marks;
}
