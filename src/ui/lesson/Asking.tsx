import { useId } from 'react';
import { DONT_KNOW, type Question } from '../../lessons/lesson.ts';
import { MISCONCEPTIONS } from '../../lessons/misconceptions.ts';
import { Icon } from '../shared/icons.tsx';
import styles from './lesson.module.css';
import { Prose } from './Prose.tsx';
import { TEXT } from './text.ts';

/** A question, and a button for each answer. */
export function Asking({ question, onAnswer }: { readonly question: Question; onAnswer(choice: number): void }) {
  const id = useId();
  return (
    <fieldset className={styles.asking} aria-labelledby={id}>
      <h2 id={id} tabIndex={-1} data-focus="">
        <Prose text={question.ask} />
      </h2>
      <div className={styles.answers}>
        {question.answers.map(({ text }, i) => (
          <button key={text} type="button" onClick={() => onAnswer(i)}>
            <Prose text={text} />
          </button>
        ))}
        <button type="button" className={styles.dontKnow} onClick={() => onAnswer(DONT_KNOW)}>
          {TEXT.dontKnow}
        </button>
      </div>
    </fieldset>
  );
}

/** What is said to an answer: the verdict, and of a wrong one what lies behind it. */
export function verdictOf({ answers }: Question, choice = DONT_KNOW): readonly [lead: string, rest: string] {
  const given = answers[choice];
  if (given?.right) return [`${TEXT.right} ${given.text}.`, ''];
  const belief = given?.misconception && TEXT.belief(MISCONCEPTIONS[given.misconception] ?? given.misconception);
  return [TEXT.answerIs(answers.find(({ right }) => right)?.text ?? ''), belief ?? ''];
}

export function Verdict({
  question,
  choice = DONT_KNOW,
}: {
  readonly question: Question;
  readonly choice: number | undefined;
}) {
  const [lead, rest] = verdictOf(question, choice);
  const isRight = question.answers[choice]?.right === true;
  return (
    <p className={styles.verdict} data-right={isRight}>
      <b>
        <Icon name={isRight ? 'check' : 'info'} /> {lead}
      </b>{' '}
      {rest}
    </p>
  );
}
