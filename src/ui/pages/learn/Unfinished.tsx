import type { ReactNode } from 'react';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { Icon } from '../../kit/icons.tsx';
import { TEXT as LESSON } from '../../lessons/player/text.ts';
import { Article } from './Article.tsx';
import { Commands } from './Commands.tsx';
import type { PageData } from './catalogue.ts';
import { NextLesson } from './End.tsx';
import { useFocus } from './stop/use-focus.ts';
import { TEXT } from './text.ts';

interface UnfinishedProps {
  readonly data: PageData;
  readonly lesson: Lesson;
  readonly unsolved: readonly number[];
  onChoose(index: number): void;
}

/** The end of a lesson in which stops were skipped. */
export function Unfinished({
  data,
  lesson: { title, stops, commands },
  unsolved,
  onChoose,
}: UnfinishedProps): ReactNode {
  useFocus('end');
  return (
    <Article title={TEXT.end.left(title, unsolved.length)}>
      <p className="about">{TEXT.end.skipped}</p>
      <div className="unsolved">
        {unsolved.map((i) => (
          <button key={i} type="button" data-focus="" onClick={() => onChoose(i)}>
            {LESSON.place(i + 1, stops.length, stops[i]?.name ?? '')} <Icon name="chevronRight" />
          </button>
        ))}
      </div>
      <p className="ways">
        <NextLesson data={data} />
      </p>
      {commands && <Commands title={TEXT.end.commands} commands={commands} />}
    </Article>
  );
}
