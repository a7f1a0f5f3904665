import styles from './lesson.module.css';
import { useLesson } from './use-lesson.ts';

/** Why the lesson cannot be opened, or cannot go on. */
export function Problems() {
  const problems = useLesson((state) => state.problems);
  if (problems.length === 0) return null;
  return (
    <div role="alert" className={styles.problems}>
      {[...new Set(problems)].map((problem) => (
        <p key={problem}>{problem}</p>
      ))}
    </div>
  );
}
