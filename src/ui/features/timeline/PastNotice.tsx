import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { Icon } from '../../kit/icons.tsx';
import { durationText } from '../../kit/time.ts';
import { cluster } from '../../session/cluster.ts';
import { past } from '../../session/past.ts';
import { returnToNewest } from '../../session/seek.ts';
import { useIsPast, useNow, usePast, usePlayback } from '../../session/selectors.ts';
import { isNewestStory, story } from '../../session/story.ts';
import styles from './PastNotice.module.css';
import { TEXT } from './text.ts';

/** Says that what is shown is not the newest moment, and that an act has begun a branch. */
export function PastNotice() {
  const isPast = useIsPast();
  const isAtBeat = useIsAtBeat();
  return (
    <div className={styles.notices}>
      <Begun />
      {isPast && !isAtBeat && <InThePast />}
    </div>
  );
}

/** A beat back in the newest story is no journey into the past. */
function useIsAtBeat(): boolean {
  const at = useStore(story, (state) => (isNewestStory(state) ? state.beat?.to : undefined));
  const isMoving = useStore(story, ({ told }) => told?.isShown === false);
  const now = usePlayback((state) => state.frameNow);
  return at !== undefined && (isMoving || at === now);
}

function InThePast() {
  const now = useNow(100);
  const newest = usePlayback((state) => state.newest);
  return (
    <section className={styles.notice} aria-label={TEXT.pastLabel} title={TEXT.pastHint}>
      <Icon name="history" />
      <p>{TEXT.past(durationText(Math.max(0, newest - now)))}</p>
      <Button small onClick={returnToNewest}>
        {TEXT.toNewest}
      </Button>
    </section>
  );
}

function Begun() {
  const begun = usePast((state) => state.begun);
  const known = usePast((state) => state.view);
  const branch = known?.branches.find(({ id }) => id === begun);
  const parent = known?.branches.find(({ id }) => id === branch?.parent);
  if (branch === undefined || parent === undefined || known?.current !== begun) return null;
  const close = (): void => past.setState({ begun: undefined });
  return (
    <section className={styles.notice} role="status">
      <Icon name="branch" />
      <p>{TEXT.begun(branch.name, parent.name)}</p>
      <Button
        small
        onClick={() => {
          close();
          cluster().seek(Number.MAX_VALUE, parent.id);
        }}
      >
        {TEXT.back(parent.name)}
      </Button>
      <Button small look="plain" icon="close" label={TEXT.close} onClick={close} />
    </section>
  );
}
