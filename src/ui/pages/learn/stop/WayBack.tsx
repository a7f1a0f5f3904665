import { type ReactNode, useState } from 'react';
import type { Scene } from '../../../../scene/kit/scene.ts';
import { Icon } from '../../../kit/icons.tsx';
import { restartStop } from '../../../lessons/player/runner.ts';
import { stopOf } from '../../../lessons/player/store.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { TEXT } from '../../../lessons/tasks/text.ts';
import { useSession } from '../../../session/context.ts';
import styles from './your-turn.module.css';

/** Offers to start a stop again once the reader's work has left its picture with nothing to show, and so without controls. */
export function WayBack({ scene }: { readonly scene: Scene }): ReactNode {
  const session = useSession();
  const isOpen = useLesson((state) => stopOf(state)?.tasks !== undefined && state.phase !== 'reached');
  const card = scene.boxes.find(({ id }) => id === 'lack');
  const [wasShown, setWasShown] = useState(false);
  if (card === undefined && scene.boxes.length > 0 && !wasShown) setWasShown(true);
  if (card === undefined || !wasShown || !isOpen) return null;
  const x = card.x + card.width / 2;
  return (
    <button
      type="button"
      className={`nopan ${styles.inPicture}`}
      style={{ left: x, top: card.y + card.height + 48, '--left': `${x}px`, '--right': `${scene.width - x}px` }}
      onClick={() => void restartStop(session)}
    >
      <Icon name="history" /> {TEXT.again}
    </button>
  );
}
