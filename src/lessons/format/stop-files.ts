import type { Files } from '../../model/steps/steps.ts';
import type { Lesson, Stop } from './lesson.ts';

/** The files that a stop shows in its editor. */
export const editedIn = ({ edit = [] }: Stop): readonly string[] => [edit].flat();

/** The lesson's files at a stop. One that an earlier stop has written, or let the reader edit, is never put back. */
export function filesAt({ stops, files = {} }: Lesson, index: number): Files {
  const writtenIn = ({ prepare = [], do: steps = [] }: Stop): string[] =>
    [...prepare, ...steps].flatMap((step) =>
      typeof step === 'object' && 'write' in step ? Object.keys(step.write) : [],
    );
  const edited = stops.slice(0, index).flatMap((stop) => [...editedIn(stop), ...writtenIn(stop)]);
  return Object.fromEntries(Object.entries(files).filter(([name]) => !edited.includes(name)));
}
