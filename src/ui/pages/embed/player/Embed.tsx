import { lazy, useEffect } from 'react';
import { useStore } from 'zustand';
import { AddressNotice } from '../../../kit/AddressNotice.tsx';
import { Button } from '../../../kit/Button.tsx';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { Prose } from '../../../kit/Prose.tsx';
import { Explanation } from '../../../kit/terms/Explanation.tsx';
import { useMedia } from '../../../kit/use-media.ts';
import { isExercise } from '../../../lessons/guide/in-frame.ts';
import { RemovedOptions } from '../../../lessons/player/RemovedOptions.tsx';
import { isAsking } from '../../../lessons/player/standing.ts';
import { sentenceOf, stopOf } from '../../../lessons/player/store.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useSession } from '../../../session/context.ts';
import { usePlayback, useView } from '../../../session/selectors.ts';
import { Words } from '../../../stage/Diagram.tsx';
import type { EmbedOptions } from '../options.ts';
import { TEXT } from '../text.ts';
import { Controls } from './Controls.tsx';
import type { Director } from './director.ts';
import styles from './Embed.module.css';
import { AtRest, EmbedStage } from './EmbedStage.tsx';
import { Header } from './Header.tsx';
import { OpenLink } from './OpenLink.tsx';
import type { Show } from './show.ts';

const Control = lazy(() =>
  import('../../../lessons/experiment/Control.tsx').then(({ Control }) => ({ default: Control })),
);
const Question = lazy(() =>
  import('../../../lessons/player/Question.tsx').then(({ Question }) => ({ default: Question })),
);
const Exercise = lazy(() => import('./Exercise.tsx'));
const Sketch = lazy(() => import('./Sketch.tsx'));

interface EmbedProps {
  readonly director: Director;
  readonly options: EmbedOptions;
}

/** The diagram without anything around it, for a frame in somebody's page. */
export function Embed({ director, options }: EmbedProps) {
  const { show, teller } = useStore(director.store);
  // The author has no sentences for what the reader does.
  const isOwnCaption = options.isOwnCaption && teller !== 'reader';
  const stop = useLesson(stopOf);
  const isTold = useLesson((state) => state.phase === 'playing');
  // As in Learn, the question comes before the tasks. Both together would leave no room for the picture.
  const isAsked = useLesson(isAsking);
  const own = useLesson((state) => sentenceOf(state) ?? stopOf(state)?.intro ?? stopOf(state)?.name);
  const setback = useLesson((state) => state.problems[0]);
  const refusal = useView((state) => state.refusal?.message);
  const problem = usePlayback((state) => state.stopped) ?? setback ?? refusal;
  const isInPage = usePlayback((state) => state.fallback !== undefined);
  const isLow = useMedia('(max-height: 399px)');
  useEffect(() => listenToKeys(show), [show]);
  return (
    <main className={styles.embed} aria-label={show.title}>
      <h1 className="visually-hidden">{show.title}</h1>
      <AddressNotice problems={options.problems} close={TEXT.close} />
      <RemovedOptions />
      {!isLow && <Header director={director} options={options} />}
      {stop?.control === undefined ? (
        // The wheel scrolls the page that the frame is in; with Ctrl it zooms.
        <div className={styles.diagram} onWheelCapture={(event) => event.ctrlKey || event.stopPropagation()}>
          <Boundary>
            {isLow ? (
              <Sketch title={show.title} options={options} />
            ) : (
              <EmbedStage
                director={director}
                options={options}
                hasWords={options.caption && !isOwnCaption && !isExercise(stop)}
              />
            )}
          </Boundary>
        </div>
      ) : (
        <div className={styles.control}>
          <Boundary>
            <Control />
          </Boundary>
        </div>
      )}
      {isOwnCaption && !isLow && (
        <p className={styles.own} aria-live="polite">
          <Prose text={own ?? ''} />
        </p>
      )}
      {options.caption && isLow && (
        <div className="visually-hidden">
          <Words AtRest={AtRest} isScripted />
        </div>
      )}
      {stop?.question !== undefined && !isTold && (
        <div className={styles.question}>
          <Boundary>
            <Question />
          </Boundary>
        </div>
      )}
      {stop !== undefined && isExercise(stop) && !isAsked && (
        <Boundary>
          <Exercise stop={stop} />
        </Boundary>
      )}
      {problem !== undefined && (
        <p role="alert" className={styles.problem}>
          {problem}
        </p>
      )}
      <Boundary isFloating>
        <Explanation />
      </Boundary>
      <Seeking />
      <Controls director={director}>{isLow && <OpenLink options={options} />}</Controls>
      {isInPage && <p className="visually-hidden">{TEXT.inPage}</p>}
    </main>
  );
}

/** Going to another time takes seconds in a large cluster. */
function Seeking() {
  const progress = usePlayback((state) => state.progress);
  const { source } = useSession();
  if (progress === undefined) return null;
  return (
    <div className={styles.progress}>
      <progress value={progress.done} aria-label={TEXT.seeking} />
      {progress.of === 'time' && (
        <Button small onClick={() => source.cancel?.()}>
          {TEXT.cancel}
        </Button>
      )}
    </div>
  );
}

/** The arrows go from beat to beat, where no part of the diagram and no slider has taken them. */
function listenToKeys(show: Show): () => void {
  const hear = ({ key, defaultPrevented, target }: KeyboardEvent): void => {
    if (
      defaultPrevented ||
      target instanceof HTMLInputElement ||
      target instanceof HTMLTextAreaElement ||
      (target as HTMLElement).isContentEditable
    )
      return;
    if (key === 'ArrowRight') show.next();
    if (key === 'ArrowLeft') show.previous();
  };
  addEventListener('keydown', hear);
  return () => removeEventListener('keydown', hear);
}
