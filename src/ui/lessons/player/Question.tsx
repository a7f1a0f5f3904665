import { useSession } from '../../session/context.ts';
import { Asking, Verdict } from './Asking.tsx';
import styles from './lesson.module.css';
import { answer } from './runner.ts';
import { isAsking } from './standing.ts';
import { evidenceOf, stopOf } from './store.ts';
import { TEXT } from './text.ts';
import { useLesson } from './use-lesson.ts';

/** The present stop's question: asked before, kept in mind while it plays, judged afterwards. `isHeld`: an answer starts nothing. */
export function Question({ isHeld = false }: { readonly isHeld?: boolean }) {
  const session = useSession();
  const question = useLesson(stopOf)?.question;
  const phase = useLesson((state) => state.phase);
  const choice = useLesson(({ answers, index }) => answers[index]);
  const happened = useLesson(({ visits, index }) => visits[index]?.stopRun?.happened);
  const isOpen = useLesson(isAsking);
  const evidence = useLesson(evidenceOf);
  if (question === undefined) return null;
  if (phase === 'before' && (isOpen || !isHeld))
    return <Asking question={question} onAnswer={(given) => void answer(session, given, isHeld)} />;
  const given = question.answers[choice ?? -1];
  // In homework no answer is known to be right.
  if (phase !== 'reached' || !question.answers.some(({ right }) => right))
    return (
      <p className={styles.verdict}>
        {choice === undefined ? question.ask : TEXT.youSaid(given?.text ?? TEXT.dontKnow)}
      </p>
    );
  if (question.answers.some(({ right }, i) => right && happened?.[i] === false))
    return <p className={styles.verdict}>{TEXT.otherwise}</p>;
  return <Verdict question={question} choice={choice} evidence={evidence?.text} />;
}
