import { lazy, useCallback, useEffect, useState } from 'react';
import { createWorkerSource } from '../../../client/client.ts';
import { type Lesson, viewAt } from '../../../lessons/format/lesson.ts';
import { isHandsOn } from '../../../lessons/format/tasks.ts';
import { SINGLE_FILE_SITE } from '../../../single-file/scope.ts';
import { keeperOf } from '../../features/runs/keep.ts';
import { addressNow, workToResume } from '../../features/runs/kept.ts';
import { Boundary, ReloadButton } from '../../kit/failures/Boundary.tsx';
import { Explanation } from '../../kit/terms/Explanation.tsx';
import { askedVersion } from '../../lessons/player/asked-version.ts';
import { prepareLesson } from '../../lessons/player/first-stop.ts';
import { Problems } from '../../lessons/player/Problems.tsx';
import { RemovedOptions } from '../../lessons/player/RemovedOptions.tsx';
import { goTo, type Opening, openLesson, restartStop } from '../../lessons/player/runner.ts';
import { lessonOfAddress } from '../../lessons/player/source.ts';
import { type LessonState, lessonStore, stopOf } from '../../lessons/player/store.ts';
import { TEXT as LESSON } from '../../lessons/player/text.ts';
import { useLesson } from '../../lessons/player/use-lesson.ts';
import { SessionContext, useSession } from '../../session/context.ts';
import { createSession } from '../../session/create-session.ts';
import { closeLesson } from '../../session/guide.ts';
import { usePlayback } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { loadPicture } from '../../stage/Diagram.tsx';
import { Article } from './Article.tsx';
import { type PageData, standingOf } from './catalogue.ts';
import { End, NextLesson } from './End.tsx';
import { Groundwork } from './Groundwork.tsx';
import { noteProgress, unsolvedIn } from './progress/solved.ts';
import { resume, versionToStart } from './resume.ts';
import { Score } from './stars/Score.tsx';
import { CurrentStop } from './stop/CurrentStop.tsx';
import { BackToLearn, Title } from './stop/Frame.tsx';
import { Progress } from './stop/Progress.tsx';
import { Spoken } from './stop/Spoken.tsx';
import { Still } from './stop/Still.tsx';
import { hasStill } from './stop/stills.ts';
import { TEXT } from './text.ts';
import { Unfinished } from './Unfinished.tsx';

const ExamPage = lazy(() => import('./Exam.tsx'));

export interface PlayingProps {
  readonly data: PageData;
  readonly source: Lesson | string | undefined;
}

/** A page of Learn has one cluster, which each lesson that it plays replaces. */
const pageSession = createSession(createWorkerSource());

/** Starts the engine and has it prepare the lesson's first stop, while the reader is still on the cover. */
export function getReadyFor(lesson: Lesson): void {
  loadStop(lesson, 0);
  if (askedVersion().version === undefined) prepareLesson(pageSession, lesson, seedOfAddress());
}

/** Loads the code of a stop's picture and terminal while the engine is busy. Whoever shows them reports a failure. */
function loadStop(lesson: Lesson, index: number): void {
  const hasTerminal = isHandsOn(lesson) || lesson.stops[index]?.goal !== undefined;
  void Promise.allSettled([
    loadPicture(viewAt(lesson, index)),
    hasTerminal && import('../../features/terminal/Terminal.tsx'),
  ]);
}

/** Plays a lesson as a page of its own; without a source, the one that the address names. */
export function Playing(props: PlayingProps) {
  return (
    <SessionContext value={pageSession}>
      <PlayedLesson {...props} />
    </SessionContext>
  );
}

