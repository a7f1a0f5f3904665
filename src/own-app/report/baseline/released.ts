/** The reports of earlier releases, as baselines of a drill. */
import type { SavedReport } from './saved-report.ts';

/** Whether a question counts as open in a report whose release did not ask it. */
export function wasOpenUnasked(before: SavedReport, id: string, subject: string): boolean {
  const { questions, input = [], assumptions, volumes } = before;
  // The releases that named no volumes did not ask this either, and an unchanged app has to pass against their reports.
  if (id === 'literal' && volumes === undefined) return true;
  if (questions) return false;
  // The first release asked no questions, but it has listed what was uncalled and what its import had assumed.
  if (id === 'callers') return assumptions.uncalled?.includes(subject) === true;
  const assumed = input.filter((note) => note.startsWith('Assumed:')).flatMap((note) => note.split(/[,.:]?(?:\s|$)/));
  const name = subject.replace(/^\w+\//, '');
  return assumed.some((word) => word === name || word.startsWith(`${name}:`));
}
