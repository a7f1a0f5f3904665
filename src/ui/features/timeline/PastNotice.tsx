import { useStore } from 'zustand';
import { durationText } from '../../../words/duration.ts';
import { Button } from '../../kit/Button.tsx';
import { Notice } from '../../kit/Notice.tsx';
import { useSession } from '../../session/context.ts';
import { returnToNewest } from '../../session/seek.ts';
import { useIsPast, useNow, usePast, usePlayback } from '../../session/selectors.ts';
import { isNewestStory } from '../../session/story.ts';
import { TEXT } from './text.ts';

/** Says that what is shown is not the newest moment, and that an act has begun a branch. */
export default function PastNotice() {
  const isPast = useIsPast();
  const isAtBeat = useIsAtBeat();
  return (
    <>
      <Begun />
      {isPast && !isAtBeat && <InThePast />}
    </>
  );
}

/** A beat back in the newest story is no journey into the past. */
function useIsAtBeat(): boolean {
  const session = useSession();
  const at = useStore(session.story, (state) => (isNewestStory(state) ? state.beat?.to : undefined));
  const isMoving = useStore(session.story, ({ told }) => told?.isShown === false);
  const now = usePlayback((state) => state.frameNow);
  return at !== undefined && (isMoving || at === now);
}

function InThePast() {
  const session = useSession();
  const now = useNow(100);
  const newest = usePlayback((state) => state.newest);
  const back = (
    <Button small onClick={() => returnToNewest(session)}>
      {TEXT.toNewest}
    </Button>
  );
  return (
    <Notice icon="history" label={TEXT.pastLabel} title={TEXT.pastHint} acts={back}>
      {TEXT.past(durationText(Math.max(0, newest - now)))}
    </Notice>
  );
}

const MOST_CHARACTERS = 48;
const shortened = (title: string): string =>
  title.length > MOST_CHARACTERS ? `${title.slice(0, MOST_CHARACTERS - 1).trimEnd()}…` : title;

function Begun() {
  const session = useSession();
  const begun = usePast((state) => state.begun);
  const undone = usePast((state) => state.undone);
  const known = usePast((state) => state.view);
  const branch = known?.branches.find(({ id }) => id === begun);
  const parent = known?.branches.find(({ id }) => id === branch?.parent);
  if (branch === undefined || parent === undefined || known?.current !== begun) return null;
  const close = (): void => session.past.setState({ begun: undefined });
  const goBack = (): void => {
    close();
    session.source.seek(Number.MAX_VALUE, parent.id);
  };
  const back = (
    <Button small onClick={goBack}>
      {undone === undefined ? TEXT.back : TEXT.redo}
    </Button>
  );
  return (
    <Notice icon="branch" acts={back} onClose={close}>
      {undone === undefined ? TEXT.begun : TEXT.undone(shortened(undone))}
    </Notice>
  );
}
