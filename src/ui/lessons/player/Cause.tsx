import { useEffect, useState } from 'react';
import type { Cause as Explanation, Goal } from '../../../lessons/format/lesson.ts';
import { FIRST_VIEW, isIdea } from '../../../model/view-addresses.ts';
import { Icon } from '../../kit/icons.tsx';
import { Prose } from '../../kit/Prose.tsx';
import { call } from '../../session/calls.ts';
import { useSession } from '../../session/context.ts';
import { direct } from '../../session/direction.ts';
import { playUnlessPaused } from '../../session/reader-pause.ts';
import type { Session } from '../../session/session.ts';
import { openView } from '../../session/view.ts';
import styles from './Cause.module.css';
import { Printed } from './Printed.tsx';
import { report } from './runner.ts';
import { showOwnView } from './stop-view.ts';
import { lessonStore, stopDataNow, stopOf } from './store.ts';
import { TEXT } from './text.ts';

/** Explains a goal that was met. For as long as it is shown, the picture shows the cluster as it was while it was broken. */
export function Cause({ goal: { cause, wrongFixes } }: { readonly goal: Goal }) {
  const session = useSession();
  const [outputs, setOutputs] = useState<readonly string[]>([]);
  useEffect(() => {
    const state = lessonStore(session).getState();
    const since = state.visits[state.index]?.at;
    if (cause === undefined || since === undefined) return;
    call(session, 'lessons', 'cause', { stopData: stopDataNow(session), since }).then(setOutputs, (error) =>
      report(session, error),
    );
    return showBroken(session, cause, since);
  }, [session, cause]);
  return (
    <div className={styles.cause}>
      {cause && <h2>{TEXT.cause.commands}</h2>}
      {cause?.commands.map(({ run, mark, text }, i) => (
        <div key={run}>
          <Printed
            label={run}
            mark={mark}
            lines={[{ text: run, isCommand: true }, ...(outputs[i]?.split('\n') ?? []).map((line) => ({ text: line }))]}
          />
          <p>
            <Prose text={text ?? ''} />
          </p>
        </div>
      ))}
      {wrongFixes && <h2>{TEXT.cause.wrongFixes}</h2>}
      {wrongFixes?.map(({ text }) => (
        <p key={text} className={styles.wrong}>
          <Icon name="cross" size={14} />
          <span>
            <Prose text={text} />
          </span>
        </p>
      ))}
    </div>
  );
}

/** Goes back to a moment and outlines the cause there, until the returned function is called. */
function showBroken(session: Session, { view, look }: Explanation, at: number): () => void {
  const direction = session.direction.getState();
  const { visits, index } = lessonStore(session).getState();
  session.source.pause();
  session.source.seek(at);
  const own = stopOf(lessonStore(session).getState())?.view ?? FIRST_VIEW;
  openView(session, view ?? own);
  // The picture of a symptom leaves out the parts that would give the cause away.
  direct(session, { only: isIdea(own) ? undefined : direction.only, outlined: look });
  return () => {
    // Another stop or attempt has set up its own picture by now.
    const now = lessonStore(session).getState();
    if (now.visits !== visits || now.index !== index) return;
    direct(session, direction);
    showOwnView(session);
    session.source.seek(Number.MAX_VALUE);
    playUnlessPaused(session);
  };
}
