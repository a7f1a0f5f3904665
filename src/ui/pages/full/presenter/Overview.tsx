import { useEffect, useRef } from 'react';
import { moveAmongButtons } from '../../../kit/arrow-keys.ts';
import { Dialog } from '../../../kit/Dialog.tsx';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useSession } from '../../../session/context.ts';
import { goToStop } from './moves.ts';
import styles from './Presenter.module.css';
import { TEXT } from './text.ts';

/** All stops of the lesson, to go to any of them. */
export function Overview() {
  const session = useSession();
  const { lesson, index } = useLesson((all) => all);
  const current = useRef<HTMLButtonElement>(null);
  useEffect(() => current.current?.focus(), []);
  const close = (): void => session.view.setState({ dialog: null });
  const choose = (place: number): void => {
    close();
    void goToStop(session, place);
  };
  return (
    <Dialog title={TEXT.overview} closeLabel={TEXT.lessons.close} className={styles.overview} onClose={close}>
      <ol onKeyDown={moveAmongButtons}>
        {[...(lesson?.stops.entries() ?? [])].map(([place, { name }]) => (
          <li key={place}>
            <button
              type="button"
              ref={place === index ? current : undefined}
              aria-current={place === index}
              onClick={() => choose(place)}
            >
              <b>{place + 1}</b> {name}
            </button>
          </li>
        ))}
      </ol>
    </Dialog>
  );
}
