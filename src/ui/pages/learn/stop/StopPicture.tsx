import { lazy, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { shownAt } from '../../../../lessons/format/lesson.ts';
import { type LessonMap, mapAt } from '../../../../lessons/format/lesson-map.ts';
import { stagingOf } from '../../../../lessons/format/stop-picture.ts';
import { hasShopAt } from '../../../../lessons/format/tasks.ts';
import { FIRST_VIEW, isLessonMap } from '../../../../model/view-addresses.ts';
import { ClusterDiagram } from '../../../features/diagram/ClusterDiagram.tsx';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { Icon } from '../../../kit/icons.tsx';
import { colourStore, keepColours } from '../../../lessons/player/colours.ts';
import { isAsking } from '../../../lessons/player/standing.ts';
import { narrowingOf, showOwnView, viewOf } from '../../../lessons/player/stop-view.ts';
import { lessonStore, stopOf } from '../../../lessons/player/store.ts';
import { TEXT as LESSON } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { TEXT } from '../../../lessons/tasks/text.ts';
import { holdTicks } from '../../../lessons/tasks/until-shown.ts';
import { useSession } from '../../../session/context.ts';
import { useView } from '../../../session/selectors.ts';
import { openView, select } from '../../../session/view.ts';
import { KeepCrop, useCrop } from './crop.ts';
import { FreePlay } from './FreePlay.tsx';
import Furniture from './Furniture.tsx';
import { Pointers } from './Pointers.tsx';
import styles from './picture.module.css';
import { useTarget } from './use-target.ts';
import { WayBack } from './WayBack.tsx';
import { ButtonInPicture, isYourTurn } from './YourTurn.tsx';

const Shop = lazy(() => import('./Shop.tsx'));

const OutageRuns = lazy(() => import('./OutageRuns.tsx'));

const Symptom = lazy(() => import('./Symptom.tsx'));

const VIEWS = { machines: 'machines', apps: 'apps', labels: 'idea/labels' } as const;

interface StopPictureProps {
  /** Nothing is left out, and the reader chooses the view. */
  readonly isWhole: boolean;
  /** It shows a challenge's cluster as it was while it was broken. */
  readonly isEarlier?: boolean;
  readonly offersFreePlay?: boolean;
}

/** The picture of the present stop, with the controls that the stop allows. */
export function StopPicture({ isWhole, isEarlier = false, offersFreePlay }: StopPictureProps) {
  const address = useView((state) => state.address);
  const own = useLesson(viewOf) ?? FIRST_VIEW;
  const turn = useLesson((state) => (isYourTurn(state) ? stopOf(state) : undefined));
  const hasShop = useLesson(({ lesson, index }) => lesson !== undefined && hasShopAt(lesson, index));
  const index = useLesson((state) => state.index);
  const isHomework = useLesson((state) => state.isHomework);
  const outage = useLesson(stopOf)?.outage;
  const symptom = useLesson(stopOf)?.goal?.symptom;
  const [picture, setPicture] = useState<HTMLElement | null>(null);
  useStaging(isWhole || isEarlier);
  useWhole(isWhole);
  useTarget();
  useSelectionWithin(`${index} ${own}`);
  const map = useMap(isWhole || isEarlier);
  const hasOwnCustomers = isLessonMap(address) && map?.only?.includes('users');
  return (
    <div ref={setPicture} className={styles.picture}>
      {isWhole && <Views offersFreePlay={offersFreePlay} />}
      {isEarlier && (
        <b className={styles.earlier}>
          <Icon name="history" size={14} /> {LESSON.cause.broken}
        </b>
      )}
      <Boundary isFloating>{hasShop && !(isWhole || isEarlier || hasOwnCustomers) && <Shop />}</Boundary>
      <Boundary isFloating>{symptom && !isWhole && !isEarlier && <Symptom command={symptom} />}</Boundary>
      <div className={styles.stage}>
        <Boundary resetKey={own}>
          <ClusterDiagram
            isEmbedded
            hasWords={false}
            hasBreadcrumb={address !== own && !map && !isEarlier && !address.startsWith('idea/')}
            renderOver={(scene) => (
              <>
                <KeepCrop scene={scene} />
                <Furniture scene={scene} />
                {scene.live?.slowMotion &&
                  picture &&
                  createPortal(<SlowMotion notice={scene.live.slowMotion} />, picture)}
                {!isWhole && <Pointers scene={scene} />}
                {!(isWhole || isHomework) && <WayBack key={index} scene={scene} />}
                {turn?.buttonAt && <ButtonInPicture stop={turn} scene={scene} />}
              </>
            )}
          />
        </Boundary>
      </div>
      <Boundary isFloating>{outage && !isWhole && <OutageRuns outage={outage} />}</Boundary>
    </div>
  );
}

/** The lesson's map, if it has one and is not about an outage. */
function useMap(isAside: boolean): LessonMap | undefined {
  const lesson = useLesson((state) => state.lesson);
  const index = useLesson((state) => state.index);
  return lesson === undefined || isAside || lesson.stops[index]?.outage ? undefined : mapAt(lesson, index);
}

/** What the reader has selected in one stop's picture is not selected in the next one. */
function useSelectionWithin(picture: string): void {
  const session = useSession();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the selection ends when the picture changes.
  useEffect(() => () => select(session, null), [session, picture]);
}

function SlowMotion({ notice }: { readonly notice: string }) {
  const session = useSession();
  useEffect(() => holdTicks(session), [session]);
  return <small className={styles.slowMotion}>{notice}</small>;
}

/** Tells the stage which objects and controls the stop has. `isAside`: the reader is looking at something else. */
function useStaging(isAside: boolean): void {
  const session = useSession();
  const stop = useLesson(stopOf);
  const isSilent = useLesson(isAsking);
  const crop = useCrop();
  const { colours } = useStore(colourStore(session));
  useEffect(() => {
    session.view.setState({
      ledBy: 'task',
      staging: stagingOf(stop, {
        controls: { allowed: isSilent || isAside ? [] : undefined },
        secrets: { answer: isSilent },
      }),
      memory: { crop, colours },
      narrow: isAside ? undefined : narrowingOf(session),
    });
    return () => session.view.setState({ ledBy: undefined, staging: undefined, memory: undefined, narrow: undefined });
  }, [session, stop, isSilent, isAside, crop, colours]);
  useEffect(() => {
    keepColours(session);
    return session.mirror.subscribe('frame', () => keepColours(session));
  }, [session]);
}

/** Shows all parts of the cluster for as long as `isWhole` lasts, also when the lesson directs the stage anew. */
function useWhole(isWhole: boolean): void {
  const session = useSession();
  useEffect(() => {
    if (!isWhole) return;
    const { direction } = session;
    const showAll = (): void => direction.getState().only && direction.setState({ only: undefined });
    const stop = direction.subscribe(showAll);
    showAll();
    openView(session, FIRST_VIEW);
    return () => {
      stop();
      const { lesson, index } = lessonStore(session).getState();
      direction.setState({ only: lesson && shownAt(lesson, index) });
      showOwnView(session);
    };
  }, [session, isWhole]);
}

function Views({ offersFreePlay }: Pick<StopPictureProps, 'offersFreePlay'>) {
  const session = useSession();
  const address = useView((state) => state.address);
  // The other views would name the cause of a challenge.
  const isSecret = useLesson((state) => stopOf(state)?.goal !== undefined && state.phase !== 'reached');
  if (isSecret) return null;
  return (
    <div className={styles.views}>
      <fieldset aria-label={TEXT.views.label}>
        {Object.entries(VIEWS).map(([name, view]) => (
          <button key={name} type="button" aria-pressed={view === address} onClick={() => openView(session, view)}>
            {TEXT.views[name as keyof typeof VIEWS]}
          </button>
        ))}
      </fieldset>
      {offersFreePlay && <FreePlay />}
    </div>
  );
}
