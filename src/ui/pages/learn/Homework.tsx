import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createWorkerSource } from '../../../client/client.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { numberedHeadingAt } from '../../../lessons/homework/homework-text.ts';
import { ReloadButton } from '../../kit/failures/Boundary.tsx';
import { WhatIsMissing } from '../../lessons/hand-in/WhatIsMissing.tsx';
import { WrittenAnswer } from '../../lessons/hand-in/WrittenAnswer.tsx';
import { openHomework, workStore } from '../../lessons/hand-in/work.ts';
import { TEXT as HOMEWORK } from '../../lessons/homework/text.ts';
import { ExplainsTerms } from '../../lessons/player/Said.tsx';
import { stopOf } from '../../lessons/player/store.ts';
import { useLesson } from '../../lessons/player/use-lesson.ts';
import { BelowOpenTask } from '../../lessons/tasks/TaskList.tsx';
import { SessionContext, useSession } from '../../session/context.ts';
import { createSession } from '../../session/create-session.ts';
import { closeLesson } from '../../session/guide.ts';
import { usePlayback } from '../../session/selectors.ts';
import { HomeworkButtons, HomeworkHeader } from './HomeworkBars.tsx';
import { CurrentStop } from './stop/CurrentStop.tsx';
import { Spoken } from './stop/Spoken.tsx';
import { TEXT } from './text.ts';

const pageSession = createSession(createWorkerSource());

/** The homework of a student's link or of a SCORM package. */
export default function Homework() {
  return (
    <SessionContext value={pageSession}>
      <Opened />
    </SessionContext>
  );
}

function Opened() {
  const session = useSession();
  const { state, problem } = useStore(workStore(session));
  const lesson = useLesson((all) => all.lesson);
  const failure = usePlayback(({ missing, stopped }) => missing ?? stopped);
  useEffect(() => {
    const shown = new AbortController();
    void openHomework(session, shown.signal);
    return () => {
      shown.abort();
      closeLesson(session);
    };
  }, [session]);
  if (problem ?? failure)
    return (
      // It has no bar, whose links lead to lessons with their solutions.
      <main className="sheet">
        <h1>{HOMEWORK.work.cannotOpen}</h1>
        <p role="alert">
          {problem ?? failure} <ReloadButton />
        </p>
      </main>
    );
  if (lesson === undefined || state !== 'open')
    return <p className="starting">{state === 'restoring' ? HOMEWORK.work.restoring : TEXT.starting}</p>;
  return (
    <ExplainsTerms value={false}>
      <BelowOpenTask value={WhatIsMissing}>
        <HomeworkStop lesson={lesson} />
      </BelowOpenTask>
      <Spoken isOver={false} />
    </ExplainsTerms>
  );
}

function HomeworkStop({ lesson }: { readonly lesson: Lesson }) {
  const stop = useLesson(stopOf);
  const index = useLesson((state) => state.preparing ?? state.index);
  const { goalMet, tasksDone, answered } = HOMEWORK.work;
  const ending = stop?.goal ? goalMet : stop?.tasks ? tasksDone : stop?.question && answered;
  return (
    <CurrentStop
      lesson={lesson}
      heading={numberedHeadingAt(lesson, index)}
      header={<HomeworkHeader lesson={lesson} />}
      homework={{ buttons: <HomeworkButtons />, ending, answer: stop?.writtenAnswer && <WrittenAnswer /> }}
    />
  );
}
