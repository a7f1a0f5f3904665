import { useEffect, useLayoutEffect } from 'react';
import type { Exam, ExamAttempt } from '../../../lessons/format/exam.ts';
import { PaneInTurns } from '../../features/dock/Dock.tsx';
import { ToolBody } from '../../features/dock/Pane.tsx';
import { type Tools, ToolsContext } from '../../features/dock/tools.ts';
import { Button } from '../../kit/Button.tsx';
import { Prose } from '../../kit/Prose.tsx';
import { useMedia } from '../../kit/use-media.ts';
import { Problems } from '../../lessons/player/Problems.tsx';
import { stopOf } from '../../lessons/player/store.ts';
import { useLesson } from '../../lessons/player/use-lesson.ts';
import { useSession } from '../../session/context.ts';
import { leadDock } from '../../session/dock.ts';
import { useView } from '../../session/selectors.ts';
import type { Catalogue } from './catalogue.ts';
import { ExamBar } from './ExamBar.tsx';
import { Result, Review, Verdict } from './ExamResult.tsx';
import { TaskTable, TaskText } from './ExamTasks.tsx';
import styles from './exam.module.css';
import { changeAttempt, useAttempt } from './exam-attempt.ts';
import { TEXT } from './exam-text.ts';
import card from './stop/card.module.css';
import { Frame } from './stop/Frame.tsx';
import { StopPicture } from './stop/StopPicture.tsx';
import { StopTerminal } from './stop/StopTerminal.tsx';
import { TEXT as STOP } from './stop/text.ts';
import { STACKED } from './stop/use-tools.ts';
import layout from './stop/words.module.css';

const TOOLS: Tools = { terminal: StopTerminal };

interface ExamProps {
  readonly exam: Exam;
  readonly catalogue: Catalogue;
  onAgain(): void;
}

/** While an exam runs there are only its tasks and a terminal. The picture comes with the result. */
export default function ExamPage({ exam, catalogue, onAgain }: ExamProps) {
  const session = useSession();
  const attempt = useAttempt(exam);
  const { shown, marks, endedAt } = attempt ?? {};
  const task = exam.tasks[shown ?? -1];
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these brings a new heading.
  useEffect(() => document.querySelector('h1')?.focus({ preventScroll: true }), [shown, marks]);
  const isDocked = useMedia(STACKED);
  const isBusy = attempt === undefined || (endedAt !== undefined && marks === undefined);
  const hasPicture = marks !== undefined;
  // On a phone, the result's picture and the terminal take turns.
  const takesTurns = isDocked && hasPicture;
  useLayoutEffect(() => leadDock(session, { tool: 'terminal', isOpen: !takesTurns }), [session, takesTurns]);
  const isOpen = useView(({ dock }) => dock.isOpen);
  const frame = (
    <Frame
      holds="exam"
      work={isBusy ? undefined : { tab: 'terminal', isSplit: false, isMet: hasPicture }}
      header={<ExamBar exam={exam} attempt={attempt} onAgain={onAgain} />}
      words={
        <div key={`${shown} ${marks === undefined}`} className={layout.words}>
          <div className={styles.words}>
            {attempt && shown !== undefined && task ? (
              <TaskText exam={exam} index={shown} />
            ) : attempt && marks ? (
              <Verdict exam={exam} attempt={attempt} marks={marks} />
            ) : (
              <Instructions exam={exam} attempt={attempt} />
            )}
            <Problems />
          </div>
        </div>
      }
      picture={hasPicture ? <StopPicture isWhole /> : null}
      turn={!isDocked ? undefined : isOpen ? 'tool' : 'picture'}
      below={
        isDocked &&
        !isBusy &&
        (takesTurns ? <PaneInTurns picture={STOP.panels.picture} /> : <ToolBody tool="terminal" />)
      }
    >
      {attempt && marks && (
        <div key={shown} className={styles.words}>
          {shown !== undefined && task ? (
            <Review task={task} marks={marks[shown] ?? []} failure={attempt.failures?.[shown]} catalogue={catalogue} />
          ) : (
            <Result exam={exam} attempt={attempt} marks={marks} catalogue={catalogue} />
          )}
        </div>
      )}
      {isBusy && (
        <p className={styles.small} role="status">
          {attempt ? TEXT.marking : TEXT.preparing}
        </p>
      )}
      <div className={card.actions}>{attempt && <Turning exam={exam} attempt={attempt} />}</div>
    </Frame>
  );
  return <ToolsContext value={TOOLS}>{frame}</ToolsContext>;
}

function Instructions({ exam, attempt }: { readonly exam: Exam; readonly attempt: ExamAttempt | undefined }) {
  const stop = useLesson(stopOf);
  const { order, marking, clock, tools } = TEXT.rules;
  return (
    <>
      <h1 tabIndex={-1}>{stop?.name}</h1>
      <p className={styles.small}>
        <Prose text={stop?.intro ?? ''} />
      </p>
      <ul className={styles.small}>
        {[order, marking(exam.pass), clock(exam.minutes), tools].map((rule) => (
          <li key={rule}>
            <Prose text={rule} />
          </li>
        ))}
      </ul>
      {attempt && <TaskTable exam={exam} attempt={attempt} />}
    </>
  );
}

function Turning({ exam, attempt: { shown, flagged, marks } }: { readonly exam: Exam; readonly attempt: ExamAttempt }) {
  const session = useSession();
  const show = (index: number): void => changeAttempt(session, { shown: index in exam.tasks ? index : undefined });
  const flag = (index: number, isOn: boolean): void =>
    changeAttempt(session, { flagged: isOn ? [...flagged, index] : flagged.filter((one) => one !== index) });
  const overview = marks ? TEXT.result : TEXT.overview;
  return (
    <>
      {shown !== undefined && (
        <Button icon="chevronLeft" onClick={() => show(shown - 1)}>
          {shown === 0 ? overview : TEXT.previous}
        </Button>
      )}
      <span className={card.links}>
        {shown !== undefined && marks === undefined && (
          <label className={styles.flag}>
            <input
              type="checkbox"
              checked={flagged.includes(shown)}
              onChange={({ target }) => flag(shown, target.checked)}
            />
            {TEXT.flag}
          </label>
        )}
      </span>
      <Button look="primary" onClick={() => show((shown ?? -1) + 1)}>
        {shown === undefined ? TEXT.first : shown + 1 === exam.tasks.length ? overview : TEXT.next}
      </Button>
    </>
  );
}
