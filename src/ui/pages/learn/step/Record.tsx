import type { Files, Stop } from '../../../../model/lessons/lesson.ts';
import { Printed } from '../../../features/lesson/Printed.tsx';
import { evidenceOf } from '../../../features/lesson/store.ts';
import { TEXT } from '../../../features/lesson/text.ts';
import { useLesson } from '../../../features/lesson/use-lesson.ts';
import { Icon } from '../../../kit/icons.tsx';
import { durationText } from '../../../kit/time.ts';
import { useNow } from '../../../session/selectors.ts';
import { AppliedFiles } from './AppliedFiles.tsx';
import styles from './tools.module.css';

/** Below a step that the lesson plays: first the files that it will apply, then its commands and their output. */
export function Record({ stop, files }: { readonly stop: Stop; readonly files: Files | undefined }) {
  const phase = useLesson((state) => state.phase);
  const stopRun = useLesson(({ visits, index }) => visits[index]?.stopRun);
  const evidence = useLesson(evidenceOf);
  const printed = stopRun?.printed ?? [];
  return (
    <div className={styles.record}>
      {phase === 'before' ? (
        <AppliedFiles stop={stop} files={files} />
      ) : (
        <>
          <Printed
            mark={evidence?.mark ?? stop.mark}
            lines={phase === 'reached' ? printed : printed.slice(0, 1).filter(({ text }) => !text.startsWith('sleep'))}
          />
          {stopRun && <Passed since={stopRun.since} />}
        </>
      )}
    </div>
  );
}

/** Long waits are shortened, and how long they are is often the lesson. */
function Passed({ since }: { readonly since: number }) {
  const seconds = Math.round((useNow(250) - since) / 1000);
  if (seconds < 2) return null;
  return (
    <p className={styles.passed}>
      <Icon name="clock" /> {TEXT.passed(seconds < 60 ? TEXT.seconds(seconds) : durationText(seconds * 1000))}
    </p>
  );
}
