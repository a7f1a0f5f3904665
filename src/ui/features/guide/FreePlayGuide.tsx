import { lazy, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { isSystemKey } from '../../../model/keys.ts';
import { Button } from '../../kit/Button.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { preferences } from '../../session/preferences.ts';
import { useIsReady, useMirror } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { hasNextBeat } from '../../session/story.ts';
import styles from './Guide.module.css';
import { Head } from './Step.tsx';
import { Told } from './Told.tsx';
import { TEXT } from './text.ts';

const Suggestions = lazy(() => import('../pictures/Suggestions.tsx'));
const Ways = lazy(() => import('./Ways.tsx'));

/** Beside free play: something to begin with, the steps so far, and ways on. */
export function FreePlayGuide(): ReactNode {
  const session = useSession();
  const { mirror, source, story } = session;
  const isReady = useIsReady();
  const isEmpty = useMirror('frame', () =>
    ['Deployment', 'StatefulSet'].every((kind) => mirror.keysOfKind(kind).every(isSystemKey)),
  );
  const list = useStore(story, (state) => state.list);
  const isTelling = useStore(story, (state) => hasNextBeat(state) || state.told?.isShown === false);
  const deploy = (): void => void import('./web-app.ts').then(({ deployWebApp }) => deployWebApp(session));
  return (
    <>
      <Head title={TEXT.freePlay} closeLabel={TEXT.close} onClose={() => hide(session)} />
      <div className={styles.freePlay}>
        {isTelling ? (
          // It stands above the list of steps, which grows and would push it away from under the pointer.
          <button type="button" className={styles.skip} onClick={() => source.runUntilIdle()}>
            {TEXT.hurry}
          </button>
        ) : (
          <p>{isEmpty ? TEXT.deployWhy : TEXT.yours}</p>
        )}
        {isEmpty && !isTelling && (
          <Button look="primary" className={styles.primary} disabled={!isReady} onClick={deploy}>
            {TEXT.deploy}
          </Button>
        )}
        <Boundary>
          <Suggestions isTelling={isTelling} />
        </Boundary>
        <Told beats={list} />
        <Boundary>{!isTelling && <Ways />}</Boundary>
      </div>
    </>
  );
}

export function hide(session: Session): void {
  preferences.setState({ leftOpen: false, visited: true });
  session.view.setState({ sheet: null });
}
