import { useCallback, useEffect, useState } from 'react';
import type { Lesson } from '../../../model/lessons/lesson.ts';
import { createWorkerSource } from '../../../worker/client.ts';
import { Problems } from '../../features/lesson/Problems.tsx';
import { closeLesson, goTo, openLesson } from '../../features/lesson/runner.ts';
import { lessonOfAddress } from '../../features/lesson/source.ts';
import { isAtEnd, type LessonState, lessonStore, stopOf } from '../../features/lesson/store.ts';
import { useLesson } from '../../features/lesson/use-lesson.ts';
import { Explanation } from '../../kit/terms/Explanation.tsx';
import { SessionContext, useSession } from '../../session/context.ts';
import { createSession } from '../../session/create-session.ts';
import { usePlayback } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { Challenge } from './Challenge.tsx';
import { Chapter } from './Chapter.tsx';
import type { PageData } from './catalogue.ts';
import { End, missedOf } from './End.tsx';
import { note, progress, schedule } from './progress.ts';
import { Sheet } from './Sheet.tsx';
import { Spoken } from './Spoken.tsx';
import { TEXT } from './text.ts';

interface PlayingProps {
  readonly data: PageData;
  readonly source: Lesson | string | undefined;
}

/** A page of Learn has one cluster, which each lesson that it plays replaces. */
const pageSession = createSession(createWorkerSource());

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
  const goal = useLesson(stopOf)?.goal;
  const hasProblems = useLesson(({ problems }) => problems.length > 0);
  const failure = usePlayback(({ missing, stopped }) => missing ?? stopped);
  const [isOver, setIsOver] = useState(false);
  const finish = useCallback(() => setIsOver(true), []);
  useEffect(() => {
    const leave = lessonStore(session).subscribe(keepPlace);
    const follow = (): void => void (/^#\d+$/.test(location.hash) && goTo(session, stopOfAddress()));
    addEventListener('hashchange', follow);
    void start(session, source, data.id);
    return () => {
      removeEventListener('hashchange', follow);
      leave();
      closeLesson(session);
    };
  }, [session, source, data.id]);
  if (failure !== undefined || (lesson === undefined && hasProblems))
    return (
      <Sheet title={TEXT.cannotPlay}>{failure === undefined ? <Problems /> : <p role="alert">{failure}</p>}</Sheet>
    );
  if (lesson === undefined) return <p className="starting">{TEXT.starting}</p>;
  const again = (): void => void start(session, source, data.id);
  return (
    <div data-part={lesson.parts?.[0]}>
      {isOver ? (
        <End data={data} lesson={lesson} />
      ) : goal ? (
        <Challenge data={data} goal={goal} onAgain={again} />
      ) : (
        <Chapter lesson={lesson} onFinish={finish} />
      )}
      <Spoken isOver={isOver} />
      <Explanation />
    </div>
  );
}

const stopOfAddress = (): number => (Number(location.hash.slice(1)) || 1) - 1;

async function start(session: Session, source: Lesson | string | undefined, id: string | undefined): Promise<void> {
  const index = stopOfAddress();
  const found = source === undefined ? await lessonOfAddress(location.href) : { source };
  if ('problem' in found) lessonStore(session).setState({ problems: [found.problem] });
  else if ((await openLesson(session, found.source, { id, saysOnStage: false })) && index > 0)
    await goTo(session, index);
}

/** The address and the reader's progress follow a lesson of the course. */
function keepPlace(now: LessonState, before: LessonState): void {
  const { id, index, moves } = now;
  if (id === undefined) return;
  if (index !== before.index) {
    history.replaceState(null, '', `#${index + 1}`);
    note(id, { stop: index });
  }
  if (!isAtEnd(now) || isAtEnd(before)) return;
  const best = progress.getState().lessons[id]?.moves;
  note(id, {
    isDone: true,
    stop: 0,
    ...(moves === undefined ? { missed: missedOf(now), ...schedule(0) } : { moves: Math.min(moves, best ?? moves) }),
  });
}