function PlayedLesson({ data, source }: PlayingProps) {
  const session = useSession();
  const lesson = useLesson((state) => state.lesson);
  const exam = useLesson(stopOf)?.exam;
  const hasProblems = useLesson(({ problems }) => problems.length > 0);
  const failure = usePlayback(({ missing, stopped }) => missing ?? stopped);
  const [isOver, setIsOver] = useState(false);
  const [stillId] = useState(() => (beginsAsDrawn(data) ? data.id : undefined));
  const finish = useCallback(() => setIsOver(true), []);
  useEffect(() => {
    const leave = lessonStore(session).subscribe(keepPlace);
    const follow = (): void => void (/^#\d+$/.test(location.hash) && goTo(session, stopOfAddress()));
    addEventListener('hashchange', follow);
    const address = addressNow();
    const stopKeeping = keeperOf(session).start({
      addressOf: () => (needsKeeping(lessonStore(session).getState()) ? address : undefined),
      // A file that is too long for the address goes on in the full page.
      isLearn: typeof source !== 'string',
    });
    const asked =
      data.id !== undefined && typeof source === 'object'
        ? { id: data.id, lesson: source, index: stopOfAddress() }
        : undefined;
    if (asked) loadStop(asked.lesson, asked.index);
    // A file that is too long for the address has nothing to do with what was kept under it.
    const resumed = typeof source === 'string' ? Promise.resolve(false) : resume(session, asked);
    const begin = async (): Promise<void> => {
      if (await resumed) return;
      const version = asked && (await versionToStart(asked));
      await start(session, version?.lesson ?? source, { id: data.id, release: version?.release });
    };
    void begin().catch((error: Error) =>
      lessonStore(session).setState({ problems: [LESSON.notOpened(error.message)] }),
    );
    return () => {
      stopKeeping();
      removeEventListener('hashchange', follow);
      leave();
      closeLesson(session);
    };
  }, [session, source, data.id]);
  if (failure !== undefined || (lesson === undefined && hasProblems))
    return (
      <Article title={TEXT.cannotPlay}>
        {failure === undefined ? (
          <Problems />
        ) : (
          <p role="alert">
            {failure} <ReloadButton />
          </p>
        )}
      </Article>
    );
  if (lesson === undefined) return <p className="starting">{TEXT.starting}</p>;
  const again = (): void => void start(session, source, { id: data.id });
  const afresh = (): void => {
    const { release, index } = lessonStore(session).getState();
    void start(session, release === undefined ? source : lesson, { id: data.id, release }, index);
  };
  const unsolved = isOver ? unsolvedIn(lessonStore(session).getState()) : [];
  const retry = async (index: number): Promise<void> => {
    await goTo(session, index);
    await restartStop(session);
    setIsOver(false);
  };
  return (
    <>
      <RemovedOptions />
      {unsolved.length > 0 ? (
        <Unfinished data={data} lesson={lesson} unsolved={unsolved} onChoose={retry} />
      ) : isOver ? (
        <End data={data} lesson={lesson} />
      ) : exam ? (
        <Boundary fallback={<p className="starting">{TEXT.starting}</p>}>
          <ExamPage exam={exam} catalogue={data.catalogue} onAgain={again} />
        </Boundary>
      ) : (
        <CurrentStop
          lesson={lesson}
          header={
            <>
              <BackToLearn section={lesson.stops[0]?.outage ? '#outages' : lesson.topic && '#fix-it'} />
              <Title lesson={lesson} place={standingOf(data).place} />
              <Progress lesson={lesson} />
              <Score lesson={lesson} />
            </>
          }
          beforeGoal={<Groundwork data={data} lesson={lesson} />}
          still={stillId && lesson === source && <Still id={stillId} />}
          afterGoal={<NextLesson data={data} />}
          onFinish={finish}
          onAfresh={afresh}
        />
      )}
      {exam === undefined && unsolved.length === 0 && <Spoken isOver={isOver} />}
      <Boundary isFloating>
        <Explanation />
      </Boundary>
    </>
  );
}

/** Whether the page opens at the picture that the build has drawn. The development server and orrery.html have none. */
const beginsAsDrawn = ({ lesson }: PageData): boolean =>
  !(import.meta.env.DEV || SINGLE_FILE_SITE) &&
  lesson !== undefined &&
  hasStill(lesson) &&
  stopOfAddress() === 0 &&
  seedOfAddress() === undefined &&
  workToResume() === undefined;

/** In a chapter of the course the address alone says where the reader is. */
const needsKeeping = (state: LessonState): boolean =>
  state.lesson !== undefined &&
  !state.isBusy &&
  (state.id === undefined || (stopOf(state)?.goal ?? state.attempt) !== undefined || isHandsOn(state.lesson));

const stopOfAddress = (): number => (Number(location.hash.slice(1)) || 1) - 1;

/** `?seed=7` gives everybody the same variation. */
function seedOfAddress(): number | undefined {
  const seed = /[?&]seed=(\d{1,15})(&|$)/.exec(location.search)?.[1];
  return seed === undefined ? undefined : Number(seed);
}

async function start(
  session: Session,
  source: Lesson | string | undefined,
  name: Pick<Opening, 'id' | 'release'>,
  index = stopOfAddress(),
): Promise<void> {
  const found = source === undefined ? await lessonOfAddress(location.href) : { source };
  if ('problem' in found) return lessonStore(session).setState({ problems: [found.problem] });
  const { version, problems } = askedVersion();
  const opening = { ...name, seed: seedOfAddress(), version, saysOnStage: false };
  if (!(await openLesson(session, found.source, opening))) return;
  if (index > 0) await goTo(session, index);
  if (problems.length > 0) lessonStore(session).setState((now) => ({ problems: [...problems, ...now.problems] }));
}

/** The reader's progress follows any lesson, and the address a lesson of the course. */
function keepPlace(now: LessonState, before: LessonState): void {
  if (now.id !== undefined && now.index !== before.index) history.replaceState(null, '', `#${now.index + 1}`);
  noteProgress(now, before);
}
