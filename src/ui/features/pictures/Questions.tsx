import type { ReactNode } from 'react';
import { QUESTIONS } from '../../kit/picture-text.ts';
import { useSession } from '../../session/context.ts';
import { useView } from '../../session/selectors.ts';
import { useSlowMirror } from '../../session/use-slow.ts';
import { openPicture } from './open.ts';
import styles from './pictures.module.css';
import { type Question, questionsAbout } from './questions-about.ts';

interface QuestionsProps {
  readonly questions: readonly Question[];
  onOpen?(): void;
}

/** Each question opens the picture that answers it. */
export function Questions({ questions, onOpen }: QuestionsProps): ReactNode {
  const session = useSession();
  if (questions.length === 0) return null;
  return (
    <fieldset className={styles.questions} aria-label={QUESTIONS.pictures}>
      {questions.map(({ text, address }) => (
        <button
          key={address}
          type="button"
          onClick={() => {
            onOpen?.();
            openPicture(session, address);
          }}
        >
          {text}
        </button>
      ))}
    </fieldset>
  );
}

export function SelectionQuestions(): ReactNode {
  const { mirror } = useSession();
  const selection = useView((state) => state.selection);
  useSlowMirror('revision', () => mirror.etcdRevision);
  return <Questions questions={questionsAbout(mirror, selection)} />;
}
