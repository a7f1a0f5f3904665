import { useState } from 'react';
import type { Stop } from '../../../../lessons/format/lesson.ts';
import type { TerminalView } from '../../../../model/cluster.ts';
import type { PrintedLine } from '../../../../model/steps/printed-lines.ts';
import type { Files } from '../../../../model/steps/steps.ts';
import { type Answers, queryId } from '../../../../scene/kit/questions.ts';
import { durationText } from '../../../../words/duration.ts';
import { Icon } from '../../../kit/icons.tsx';
import { Printed } from '../../../lessons/player/Printed.tsx';
import { evidenceOf } from '../../../lessons/player/store.ts';
import { TEXT } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useNow, usePlayback } from '../../../session/selectors.ts';
import { useAnswers } from '../../../stage/Diagram.tsx';
import { AppliedFiles } from './AppliedFiles.tsx';
import styles from './tools.module.css';

/** Below a stop that the lesson plays: first the files that it will apply, then its commands and their output. */
export function Record({ stop, files }: { readonly stop: Stop; readonly files: Files | undefined }) {
  const phase = useLesson((state) => state.phase);
  const stopRun = useLesson(({ visits, index }) => visits[index]?.stopRun);
  const evidence = useLesson(evidenceOf);
  const printed = usePrintedSoFar(stopRun?.printed ?? [], phase === 'playing');
  return (
    <div className={styles.record}>
      {phase === 'before' ? (
        <AppliedFiles stop={stop} files={files} />
      ) : (
        <>
          <div className={styles.record} data-dark="">
            <Printed mark={evidence?.mark ?? stop.mark} lines={printed} />
          </div>
          {stopRun && <Passed since={stopRun.since} />}
        </>
      )}
    </div>
  );
}

/** While the stop plays, a line appears when the lesson's terminal has it. */
function usePrintedSoFar(lines: readonly PrintedLine[], isPlaying: boolean): readonly PrintedLine[] {
  const since = useLesson(({ visits, index }) => visits[index]?.printed?.lesson ?? 0);
  const query = { ask: 'terminal', id: 'lesson', since } as const;
  const [answers, setAnswers] = useState<Answers>();
  useAnswers(
    isPlaying && lines.length > 0 ? [query] : [],
    usePlayback(({ frameNow }) => frameNow),
    setAnswers,
  );
  const { text = '' } = (answers?.[queryId(query)] as TerminalView | undefined) ?? {};
  const coming = lines.findIndex((line) => !text.includes(line.text) || line.text.startsWith('sleep'));
  return isPlaying && coming >= 0 ? lines.slice(0, coming) : lines;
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
