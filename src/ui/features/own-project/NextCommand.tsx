import { type ReactNode, useEffect } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { code } from '../../kit/Prose.tsx';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import { RunButton } from '../terminal/RunButton.tsx';
import { lastCommandAt } from '../terminal/run.ts';
import { terminalsStore } from '../terminal/terminals.ts';
import styles from './NextCommand.module.css';
import { progressStore } from './progress.ts';
import { stepOf } from './project.ts';
import { TEXT } from './text.ts';

/** Offers the next command for the reader's own app, below the terminal. */
export function NextCommand(): ReactNode {
  const session = useSession();
  const store = progressStore(session);
  const { project, step } = useStore(store);
  useEffect(() => followCommands(session), [session]);
  if (project === undefined) return null;
  const { id, line } = stepOf(project, step);
  const go = (by: number) => (): void => store.setState({ step: step + by });
  return (
    <section className={styles.next} aria-label={TEXT.title}>
      <div className={styles.row}>
        <p aria-live="polite">{TEXT.steps[id]}</p>
        <Button small look="plain" icon="chevronLeft" label={TEXT.previous} disabled={step === 0} onClick={go(-1)} />
        <Button small look="plain" icon="chevronRight" label={TEXT.next} onClick={go(1)} />
        <Button
          small
          look="plain"
          icon="close"
          label={TEXT.hide}
          onClick={() => store.setState({ project: undefined })}
        />
      </div>
      <div className={`${styles.row} ${styles.command}`}>
        {code(line)}
        <RunButton line={line} />
      </div>
    </section>
  );
}

/** The program and its verb, so that a command counts also with other paths or options. */
const verbOf = (line: string): string => line.trim().split(/\s+/).slice(0, 2).join(' ');

/** Goes on when the offered command has succeeded, whether it was clicked or typed. */
function followCommands(session: Session): () => void {
  let counted = terminalsStore(session).getState().typedAt;
  return terminalsStore(session).subscribe(async ({ shown, typedAt }) => {
    if (typedAt === counted || shown === undefined || typedAt?.terminal !== shown.id) return;
    if (shown.waitsFor !== 'command' || shown.hasUnread || shown.from + shown.text.length <= typedAt.end) return;
    counted = typedAt;
    const { project, step } = progressStore(session).getState();
    if (project === undefined || shown.status !== 0) return;
    const last = await lastCommandAt(session, shown.id);
    if (last.includes(verbOf(stepOf(project, step).line))) progressStore(session).setState({ step: step + 1 });
  });
}
