import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { STORY_TEXT } from '../../kit/story-text.ts';
import { useSession } from '../../session/context.ts';
import { isInSight, showTool } from '../../session/dock.ts';
import { chainStore, toggleChain } from '../../session/narration/chain.ts';
import { useView } from '../../session/selectors.ts';
import styles from './HowItHappened.module.css';

/** Leads to the steps of a story that has ended: in the dock, or on the wall's map. */
export function HowItHappened(): ReactNode {
  const session = useSession();
  const { isOffered, chain } = useStore(chainStore(session));
  const isOnWall = useView(({ presenting }) => presenting);
  const isInDock = useView((view) => isInSight(view, 'steps') && view.dock.steps === 'main');
  if (!isOffered || (isInDock && !isOnWall)) return null;
  const showSteps = (): void => {
    showTool(session, 'main');
    // This button goes, and the keyboard would be left without a place.
    requestAnimationFrame(() => document.querySelector<HTMLElement>('[role="tab"][data-tab="steps"]')?.focus());
  };
  return (
    <Button
      icon="steps"
      data-how=""
      className={styles.how}
      label={STORY_TEXT.howItHappened}
      aria-pressed={isOnWall ? chain?.isOpened === true : undefined}
      onClick={isOnWall ? () => toggleChain(session) : showSteps}
    >
      <span>{STORY_TEXT.howItHappened}</span>
    </Button>
  );
}
