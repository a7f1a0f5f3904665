import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { Stop, Task } from '../../../../lessons/format/lesson.ts';
import { lookAt, runInTerminal } from '../../../features/terminal/run.ts';
import { Button } from '../../../kit/Button.tsx';
import { Icon } from '../../../kit/icons.tsx';
import { inTurns, Prose } from '../../../kit/Prose.tsx';
import { verdictOf } from '../../../lessons/player/Asking.tsx';
import { FailureNotice } from '../../../lessons/player/FailureNotice.tsx';
import { Question } from '../../../lessons/player/Question.tsx';
import { next, restartStop, solveTask } from '../../../lessons/player/runner.ts';
import { Said } from '../../../lessons/player/Said.tsx';
import { marksOf, noteInVisit, openTaskOf } from '../../../lessons/player/task-stops.ts';
import { TEXT as LESSON } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { Example } from '../../../lessons/tasks/Example.tsx';
import { commandsIn } from '../../../lessons/tasks/example-commands.ts';
import { TaskList, useHints } from '../../../lessons/tasks/TaskList.tsx';
import { TEXT } from '../../../lessons/tasks/text.ts';
import { untilShown } from '../../../lessons/tasks/until-shown.ts';
import { latestStore } from '../../../lessons/tasks/use-marking.ts';
import { useSession } from '../../../session/context.ts';
import { unsolvedIn } from '../progress/solved.ts';
import { Praise } from '../stars/Score.tsx';
import { Actions } from './Actions.tsx';
import type { CardProps } from './Card.tsx';
import styles from './card.module.css';
import { DamageNotice, Feedback } from './Feedback.tsx';
import { Conclusion, Continue } from './OffScript.tsx';
import { fileOf, type Tab } from './use-tools.ts';

const NO_TASK: Task = { text: '', until: [], solution: [] };

/** Whether its solution does away with the marked line, so that adding an example below that would be wrong. */
const replaces = ({ solution }: Task, mark = ''): boolean =>
  solution.some(
    (step) => typeof step === 'object' && 'write' in step && !Object.values(step.write).join().includes(mark),
  );

function wayTo(tab: Tab): string {
  const file = fileOf(tab);
  return file !== undefined ? TEXT.file.open(file) : tab === 'picture' ? TEXT.showPicture : TEXT.openTerminal;
}

