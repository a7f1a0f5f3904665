import { Button } from '../../../kit/Button.tsx';
import { openLesson } from '../../../lessons/player/runner.ts';
import { lessonNamed } from '../../../lessons/player/source.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useSession } from '../../../session/context.ts';
import type { Session } from '../../../session/session.ts';
import { forgetStops } from '../progress/solved.ts';
import styles from './header.module.css';
import { TEXT } from './text.ts';

/** Tells a reader whose work goes on in a released text that the lesson has been rewritten since. */
export function EarlierVersion() {
  const session = useSession();
  const id = useLesson((state) => (state.release === undefined ? undefined : state.id));
  if (id === undefined) return null;
  const start = (): void =>
    void startPresent(session, id).catch((error: Error) =>
      lessonStore(session).setState({ problems: [error.message] }),
    );
  return (
    <p className={styles.earlier}>
      <span role="status">{TEXT.earlierVersion}</span>
      <Button small onClick={start}>
        {TEXT.startNewVersion}
      </Button>
    </p>
  );
}

async function startPresent(session: Session, id: string): Promise<void> {
  const lesson = await lessonNamed(id);
  if (lesson === undefined) return;
  forgetStops(id, lesson);
  await openLesson(session, lesson, { id, saysOnStage: false });
}
