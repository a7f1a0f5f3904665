import type { LessonGroup } from '../../../lessons/course/course.ts';
import type { Lesson, Stop } from '../../../lessons/format/lesson.ts';
import { variablesOf } from '../../../lessons/format/variation.ts';
import { ARCHITECTURE_PARTS, CHAPTERS } from '../../../model/architecture.ts';
import { filled } from '../../../model/steps/steps.ts';
import { spaceAfter, withStop } from '../../../words/writing.ts';
import { Icon } from '../../kit/icons.tsx';
import { Prose } from '../../kit/Prose.tsx';
import { Bar } from './Bar.tsx';
import { type PageData, standingOf } from './catalogue.ts';
import { ExplainedIn } from './ExplainedIn.tsx';
import { TEXT } from './text.ts';
import { type WayName, WayPicture } from './WayPicture.tsx';

/** A cover has the picture of the way in that leads to its lesson. */
const PICTURES: Readonly<Record<LessonGroup, WayName>> = {
  basics: 'basics',
  advanced: 'basics',
  chapters: 'chapters',
  paths: 'chapters',
  outages: 'outages',
  challenges: 'challenges',
  exams: 'challenges',
};

/** A lesson before it is started, with all of its text: it needs no script. */
export function Cover({ data, lesson }: { readonly data: PageData; readonly lesson: Lesson }) {
  const { title, tagline, description, minutes, stops } = lesson;
  const isExam = stops.some(({ exam }) => exam);
  const part = ARCHITECTURE_PARTS.find((one) => CHAPTERS[one] === data.id);
  const shelf = data.catalogue.find(({ id }) => id === data.id)?.shelf;
  return (
    <>
      <Bar />
      <main className="cover">
        <div>
          <p className="place">
            {[standingOf(data).place, minutes && TEXT.minutes(minutes)].filter(Boolean).join(' · ')}
          </p>
          <h1>
            {title} <span>{tagline}</span>
          </h1>
          <p className="about">{description}</p>
          <p className="ways">
            <a className="press" href="#1">
              <Icon name="play" size={14} /> {TEXT.start}
            </a>
            {!isExam && <a href={`../index.html?lesson=${data.id}`}>{TEXT.present}</a>}
            {!isExam && <a href="#handout">{TEXT.handout}</a>}
            {part && <a href={`architecture.html#${part}`}>{TEXT.architecture.place}</a>}
          </p>
          <noscript>{TEXT.needsScript}</noscript>
        </div>
        <WayPicture name={PICTURES[shelf ?? 'basics']} />
        <article aria-label={TEXT.asText}>
          {!isExam && <p className="place">{TEXT.asText}</p>}
          {filled(stops, variablesOf(lesson)).map((stop) => (
            <Written key={stop.name} stop={stop} />
          ))}
          <ExplainedIn data={data} lesson={lesson} />
        </article>
      </main>
    </>
  );
}

function Written({ stop: { name, intro = '', question, goal, tasks, outage, say = '' } }: { readonly stop: Stop }) {
  const answer = withStop(question?.answers.find(({ right }) => right)?.text ?? '');
  const outcome = (
    <p>
      {question && <b>{answer + spaceAfter(answer)}</b>}
      <Prose text={say} />
    </p>
  );
  return (
    <section>
      <h2>{name}</h2>
      <p>
        <Prose text={intro} />
      </p>
      {tasks && (
        <ol aria-label={TEXT.asTasks}>
          {tasks.map(({ text }) => (
            <li key={text}>
              <Prose text={text} />
            </li>
          ))}
        </ol>
      )}
      {outage && (
        <>
          <ol>
            {outage.chain.map(({ text }) => (
              <li key={text}>
                <Prose text={text} />
              </li>
            ))}
          </ol>
          <p>
            <a href={outage.source.url}>{outage.source.title}</a> ({outage.source.by}).{' '}
            <Prose text={outage.simplified} />
          </p>
        </>
      )}
      {(question ?? goal ?? outage) ? (
        <details>
          <summary>
            <Prose text={question?.ask ?? TEXT.answer} />
          </summary>
          {outcome}
        </details>
      ) : (
        outcome
      )}
    </section>
  );
}
