import { choiceAt, type HandIn, type Item, isWithheld, itemsOf, writtenAt } from '../../../lessons/format/homework.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';

export interface OpenItem extends Item {
  readonly why: 'unanswered' | 'skipped' | 'undone' | 'unchecked';
}

/** What is missing in the stops that a student has seen. Of a withheld condition the page knows only whether it was tried. */
export function openItemsOf(lesson: Lesson, work: HandIn, doneLabels: readonly string[]): OpenItem[] {
  return itemsOf(lesson).flatMap((item): OpenItem[] => {
    const { kind, stop } = item;
    if (stop >= work.stops.length) return [];
    if (item.isWritten) return writtenAt(work, stop) ? [] : [{ ...item, why: 'unanswered' }];
    if (kind === 'question') return choiceAt(work, stop).answer === undefined ? [{ ...item, why: 'unanswered' }] : [];
    if (doneLabels.includes(item.label)) return [];
    if (!work.stops[stop]?.inputs?.length) return [{ ...item, why: 'skipped' }];
    return [{ ...item, why: canBeTicked(lesson, item) ? 'undone' : 'unchecked' }];
  });
}

function canBeTicked({ stops }: Lesson, { kind, stop, mark }: Item): boolean {
  const { tasks, goal } = stops[stop] ?? {};
  return kind !== 'question' && !isWithheld((goal ?? tasks?.[mark])?.until);
}

export const ticksOf = (lesson: Lesson, doneLabels: readonly string[]): HandIn['ticks'] =>
  Object.fromEntries(
    itemsOf(lesson)
      .filter((item) => canBeTicked(lesson, item))
      .map(({ label }) => [label, doneLabels.includes(label)]),
  );
