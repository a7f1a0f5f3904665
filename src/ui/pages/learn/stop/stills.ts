/** The build draws the picture with which a lesson begins, so that a page can show it before it has an engine. */
import { type Lesson, viewAt } from '../../../../lessons/format/lesson.ts';
import { hasShopAt } from '../../../../lessons/format/tasks.ts';
import { isLessonMap } from '../../../../model/view-addresses.ts';

/** The picture's usual room beside the column of a laptop, and above that of a phone. */
export const STILL_ROOMS = { wide: { width: 828, height: 740 }, narrow: { width: 388, height: 448 } } as const;

/** A data script, and for a translation the English one that it builds on. Their paths begin in the folder of Learn. */
export function stillScriptsOf(id: string, language: string, layout: string): [name: string, basis?: string] {
  const scriptIn = (code: string): string => `stills/${code}-${id}-${layout}.js`;
  return language === 'en' ? [scriptIn('en')] : [scriptIn(language), scriptIn('en')];
}

/** Only a map that has its room to itself, is the same for every reader, and cannot give away an answer. */
export function hasStill(lesson: Lesson): boolean {
  const { goal, outage, exam, control, question, show } = lesson.stops[0] ?? {};
  const hasShopAbove = hasShopAt(lesson, 0) && !show?.includes('users');
  return (
    isLessonMap(viewAt(lesson, 0)) && !(lesson.vary || goal || outage || exam || control || question || hasShopAbove)
  );
}
