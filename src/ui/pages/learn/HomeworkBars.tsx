import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { type HandIn, type Item, isWorkedOn, itemsOf } from '../../../lessons/format/homework.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { isPrediction } from '../../../lessons/format/stop-kinds.ts';
import { stopDataOf } from '../../../lessons/walk/visits.ts';
import { Button } from '../../kit/Button.tsx';
import { DeletionNotice } from '../../kit/backup/BackupControls.tsx';
import { BackupDialog } from '../../kit/backup/BackupDialog.tsx';
import { TEXT as BACKUP } from '../../kit/backup/text.ts';
import { Dialog } from '../../kit/Dialog.tsx';
import form from '../../kit/Form.module.css';
import { StorageWarning } from '../../kit/failures/StorageWarning.tsx';
import { Icon } from '../../kit/icons.tsx';
import { HandInDialog, ScoreDialog } from '../../lessons/hand-in/HandInDialog.tsx';
import { openItemsOf } from '../../lessons/hand-in/open-items.ts';
import {
  homeworkBackup,
  isAtWork,
  keepGoal,
  revisit,
  standingOf,
  startAnew,
  startStopAnew,
  workNow,
  workStore,
} from '../../lessons/hand-in/work.ts';
import { TEXT } from '../../lessons/homework/text.ts';
import { Onward } from '../../lessons/player/Onward.tsx';
import { answer, leaveStop } from '../../lessons/player/runner.ts';
import { isAsking } from '../../lessons/player/standing.ts';
import { lessonStore, stopOf } from '../../lessons/player/store.ts';
import { useLesson } from '../../lessons/player/use-lesson.ts';
import { saveFiles } from '../../lessons/tasks/files.ts';
import { call } from '../../session/calls.ts';
import { useSession } from '../../session/context.ts';
import { usePlayback } from '../../session/selectors.ts';
import styles from './stop/header.module.css';
import { Progress } from './stop/Progress.tsx';
import { isYourTurn, waitsForReader } from './stop/YourTurn.tsx';

export function HomeworkHeader({ lesson }: { readonly lesson: Lesson }) {
  const session = useSession();
  const { homework, isPackage, keeping, whole } = useStore(workStore(session));
  const count = useLesson(({ index }) => Math.max(index + 1, whole?.stops.length ?? 0));
  const shareOf = useShares(lesson);
  const [asking, setAsking] = useState<'stop' | 'all' | 'copy'>();
  const stop = useLesson(stopOf);
  const backup = homework && !isPackage ? homeworkBackup(session, homework) : undefined;
  const hasWork = lesson.stops.some((one, i) => isWorkedOn(one) && shareOf(i) > 0);
  const { kept, keptInLms, notReported, otherTab } = TEXT.work;
  const warning = keeping === 'other-tab' ? otherTab : keeping === 'failed' && isPackage && notReported;
  return (
    <>
      <b title={lesson.title}>{lesson.title}</b>
      <Progress lesson={lesson} seen={{ count, shareOf, onChoose: (index) => void revisit(session, index) }} />
      {warning ? (
        <p role="alert">{warning}</p>
      ) : (
        <StorageWarning work="homework">
          {backup ? (
            <button
              type="button"
              className={`${styles.link} ${styles.manual}`}
              title={BACKUP.title}
              onClick={() => setAsking('copy')}
            >
              <Icon name="save" size={16} />
              <span>{kept}</span>
            </button>
          ) : (
            <small>{keeping === 'lms' ? keptInLms : kept}</small>
          )}
        </StorageWarning>
      )}
      {stop && isWorkedOn(stop) && (
        <button type="button" className={styles.link} onClick={() => setAsking('stop')}>
          {TEXT.work.again}
        </button>
      )}
      {!isPackage && (
        <button type="button" className={styles.link} onClick={() => setAsking('all')}>
          {TEXT.work.allAgain}
        </button>
      )}
      {backup && hasWork && <DeletionNotice backup={backup} />}
      {backup && asking === 'copy' && <BackupDialog backup={backup} onClose={() => setAsking(undefined)} />}
      {asking === 'stop' && (
        <Confirmation
          title={TEXT.work.stopAgainTitle}
          yes={TEXT.work.again}
          onYes={() => void startStopAnew(session)}
          onClose={() => setAsking(undefined)}
        >
          {TEXT.work.stopAgainAbout}
        </Confirmation>
      )}
      {asking === 'all' && (
        <Confirmation
          title={TEXT.work.againTitle}
          yes={TEXT.work.allAgain}
          onYes={() => void startAnew(session)}
          onClose={() => setAsking(undefined)}
        >
          {TEXT.work.againAbout}
        </Confirmation>
      )}
    </>
  );
}

/** How much of a stop is done, as far as the page can know. An answer counts whether it is right or not, and an unchecked task half. */
function useShares(lesson: Lesson): (index: number) => number {
  const session = useSession();
  const state = useLesson((all) => all);
  const [work, setWork] = useState<HandIn>();
  const { visits, answers, isBusy } = state;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the work changes with them.
  useEffect(
    () => void (isBusy || workNow(session).then((now) => now && setWork(now))),
    [session, visits.length, answers, isBusy],
  );
  const open = work ? openItemsOf(lesson, work, standingOf(state, workStore(session).getState()).done) : [];
  return (index) => {
    const countOf = (items: readonly Item[]): number => items.filter(({ stop }) => stop === index).length;
    const lacking = countOf(open) - countOf(open.filter(({ why }) => why === 'unchecked')) / 2;
    return index < (work?.stops.length ?? 0) ? 1 - lacking / Math.max(1, countOf(itemsOf(lesson))) : 0;
  };
}

