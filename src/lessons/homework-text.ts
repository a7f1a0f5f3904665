import english from '../languages/en/homework.json' with { type: 'json' };
import type { Doubt } from '../model/lessons/calls.ts';
import { itemsOf } from '../model/lessons/homework.ts';
import type { Lesson } from '../model/lessons/lesson.ts';
import { catalogue } from '../words/catalogue.ts';

export const TEXT = catalogue('homework', english);

export function textOfDoubt(doubt: Doubt): string {
  const { kind, about, part, passedBy = [], tighter = '' } = doubt;
  if (kind !== 'wrong-work') return TEXT.doubts[kind](doubt);
  const ways = passedBy.map((work) => TEXT.wrongWork[work.what](work)).join('; ');
  const sentences = [
    part && TEXT.wrongWork.repeats(about, part),
    ways && TEXT.wrongWork.passes(about, ways),
    TEXT.wrongWork.instead(tighter),
  ];
  return sentences.filter(Boolean).join(' ');
}

/** "Question 3", for a stop whose name only repeats what it asks, as those from the editor's forms do. */
export function numberedHeadingAt(lesson: Lesson, index: number): string | undefined {
  const name = lesson.stops[index]?.name ?? '';
  const item = itemsOf(lesson).find(({ stop }) => stop === index);
  const asked = `${item?.text.replaceAll('`', '')}.`;
  const isRepeated = asked.startsWith(name.endsWith('…') ? name.slice(0, -1) : `${name}.`);
  return item && isRepeated ? TEXT.items[item.kind](String(index + 1)) : undefined;
}
