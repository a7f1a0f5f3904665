import type { Lesson } from '../../../model/lessons/lesson.ts';
import { Prose } from '../../features/lesson/Prose.tsx';
import { type LessonState, stopOf } from '../../features/lesson/store.ts';
import { useLesson } from '../../features/lesson/use-lesson.ts';
import { Icon } from '../../kit/icons.tsx';
import { Commands } from './Commands.tsx';
import { addressOf, type PageData, standingOf } from './catalogue.ts';
import { ExplainedIn } from './ExplainedIn.tsx';
import { Sheet } from './Sheet.tsx';
import { useFocus } from './step/use-focus.ts';
import { TEXT } from './text.ts';

/** The stops whose questions were not answered rightly. */
export const missedOf = ({ lesson, answers }: LessonState): number[] =>
  lesson?.stops.flatMap(({ question }, i) => (question && !question.answers[answers[i] ?? -1]?.right ? i : [])) ?? [];

/** What a lesson has shown, and where to go next. */
export function End({ data, lesson }: { readonly data: PageData; readonly lesson: Lesson }) {
  const state = useLesson((all) => all);
  const answered = Object.keys(state.answers).map(Number);
  const right = answered.filter((index) => !missedOf(state).includes(index));
  const { learned, commands } = lesson;
  useFocus('end');
  return (
    <Sheet title={TEXT.end.title(lesson.title)}>
      <p className="about">
        {answered.length > 0 && TEXT.end.score(right.length, answered.length)} {data.id && TEXT.end.comesBack}
      </p>
      {learned && (
        <section className="learned">
          <h2>{TEXT.end.learned}</h2>
          <ul>
            {learned.map((text) => (
              <li key={text}>
                <Icon name="check" />
                <span>
                  <Prose text={text} />
                </span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {commands && <Commands title={TEXT.end.commands} commands={commands} />}
      <p className="ways">
        <NextLesson data={data} />
        {commands && data.id && <a href="index.html#cheat-sheet">{TEXT.cheatSheet.title}</a>}
        {standingOf(data).after && <a href="index.html">{TEXT.end.home}</a>}
      </p>
      <ExplainedIn data={data} lesson={lesson} />
      {!learned && <Recap state={state} />}
    </Sheet>
  );
}

/** A lesson that does not say what was learned ends with the conclusions of its steps. */
function Recap({ state }: { readonly state: LessonState }) {
  return (
    <div className="recap">
      {state.lesson?.stops.map((_, i) => {
        const { name, say } = stopOf(state, i) ?? {};
        return (
          say && (
            <section key={name}>
              <h2>{name}</h2>
              <p>
                <Prose text={say} />
              </p>
            </section>
          )
        );
      })}
    </div>
  );
}

/** On to the next lesson of the course, or back. */
export function NextLesson({ data }: { readonly data: PageData }) {
  const { after } = standingOf(data);
  return (
    <a className="press" href={after ? addressOf(after.id) : 'index.html'} data-focus="">
      {after ? TEXT.end.next(after.title) : TEXT.end.home}
    </a>
  );
}