/** A prediction is made once, and is given again after a restart. Any other answer can be changed. */
function AboutAnswer() {
  const session = useSession();
  const stop = useLesson(stopOf);
  const isOpen = useLesson((state) => isAsking(state) && !state.isBusy && state.problems.length === 0);
  const index = useLesson((state) => state.index);
  const isPackage = useStore(workStore(session), (work) => work.isPackage);
  const earlier = useStore(workStore(session), (work) => work.earlier?.[index]?.answer);
  useEffect(() => {
    if (stop && isOpen && earlier !== undefined) void answer(session, earlier, waitsForReader(stop));
  }, [session, stop, isOpen, earlier]);
  if (stop?.question === undefined) return null;
  if (earlier !== undefined) return <small>{TEXT.work.answeredBefore}</small>;
  // A package marks at once.
  if (isPrediction(stop) || isPackage) return isOpen && <small>{TEXT.work.answerIsFinal}</small>;
  const change = (): void => lessonStore(session).setState({ phase: 'before', isAnswered: false });
  return !isOpen && <Button onClick={change}>{TEXT.work.changeAnswer}</Button>;
}

export function HomeworkButtons() {
  const session = useSession();
  const state = useLesson((all) => all);
  const isSet = state.preparing === undefined && state.visits[state.index] !== undefined;
  const isStopped =
    usePlayback(({ playing }) => !playing) && isSet && !state.isBusy && isAtWork(state) && !isAsking(state);
  const isPackage = useStore(workStore(session), (work) => work.isPackage);
  const [dialog, setDialog] = useState<'blocked' | 'end'>();
  const close = (): void => setDialog(undefined);
  const isLast = state.index + 1 === state.lesson?.stops.length;
  const mayLeave =
    isSet &&
    !(isAsking(state) && state.problems.length === 0) &&
    (state.phase === 'reached' || isAtWork(state) || state.problems.length > 0);
  const points = (state.lesson ? itemsOf(state.lesson) : []).flatMap((item) =>
    item.stop === state.index ? item.points : [],
  );
  const worth = points.reduce((sum, one) => sum + one, 0);
  // A stop that cannot be prepared must leave the cluster as it is, so that the student can still make up for it.
  const goOn = async (): Promise<void> => {
    saveFiles(session);
    keepGoal(session);
    const now = lessonStore(session).getState();
    const isPossible = await call(session, 'lessons', 'tryEnter', stopDataOf(now, now.index + 1)).then(
      Boolean,
      () => false,
    );
    const isSeen = now.index + 1 < (workStore(session).getState().whole?.stops.length ?? 0);
    if (!isPossible) setDialog('blocked');
    else await (isSeen ? revisit(session, now.index + 1) : leaveStop(session, now.index));
  };
  return (
    <>
      {isSet && worth > 0 && <small>{TEXT.work.worth(points.join(' + '), worth)}</small>}
      {isSet && <AboutAnswer />}
      {isStopped && (
        <>
          <small>{TEXT.work.paused}</small>
          <Button icon="play" onClick={() => session.source.play()}>
            {TEXT.work.play}
          </Button>
        </>
      )}
      {isSet && state.index > 0 && state.phase !== 'playing' && (
        <Button look="plain" onClick={() => void revisit(session, state.index - 1)}>
          {TEXT.work.previous}
        </Button>
      )}
      <Button
        look={isLast && mayLeave ? 'primary' : 'outlined'}
        data-focus={isLast && mayLeave ? '' : undefined}
        onClick={() => setDialog('end')}
      >
        {isPackage ? TEXT.work.finish : TEXT.work.handIn}
      </Button>
      {isSet && !mayLeave && !isYourTurn(state) && !isAsking(state) && <Onward onFinish={close} />}
      {mayLeave && !isLast && (
        <Button look={isAtWork(state) ? 'outlined' : 'primary'} data-focus="" onClick={() => void goOn()}>
          {TEXT.work.next}
        </Button>
      )}
      {dialog === 'blocked' && (
        <Confirmation title={TEXT.work.blockedTitle} onClose={close}>
          {TEXT.work.blockedAbout}
        </Confirmation>
      )}
      {dialog === 'end' && (isPackage ? <ScoreDialog onClose={close} /> : <HandInDialog onClose={close} />)}
    </>
  );
}

interface ConfirmationProps {
  readonly title: string;
  readonly yes?: string;
  readonly children: ReactNode;
  onYes?(): void;
  onClose(): void;
}

function Confirmation({ title, yes, children, onYes, onClose }: ConfirmationProps) {
  const agree = (): void => {
    onClose();
    onYes?.();
  };
  return (
    <Dialog title={title} closeLabel={TEXT.close} onClose={onClose}>
      <div className={form.form}>
        <p>{children}</p>
        <div className={form.buttons}>
          <Button onClick={onClose}>{TEXT.work.stay}</Button>
          {yes && (
            <Button look="primary" onClick={agree}>
              {yes}
            </Button>
          )}
        </div>
      </div>
    </Dialog>
  );
}
