import { DOMAINS, type Domain } from '../../../lessons/format/curriculum.ts';
import {
  type Exam,
  type ExamAttempt,
  type ExamMarks,
  type ExamTask,
  examScoreOf,
  percentOf,
} from '../../../lessons/format/exam.ts';
import type { FailedAttempt } from '../../../lessons/format/tasks.ts';
import { textOfFailure } from '../../../lessons/homework/attempt-text.ts';
import type { Step } from '../../../model/steps/steps.ts';
import { sh, withInput } from '../../../model/text/shell-word.ts';
import { Icon } from '../../kit/icons.tsx';
import { Prose } from '../../kit/Prose.tsx';
import { addressOf, type Catalogue } from './catalogue.ts';
import { outcomeOf, rounded, scoreText, TaskTable } from './ExamTasks.tsx';
import styles from './exam.module.css';
import { TEXT } from './exam-text.ts';
import { PRACTICE } from './practice-text.ts';

interface ResultProps {
  readonly exam: Exam;
  readonly attempt: ExamAttempt;
  readonly marks: ExamMarks;
  readonly catalogue: Catalogue;
}

export function Verdict({ exam, attempt, marks }: Omit<ResultProps, 'catalogue'>) {
  const percent = percentOf(examScoreOf(exam, marks));
  const { startedAt, endedAt = startedAt } = attempt;
  return (
    <>
      <h1 tabIndex={-1}>{percent >= exam.pass ? TEXT.passed(percent) : TEXT.failed(percent)}</h1>
      <p className={styles.small}>{TEXT.summary(exam.pass, Math.ceil((endedAt - startedAt) / 60_000))}</p>
    </>
  );
}

/** The score in each domain, with the lessons for the tasks that were missed. */
export function Result({ exam, attempt, marks, catalogue }: ResultProps) {
  const domains = (Object.keys(DOMAINS) as Domain[]).filter((one) => exam.tasks.some(({ domain }) => domain === one));
  return (
    <>
      <h2>{TEXT.byDomain}</h2>
      {domains.map((domain) => {
        const score = examScoreOf(exam, marks, domain);
        const missed = exam.tasks.filter((task, i) => task.domain === domain && outcomeOf(marks[i]) !== 'all');
        return (
          <section key={domain} className={styles.domain}>
            <h3>{PRACTICE.domains[domain]}</h3> <small>{TEXT.earned(rounded(score.earned), score.possible)}</small>
            <i data-passed={percentOf(score) >= exam.pass} style={{ backgroundSize: `${percentOf(score)}%` }} />
            <Lessons ids={missed.flatMap(({ lessons = [] }) => lessons.slice(0, 2))} catalogue={catalogue} />
          </section>
        );
      })}
      <h2>{TEXT.tasks}</h2>
      <TaskTable exam={exam} attempt={attempt} />
    </>
  );
}

interface ReviewProps {
  readonly task: ExamTask;
  readonly marks: readonly boolean[];
  readonly failure?: FailedAttempt | null;
  readonly catalogue: Catalogue;
}

/** What a task has earned, check by check, and a way to earn the rest. */
export function Review({ task, marks, failure, catalogue }: ReviewProps) {
  const isMissed = outcomeOf(marks) !== 'all';
  return (
    <>
      <h2>
        {TEXT.result}: {scoreText(task, marks)}
      </h2>
      <ul className={styles.checks}>
        {task.checks.map(({ text }, i) => (
          <li key={text} data-met={marks[i] === true}>
            <Icon name={marks[i] ? 'check' : 'cross'} />
            <span>
              <span className="visually-hidden">{marks[i] ? TEXT.met : TEXT.missed} </span>
              <Prose text={text} />
            </span>
          </li>
        ))}
      </ul>
      {failure && (
        <p>
          <Prose text={textOfFailure(failure)} />
        </p>
      )}
      {isMissed && <Lessons ids={task.lessons ?? []} catalogue={catalogue} />}
      <details className={styles.solution} open={isMissed}>
        <summary>{TEXT.solution}</summary>
        <pre>{task.solution.flatMap(commandsOf).join('\n')}</pre>
        {isMissed && <p className={styles.small}>{TEXT.tryIt}</p>}
      </details>
    </>
  );
}

/** A step as text that can be pasted into the terminal. */
function commandsOf(step: Step): string[] {
  if (typeof step === 'string') return [step.trim()];
  if ('write' in step) return Object.entries(step.write).map(([name, text]) => withInput(sh`cat > ${name}`, text));
  if (!('apply' in step)) return [];
  return [step.apply.includes(':') ? withInput('kubectl apply -f -', step.apply) : sh`kubectl apply -f ${step.apply}`];
}

function Lessons({ ids, catalogue }: { readonly ids: readonly string[]; readonly catalogue: Catalogue }) {
  const lessons = catalogue.filter(({ id }) => ids.includes(id));
  if (lessons.length === 0) return null;
  return (
    <p className={styles.study}>
      {TEXT.study}
      {lessons.map(({ id, title }) => (
        <a key={id} href={addressOf(id)}>
          {title}
        </a>
      ))}
    </p>
  );
}
