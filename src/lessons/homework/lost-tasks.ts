/** The tasks that a hand-in of an earlier release loses under today's rules, so that the teacher can decide about them. */

import { withStop } from '../../words/writing.ts';
import type { Check, Grade } from '../format/calls.ts';
import { type HandIn, type Item, isOfEarlierRules, itemsOf } from '../format/homework.ts';
import type { Lesson } from '../format/lesson.ts';
import { textOfFailure } from './attempt-text.ts';
import { causesOf, lineOf, reasonBeyond } from './check-lines.ts';
import { TEXT } from './homework-text.ts';

export interface LostTask {
  readonly item: Item;
  /** The student saw it ticked off. Otherwise the file does not say. */
  readonly wasTicked: boolean;
  /** What has happened and why, for the teacher. */
  readonly note: string;
}

/**
 * Those that the student saw ticked off. The first hand-ins record no ticks, and the page shows none for a withheld
 * condition. Such a task is named if the student has worked on it, and it fails for a reason that is new.
 */
export function lostTasksOf(lesson: Lesson, work: HandIn, { done, checks }: Grade): LostTask[] {
  if (!isOfEarlierRules(work)) return [];
  return itemsOf(lesson).flatMap((item, i) => {
    const { kind, label, stop, mark } = item;
    const tick = work.ticks?.[label];
    const mayHaveCounted = tick ?? (work.stops[stop]?.inputs?.length && checks[i]?.some(failsByNewRule));
    if (kind === 'question' || done[i] || !mayHaveCounted) return [];
    const reason = reasonIn(checks[i], lesson.stops[stop]?.tasks?.[mark]?.afterPrevious);
    const note = TEXT.lost[tick ? 'ticked' : 'unknown'](TEXT.items[kind](label), reason);
    return { item, wasTicked: tick === true, note };
  });
}

const isAboutCommands = ({ condition }: Check): boolean => (condition.ran ?? condition.output) !== undefined;

/** Earlier releases did not ask a fix to last, read commands by their text, and pulled any image. */
const failsByNewRule = (check: Check): boolean =>
  !check.isMet && (check.failure !== undefined || isAboutCommands(check) || check.cause?.why === 'image');

function reasonIn(checks: readonly Check[] | undefined, afterPrevious?: boolean): string {
  if (checks === undefined) return TEXT.lost.unreached;
  const unmet = checks.filter(({ isMet }) => !isMet);
  const failure = unmet.find((check) => check.failure)?.failure;
  if (failure) return failure.why === 'early' ? TEXT.lost.early : withStop(textOfFailure(failure));
  const sentences = [
    ...unmet.map((check) => TEXT.lost.unmet(lineOf(check))),
    ...causesOf(unmet, true),
    unmet.some(isAboutCommands) && TEXT.lost.pretended,
    reasonBeyond(checks, afterPrevious),
  ];
  return sentences.filter(Boolean).join(' ');
}
