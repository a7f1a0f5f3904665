import { useEffect, useState } from 'react';
import type { DraftProgress } from '../../../lessons/format/calls.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import form from '../../kit/Form.module.css';
import { openBackgroundEngine } from '../../session/background-engine.ts';
import { useSession } from '../../session/context.ts';
import { openLessonEditor } from '../player/draft.ts';
import { textOfDraft } from '../player/of-run.ts';
import { TEXT as LESSON } from '../player/text.ts';
import styles from './lesson-editor.module.css';
import { TEXT } from './text.ts';

/** Makes a lesson of the run for as long as it is shown, and then gives way to the editor. */
export function Drafting() {
  const session = useSession();
  const [progress, setProgress] = useState<DraftProgress>();
  const [problem, setProblem] = useState<string>();
  const [choose, setChoose] = useState<(letsFinish: boolean) => void>();
  useEffect(() => {
    const engine = openBackgroundEngine();
    let isCancelled = false;
    const { playing } = session.playback.getState();
    if (playing) session.source.pause();
    const asked = (): Promise<boolean> =>
      new Promise<boolean>((resolve) => setChoose(() => resolve)).finally(() => setChoose(undefined));
    const make = async (): Promise<void> => {
      const run = await session.source.query({ ask: 'run' });
      let made = await engine.call('teaching', 'draft', run);
      for (; 'tried' in made && !made.early; made = await engine.call('teaching', 'draft', null)) setProgress(made);
      const isHurried = ('tried' in made ? made.early : made)?.stops.some(
        (stop) => stop.endsAfterSeconds !== undefined,
      );
      if (isHurried && (await asked()))
        made = await engine.call('teaching', 'draft', { ...run, letsStepsFinish: true });
      for (; 'tried' in made; made = await engine.call('teaching', 'draft', null)) setProgress(made);
      if (!isCancelled) openLessonEditor(session, textOfDraft(made));
    };
    make().catch((error: Error) => isCancelled || setProblem(LESSON.made.failed(error.message)));
    return () => {
      isCancelled = true;
      engine.close();
      if (playing && session.view.getState().dialog === null) session.source.play();
    };
  }, [session]);
  const early = progress?.early;
  const cancel = (): void => session.view.setState({ dialog: null });
  return (
    <Dialog title={TEXT.drafting.title} closeLabel={TEXT.drafting.close} onClose={cancel}>
      <div className={`${form.form} ${styles.drafting}`}>
        {choose ? (
          <p role="status">{TEXT.drafting.hurried}</p>
        ) : problem === undefined ? (
          <>
            {early && <b>{TEXT.drafting.ready}</b>}
            <p>{progress ? TEXT.drafting.trying(progress.tried + 1, progress.all) : TEXT.drafting.reading}</p>
            <code>{progress?.title}</code>
            <progress aria-label={TEXT.drafting.title} value={progress?.tried} max={progress?.all} />
          </>
        ) : (
          <p role="alert">{problem}</p>
        )}
        <div className={form.buttons}>
          <Button onClick={cancel}>{TEXT.cancel}</Button>
          {choose && (
            <>
              <Button onClick={() => choose(false)}>{TEXT.drafting.keepTiming}</Button>
              <Button look="primary" autoFocus onClick={() => choose(true)}>
                {TEXT.drafting.letFinish}
              </Button>
            </>
          )}
          {early && (
            <Button look="primary" onClick={() => openLessonEditor(session, textOfDraft(early))}>
              {TEXT.drafting.openNow}
            </Button>
          )}
        </div>
      </div>
    </Dialog>
  );
}