/** One task at a time, and the stop's conclusion once all are done. */
export function TaskCard({
  stop,
  tasks,
  tools,
  homework,
  onAfresh,
  onFinish = () => {},
}: CardProps & { tasks: readonly Task[] }) {
  const session = useSession();
  const marks = useLesson(marksOf);
  const index = useLesson(openTaskOf);
  const isBusy = useLesson((state) => state.isBusy);
  const task = tasks[index];
  const failure = marks.find((mark) => mark.failure)?.failure;
  const hints = useHints(task ?? NO_TASK);
  useEffect(() => {
    if (hints.isSolution) noteInVisit(session, { sawSolution: true });
  }, [session, hints.isSolution]);
  const { request, question } = stop;
  const example = homework ? stop.example : (task?.example ?? stop.example);
  const hasCommands = example !== undefined && commandsIn(example) !== undefined;
  const isUnderWay = useStore(latestStore(session), ({ needsNoMore }) => needsNoMore === index);
  // A command's own button opens the terminal, and YAML is shown together with its file.
  const toWork = tools.wanted === 'terminal' && hasCommands ? undefined : tools.wanted;
  const wanted = isUnderWay && toWork !== 'picture' ? undefined : toWork;
  const isForLater = tools.tab === 'picture' && fileOf(toWork) !== undefined && !hasCommands;
  const send = (line: string): void => {
    tools.showResult();
    void runInTerminal(session, line);
  };
  const isSkipped = useLesson((state) => !homework && unsolvedIn(state).includes(state.index)) && !task;
  const isSolved = !task && !isSkipped;
  const hasVerdict = question && (homework || !tasks.slice(0, -1).some(({ showsAnswer }) => showsAnswer));
  const prediction = question && (
    <>
      <Said className={styles.asked} text={question.ask} />
      <Question isHeld />
    </>
  );
  /** A solution that ends with a command that only reads has its effect in the terminal. */
  const showEffect = async (): Promise<void> => {
    const last = task?.solution.at(-1);
    const { changeAt } = await lookAt(session, '1');
    const isRead = typeof last === 'string' && !(request && last.endsWith(request)) && changeAt === undefined;
    tools.setTab(isRead ? 'terminal' : 'picture');
  };
  const showResult = (): Promise<boolean> => {
    if (tools.isDocked) void showEffect();
    session.source.speed(stop.speed ?? 1);
    session.source.play();
    return untilShown(session, index === tasks.length - 1);
  };
  return (
    <>
      {!homework && task && <Earlier stop={stop} done={tasks[index - 1]} />}
      {homework && task && prediction}
      {homework ? (
        <TaskList tasks={tasks} />
      ) : (
        task && (
          <div className={styles.task} data-file-closed={fileOf(wanted) !== undefined && !hasCommands}>
            <h2 tabIndex={-1}>
              <Heading text={task.text} />
            </h2>
            {tasks.length > 1 && <Ticks tasks={tasks} present={index} />}
          </div>
        )
      )}
      {task && (
        <Example
          text={hints.isSolution || isForLater ? undefined : example}
          onRun={tools.run}
          onEdit={tools.offer}
          solution={task.solution}
          file={homework || replaces(task, tools.mark) ? undefined : tools.file}
        />
      )}
      {!homework && <FailureNotice failure={failure} />}
      {!homework && !failure && <DamageNotice task={task} mark={marks[index]} />}
      {task && failure?.why !== 'broken' && (
        <Feedback task={task} mark={marks[index]} isHomework={homework !== undefined} />
      )}
      <div className={styles.hint} aria-live="polite">
        {hints.shown}
      </div>
      {isSkipped && <Said text={TEXT.skipped} />}
      {isSolved && (
        <Conclusion onAfresh={onAfresh} meanwhile={<Success text={TEXT.wellDone} />}>
          {hasVerdict && prediction}
          {hasVerdict && <Said className={styles.say} text={stop.say} />}
          {!hasVerdict && <Success text={stop.say ?? homework?.ending ?? TEXT.wellDone} />}
        </Conclusion>
      )}
      <Actions
        homework={homework}
        links={
          task === undefined ? (
            <Praise stop={stop} />
          ) : (
            <>
              {hints.button}
              {hints.isSolution ? (
                <button type="button" onClick={() => void solveTask(session, index, showResult)}>
                  {LESSON.yourTurn.forMe}
                </button>
              ) : (
                <button type="button" onClick={() => isBusy || void next(session)}>
                  {LESSON.skip}
                </button>
              )}
            </>
          )
        }
        own={
          <>
            {isSkipped && <Button onClick={() => void restartStop(session)}>{LESSON.goal.alone}</Button>}
            {wanted !== undefined && (
              <Button look={tools.isDocked ? 'primary' : 'outlined'} onClick={() => tools.setTab(wanted)}>
                {wayTo(wanted)}
              </Button>
            )}
            {request !== undefined && !(tools.isDocked && wanted) && (
              <Button icon="play" title={request} onClick={() => send(request)}>
                {TEXT.sendRequest}
              </Button>
            )}
          </>
        }
      >
        {task ? (
          <Button className={styles.later} disabled>
            {LESSON.goOn}
          </Button>
        ) : (
          <Continue onFinish={onFinish} />
        )}
      </Actions>
    </>
  );
}

function Success({ text }: { readonly text: string }) {
  return (
    <div className={styles.success} data-tone="good">
      <Icon name="check" /> <Said text={text} />
    </div>
  );
}

/** Code in a heading is a box, behind which a line could break. So it is kept together with the punctuation that follows. */
function Heading({ text }: { readonly text: string }) {
  const pieces = text.split(/(`[^`]*`[,.:;?!)，。：；？！）、]*)/);
  const prose = (piece: string) => <Prose text={piece} />;
  return inTurns(pieces, (piece) => <span className="unbroken">{prose(piece)}</span>);
}

/** Answers what the reader has just done: the task before this one, or the prediction that this one will test. */
function Earlier({ stop, done }: { readonly stop: Stop; readonly done: Task | undefined }) {
  const choice = useLesson(({ answers, index }) => answers[index]);
  const guess = stop.question?.answers[choice ?? -1];
  if (done?.showsAnswer && stop.question) {
    const [wrong, right, why] = verdictOf(stop.question, choice);
    return (
      <div role="status" data-tone={guess?.right ? 'good' : 'plain'}>
        <Said text={(wrong ? [wrong, why, right] : [right, why]).join(' ')} />
      </div>
    );
  }
  if (done !== undefined)
    return (
      <p className={styles.earlier}>
        <Icon name="check" size={14} />
        <span>
          <Prose text={done.text} />
        </span>
      </p>
    );
  return (
    guess && (
      <p className={styles.earlier}>
        <span>
          <Prose text={LESSON.youSaid(guess.text)} /> <b>{TEXT.findOut}</b>
        </span>
      </p>
    )
  );
}

function Ticks({ tasks, present }: { readonly tasks: readonly Task[]; readonly present: number }) {
  const marks = useLesson(marksOf);
  return (
    <span className={styles.ticks} role="img" aria-label={TEXT.place(present + 1, tasks.length)}>
      {tasks.map(({ text }, i) => (
        <i key={text} title={text.replaceAll('`', '')} data-state={marks[i]?.isDone ? 'done' : i === present && 'now'}>
          {marks[i]?.isDone ? <Icon name="check" size={12} /> : i + 1}
        </i>
      ))}
    </span>
  );
}
