import { useState } from 'react';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { Prose } from '../../kit/Prose.tsx';
import { Asking, Verdict } from '../../lessons/player/Asking.tsx';
import { Article } from './Article.tsx';
import { addressOf } from './catalogue.ts';
import { note, progress, schedule } from './progress/progress.ts';
import { useFocus } from './stop/use-focus.ts';
import { TEXT } from './text.ts';

const ASKED = 2;

/** Those that were missed first, then the others in turn. */
function questionsOf(id: string, { stops }: Lesson) {
  const { missed = [], reviews = 0 } = progress.getState().lessons[id] ?? {};
  const all = stops.flatMap(({ question, say = '' }, index) => (question ? { question, say, index } : []));
  const first = (reviews * ASKED) % all.length;
  return [...new Set([...all.filter(({ index }) => missed.includes(index)), ...all.slice(first), ...all])].slice(
    0,
    ASKED,
  );
}

/** Questions of a lesson, days later and without the picture. */
export default function Review({ id, lesson }: { readonly id: string; readonly lesson: Lesson }) {
  const [asked] = useState(() => questionsOf(id, lesson));
  const [given, setGiven] = useState<readonly number[]>([]);
  const missedOf = (choices: readonly number[]): number[] =>
    asked.flatMap(({ question, index }, i) => (question.answers[choices[i] ?? -1]?.right ? [] : index));
  const answer = (choice: number): void => {
    setGiven([...given, choice]);
    if (given.length + 1 < asked.length) return;
    const missed = missedOf([...given, choice]);
    note(id, { missed, ...schedule(missed.length > 0 ? 0 : (progress.getState().lessons[id]?.reviews ?? 0) + 1) });
  };
  const open = asked[given.length];
  useFocus(String(given.length));
  return (
    <Article title={TEXT.review.title(lesson.title)}>
      <div className="recap" aria-live="polite">
        {asked.slice(0, given.length).map(({ question, say, index }, i) => (
          <section key={index}>
            <h2>
              <Prose text={question.ask} />
            </h2>
            <Verdict question={question} choice={given[i]} />
            <p>
              <Prose text={say} /> <a href={addressOf(id, index)}>{TEXT.review.again}</a>
            </p>
          </section>
        ))}
      </div>
      {open ? (
        <Asking question={open.question} onAnswer={answer} />
      ) : (
        <p className="ways">
          <a className="press" href="index.html" data-focus="">
            {TEXT.end.home}
          </a>
          {TEXT.review.over(asked.length - missedOf(given).length, asked.length)}
        </p>
      )}
    </Article>
  );
}
