import { type Exam, type ExamAttempt, type ExamTask, earnedBy } from '../../../lessons/format/exam.ts';
import { Prose } from '../../kit/Prose.tsx';
import { useSession } from '../../session/context.ts';
import styles from './exam.module.css';
import { changeAttempt } from './exam-attempt.ts';
import { TEXT } from './exam-text.ts';
import { PRACTICE } from './practice-text.ts';

export const outcomeOf = (marks: readonly boolean[] = []): 'all' | 'some' | 'none' =>
  marks.includes(true) ? (marks.includes(false) ? 'some' : 'all') : 'none';

export const rounded = (points: number): number => Math.round(points * 10) / 10;

export const scoreText = (task: ExamTask, marks?: readonly boolean[]): string =>
  TEXT.earned(rounded(earnedBy(task, marks)), task.points);

/** All tasks, with their flags while the exam runs and with their points afterwards. */
export function TaskTable({
  exam,
  attempt: { flagged, marks },
}: {
  readonly exam: Exam;
  readonly attempt: ExamAttempt;
}) {
  const session = useSession();
  return (
    <ol className={styles.table} aria-label={TEXT.overview}>
      {exam.tasks.map((task, i) => (
        <li key={task.title}>
          <button type="button" onClick={() => changeAttempt(session, { shown: i })}>
            <i data-outcome={marks && outcomeOf(marks[i])}>{i + 1}</i> {task.title}{' '}
            {marks === undefined && flagged.includes(i) && <em>{TEXT.flagged}</em>}{' '}
            <small>{marks ? scoreText(task, marks[i]) : TEXT.points(task.points)}</small>
          </button>
        </li>
      ))}
    </ol>
  );
}

export function TaskText({ exam: { tasks }, index }: { readonly exam: Exam; readonly index: number }) {
  const { title, text, domain, points } = tasks[index] as ExamTask;
  // A run of lines that begin with a dash is one list.
  const blocks = text.match(/(^- .*\n?)+|.+/gm) ?? [];
  return (
    <>
      <p className={styles.small}>
        {[TEXT.place(index + 1, tasks.length), TEXT.points(points), PRACTICE.domains[domain]].join(' · ')}
      </p>
      <h1 tabIndex={-1}>{title}</h1>
      {blocks.map((block) =>
        block.startsWith('- ') ? (
          <ul key={block}>
            {block.match(/(?<=^- ).*/gm)?.map((item) => (
              <li key={item}>
                <Prose text={item} />
              </li>
            ))}
          </ul>
        ) : (
          <p key={block}>
            <Prose text={block} />
          </p>
        ),
      )}
    </>
  );
}
