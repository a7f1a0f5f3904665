import { useId } from 'react';
import { DONT_KNOW, type Question } from '../../../lessons/format/lesson.ts';
import { MISCONCEPTIONS } from '../../../lessons/format/misconceptions.ts';
import { paragraphOf, withStop } from '../../../words/writing.ts';
import { Icon } from '../../kit/icons.tsx';
import { Prose } from '../../kit/Prose.tsx';
import styles from './lesson.module.css';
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
          <button key={text} type="button" data-digit={i + 1} onClick={() => onAnswer(i)}>
            <Prose text={text} />
          </button>
        ))}
        <button type="button" className={styles.dontKnow} data-digit={0} onClick={() => onAnswer(DONT_KNOW)}>
          {TEXT.dontKnow}
        </button>
      </div>
    </fieldset>
  );
}

/** What is said to an answer: that it was wrong, which one is right, and the reply to it. */
export function verdictOf(
  { answers }: Question,
  choice = DONT_KNOW,
): readonly [wrong: string, right: string, why: string] {
  const given = answers[choice];
  if (!answers.some(({ right }) => right)) return ['', given ? TEXT.youSaid(given.text) : '', ''];
  if (given?.right) return ['', paragraphOf([TEXT.right, withStop(given.text)]), given.reply ?? ''];
  const belief = given?.misconception && TEXT.belief(MISCONCEPTIONS[given.misconception] ?? given.misconception);
  return [
    given ? TEXT.youSaid(given.text) : '',
    TEXT.answerIs(answers.find(({ right }) => right)?.text ?? ''),
    given?.reply ?? belief ?? '',
  ];
}

interface VerdictProps {
  readonly question: Question;
  readonly choice: number | undefined;
  /** What the picture shows of it. The reply to a wrong answer takes its place. */
  readonly evidence?: string;
}

export function Verdict({ question, choice, evidence }: VerdictProps) {
  const [wrong, right, why] = verdictOf(question, choice);
  return (
    <p className={styles.verdict} data-verdict="" data-right={question.answers[choice ?? DONT_KNOW]?.right}>
      {wrong && (
        <span data-tone="bad">
          <b>
            <Icon name="close" /> {TEXT.wrong}
          </b>{' '}
          <Prose text={wrong} />{' '}
          <span className={styles.evidence}>
            <Prose text={why} />{' '}
          </span>
        </span>
      )}
      <span data-tone="good">
        <b>
          <Icon name="check" /> <Prose text={right} />
        </b>{' '}
        {!wrong && <Prose text={why} />}
        {evidence && !(wrong && why) && (
          <span className={styles.evidence}>
            {' '}
            <Prose text={evidence} />
          </span>
        )}
      </span>
    </p>
  );
}
