import { type ReactNode, useEffect, useState } from 'react';
import { createWorkerSource } from '../../../../client/client.ts';
import { CHOSEN_PART, isArchitecturePart } from '../../../../model/architecture.ts';
import type { Action } from '../../../../scene/kit/scene.ts';
import { ReloadButton } from '../../../kit/failures/Boundary.tsx';
import { Problems } from '../../../lessons/player/Problems.tsx';
import { isAtEnd, type LessonState, stopOf } from '../../../lessons/player/store.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { SessionContext } from '../../../session/context.ts';
import { createSession } from '../../../session/create-session.ts';
import { usePlayback } from '../../../session/selectors.ts';
import { Diagram } from '../../../stage/Diagram.tsx';
import { beatSentence } from '../step/Spoken.tsx';
import { TEXT } from '../step/text.ts';
import './architecture.css';
import { Demos, type Shown } from './demos.ts';
import { Words } from './Words.tsx';

const session = createSession(createWorkerSource());
const demos = new Demos(session);

/** The architecture with its working cluster. The address names the chosen part, as in `#scheduler`. */
export default function Architecture(): ReactNode {
  return (
    <SessionContext value={session}>
      <main className="architecture">
        <Played />
      </main>
    </SessionContext>
  );
}

function shownByAddress(): Shown {
  const name = location.hash.slice(1);
  return isArchitecturePart(name) ? { part: name } : {};
}

function Played(): ReactNode {
  const [shown, setShown] = useState(shownByAddress);
  /** What the runner has begun. Until it is the one that is wanted, its sentences are those of an earlier demo. */
  const [begun, setBegun] = useState<Shown>();
  const isReady = useLesson(({ visits }) => visits.length > 0);
  const isOver = useLesson(isAtEnd);
  const sentence = useLesson(sentenceOfDemo);
  const failure = usePlayback(({ missing, stopped }) => missing ?? stopped);
  useEffect(() => {
    history.replaceState(null, '', shown.part ? `#${shown.part}` : location.href.replace(/#.*/, ''));
    void demos.show(shown).then(() => setBegun(shown));
  }, [shown]);
  useEffect(() => {
    const follow = (): void => setShown(shownByAddress());
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  const choose = (action: Action): void => {
    if (action.do === 'choose' && action.name === CHOSEN_PART && isArchitecturePart(action.value))
      setShown({ part: action.value });
  };
  const isBegun = begun === shown;
  return (
    <>
      <Words
        part={shown.part}
        playing={isBegun && isOver ? undefined : shown.demo}
        sentence={isBegun ? sentence : undefined}
        onShow={setShown}
      />
      <div className="picture">
        {isReady && failure === undefined && (
          <Diagram isEmbedded hasWords={false} hasBreadcrumb={false} perform={choose} renderFollowed={() => null} />
        )}
        {!isReady && failure === undefined && <p className="starting">{TEXT.starting}</p>}
        {failure !== undefined && (
          <p role="alert" className="starting">
            {failure} <ReloadButton />
          </p>
        )}
        <Problems />
      </div>
    </>
  );
}

/** The step of the story that is being told, or else what the last stop has said. */
function sentenceOfDemo(state: LessonState): string | undefined {
  const { phase, index, beat } = state;
  if (phase === 'playing' && beat !== undefined) return beatSentence(state);
  return stopOf(state, phase === 'reached' ? index : index - 1)?.say;
}
