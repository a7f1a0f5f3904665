/** The bar below the map. It offers what fits the selection, or else the cluster, and never changes its size. */
import { lazy, type MouseEvent, type ReactNode, useRef } from 'react';
import { useStore } from 'zustand';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { beatText } from '../../../words/first-words.ts';
import { Button } from '../../kit/Button.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { Icon } from '../../kit/icons.tsx';
import { MenuButton, type MenuItem } from '../../kit/Menu.tsx';
import { minuteText } from '../../kit/time.ts';
import { PHONE, useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { useIsOpening, useIsReady, useMirror, useView } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { goToTold, hasNextBeat } from '../../session/story.ts';
import { selectionId } from '../../session/view.ts';
import { ActionButton } from '../actions/ActionButton.tsx';
import { runAction } from '../actions/actions.ts';
import styles from './ActionBar.module.css';
import { hasOwn } from './add-items.ts';
import { TEXT } from './text.ts';

const Choices = lazy(() => import('./Choices.tsx'));

const MOST_STEPS = 40;

export function ActionBar(): ReactNode {
  const session = useSession();
  const isOpening = useIsOpening();
  const isEmpty = useMirror('frame', () => !hasOwn(session, [...WORKLOAD_KINDS, 'Pod']));
  const isRunning = useMirror('place', () => session.mirror.run > 0);
  const selected = useView(({ selection }) => selectionId(selection));
  const hasSelection = selected !== '';
  const isTelling = useStore(session.story, (state) => hasNextBeat(state) || state.told?.isShown === false);
  const hasSteps = useStore(session.story, ({ list }) => list.length > 0);
  const guardClick = useDoubleClickGuard();
  return (
    <section className={styles.bar} aria-label={TEXT.bar} onClickCapture={guardClick}>
      <div key={selected} className={styles.choices}>
        {!isOpening && isEmpty && !hasSelection && !isTelling && <Beginnings />}
        <Boundary isFloating>{!isOpening && (isRunning || hasSelection) && <Choices />}</Boundary>
      </div>
      {isTelling && (
        <Button look="plain" icon="idle" label={TEXT.hurry} onClick={() => session.source.runUntilIdle()}>
          <span className={styles.wide}>{TEXT.hurry}</span>
        </Button>
      )}
      {isTelling && !hasSteps && <span className={styles.roomForSteps} />}
      {hasSteps && (
        <MenuButton label={TEXT.told} className={styles.steps} align="end" up items={() => stepsSoFar(session)}>
          <Icon name="history" />
        </MenuButton>
      )}
      <ActionButton id="undo" look="plain" icon="undo" iconOnly />
    </section>
  );
}

/** A click changes what the bar offers. The rest of a double click must not press the button that has taken its place. */
function useDoubleClickGuard(): (click: MouseEvent) => void {
  const first = useRef<Element>(null);
  return (click) => {
    const button = (click.target as Element).closest('button');
    if (click.detail <= 1) first.current = button;
    else if (button !== first.current) click.stopPropagation();
  };
}

/** These are there before the engine is. A phone has room for one, and the others are in the header's menus. */
function Beginnings(): ReactNode {
  const session = useSession();
  const isReady = useIsReady();
  const isPhone = useMedia(PHONE);
  const deploy = (): void => void import('./web-app.ts').then(({ deployWebApp }) => deployWebApp(session));
  return (
    <>
      <span className={styles.title}>{TEXT.try}</span>
      <Button look="primary" disabled={!isReady} onClick={deploy}>
        {TEXT.deploy}
      </Button>
      {!isPhone && <Button onClick={() => runAction(session, 'import')}>{TEXT.import}</Button>}
      {!isPhone && <ActionButton id="tour" />}
    </>
  );
}

/** Each leads back to its moment. */
function stepsSoFar(session: Session): MenuItem[] {
  const { list, told } = session.story.getState();
  return list.slice(-MOST_STEPS).map((step) => ({
    id: `${step.story} ${step.beat}`,
    label: beatText(step.fact).title,
    hint: minuteText(step.at),
    checked: step.story === told?.story && step.beat === told.beat,
    run: () => goToTold(session, step),
  }));
}
