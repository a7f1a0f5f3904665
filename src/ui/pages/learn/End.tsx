import type { Lesson } from '../../../lessons/format/lesson.ts';
import { DeletionNotice } from '../../kit/backup/BackupControls.tsx';
import { Icon } from '../../kit/icons.tsx';
import { Prose } from '../../kit/Prose.tsx';
import { type LessonState, stopOf } from '../../lessons/player/store.ts';
import { useLesson } from '../../lessons/player/use-lesson.ts';
import { Article } from './Article.tsx';
import { Commands } from './Commands.tsx';
import { addressOf, OPERATOR_LESSONS, type PageData, standingOf } from './catalogue.ts';
import { ExplainedIn } from './ExplainedIn.tsx';
import { OwnOperator } from './OwnOperator.tsx';
import { PROGRESS_BACKUP } from './progress/backup.ts';
import { predictionsIn } from './progress/solved.ts';
import { Cheer } from './stars/Cheer.tsx';
import { OwnShop } from './stars/OwnShop.tsx';
import { FinalScore } from './stars/Score.tsx';
import { FreePlay } from './stop/FreePlay.tsx';
import { useFocus } from './stop/use-focus.ts';
import { TEXT } from './text.ts';

/** What a lesson has shown, and where to go next. */
export function End({ data, lesson }: { readonly data: PageData; readonly lesson: Lesson }) {
  const state = useLesson((all) => all);
  const answered = Object.values(predictionsIn(state));
  const right = answered.filter(Boolean);
  const { learned, commands } = lesson;
  useFocus('end');
  return (
    <Article title={TEXT.end.title(lesson.title)} above={<Applause place={standingOf(data).place} />}>
      <FinalScore lesson={lesson} />
      {answered.length > 0 && <p className="about">{TEXT.end.score(right.length, answered.length)}</p>}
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
      <p className="ways">
        <NextLesson data={data} />
        <FreePlay />
        {commands && data.id && <a href="index.html#cheat-sheet">{TEXT.cheatSheet.title}</a>}
        {standingOf(data).after && <a href="index.html">{TEXT.end.home}</a>}
      </p>
      <DeletionNotice backup={PROGRESS_BACKUP} />
      {commands && <Commands title={TEXT.end.commands} commands={commands} />}
      {data.id && answered.length > 0 && <p>{TEXT.end.comesBack}</p>}
      <ExplainedIn data={data} lesson={lesson} />
      {!learned && <Recap state={state} />}
    </Article>
  );
}

function Applause({ place }: { readonly place: string | undefined }) {
  return (
    <div className="applause">
      <OwnShop />
      <Cheer />
      {place && <p>{place}</p>}
    </div>
  );
}

/** A lesson that does not say what was learned ends with the conclusions of its stops. */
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
  if (data.id === OPERATOR_LESSONS.last) return <OwnOperator />;
  return (
    <a className="press" href={after ? addressOf(after.id) : 'index.html'} data-focus="">
      {after ? TEXT.end.next(after.title) : TEXT.end.home}
    </a>
  );
}
