import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import styles from './lesson.module.css';
import { next, setAuto, skip } from './runner.ts';
import { playsWithoutBeats } from './standing.ts';
import { isAtEnd, type LessonState, stopOf } from './store.ts';
import { TEXT } from './text.ts';
import { useLesson } from './use-lesson.ts';

/** What the next press does; undefined while a question or a goal is open. */
export function onwardLabel(state: LessonState): string | undefined {
  const stop = stopOf(state);
  if (state.phase === 'playing') return playsWithoutBeats(state) ? TEXT.skip : TEXT.nextBeat;
  if (state.phase === 'reached') return isAtEnd(state) ? TEXT.finish : TEXT.goOn;
  if (stop?.tasks) return TEXT.skip;
  return (stop?.question ?? stop?.goal) ? undefined : (stop?.button ?? (stop?.control ? TEXT.conclude : TEXT.showMe));
}

interface OnwardProps {
  onFinish(): void;
  readonly disabled?: boolean;
}

/** The button that leads on; while beats are told, also those that hold and skip them. */
export function Onward({ onFinish, disabled }: OnwardProps) {
  const session = useSession();
  const label = useLesson(onwardLabel);
  const isLast = useLesson(isAtEnd);
  const isPlaying = useLesson(({ phase }) => phase === 'playing');
  const hasBeats = !useLesson(playsWithoutBeats);
  const isHeld = useLesson(({ auto }) => auto === 'nothing');
  const isSkipping = useLesson((state) => state.phase === 'before' && stopOf(state)?.tasks !== undefined);
  if (label === undefined) return null;
  return (
    <div className={styles.onward}>
      {isPlaying && hasBeats && (
        <>
          <Button
            look="plain"
            icon={isHeld ? 'play' : 'pause'}
            label={isHeld ? TEXT.play : TEXT.pause}
            onClick={() => setAuto(session, isHeld ? 'beats' : 'nothing')}
          />
          <Button look="plain" onClick={() => void skip(session)}>
            {TEXT.skip}
          </Button>
        </>
      )}
      <button
        type="button"
        className={styles.press}
        data-quiet={isPlaying || isSkipping}
        disabled={disabled}
        data-focus=""
        data-space-pauses={isPlaying}
        onClick={isLast ? onFinish : () => void (isPlaying && !hasBeats ? skip : next)(session)}
      >
        {label}
      </button>
    </div>
  );
}
