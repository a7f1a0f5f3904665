import english from '../../languages/en/homework.json' with { type: 'json' };
import { catalogue } from '../../words/catalogue.ts';
import { withStop } from '../../words/writing.ts';
import type { Doubt, WrongWork } from '../format/calls.ts';
import { itemsOf } from '../format/homework.ts';
import type { Lesson } from '../format/lesson.ts';

export const TEXT = catalogue('homework', english);

export function textOfDoubt(doubt: Doubt): string {
  const { kind, about, part, passedBy = [], tighter, additions = [] } = doubt;
  if (kind !== 'wrong-work' && kind !== 'wrong-fix') return TEXT.doubts[kind](doubt);
  const ways = passedBy.map(textOfWork).join('; ');
  const sentences = [part && TEXT.wrongWork.repeats(about, part), ways && TEXT.wrongWork.passes(about, ways)];
  const advice = [
    tighter && TEXT.wrongWork.instead(tighter),
    additions.length > 0 && TEXT.wrongWork.add(additions.join('\n')),
  ].filter(Boolean);
  return [...sentences, advice.join('\n') || TEXT.wrongWork.split].filter(Boolean).join(' ');
}

function textOfWork(work: WrongWork): string {
  const text = TEXT.wrongWork[work.what](work);
  return work.commands === undefined || text.includes(work.commands) ? text : TEXT.wrongWork.typed(text, work.commands);
}

/** "Question 3", for a stop whose name only repeats what it asks, as those from the editor's forms do. */
export function numberedHeadingAt(lesson: Lesson, index: number): string | undefined {
  const name = lesson.stops[index]?.name ?? '';
  const item = itemsOf(lesson).find(({ stop }) => stop === index);
  const asked = withStop(item?.text.replaceAll('`', '') ?? '');
  const isRepeated = asked.startsWith(name.endsWith('…') ? name.slice(0, -1) : withStop(name));
  return item && isRepeated ? TEXT.items[item.kind](String(index + 1)) : undefined;
}
