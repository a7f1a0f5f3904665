import { type ReactNode, useEffect, useState } from 'react';
import english from '../../../languages/en/ideas/as-figure.json';
import { catalogue } from '../../../words/catalogue.ts';
import styles from '../../features/pictures/pictures.module.css';
import { runToShare } from '../../features/share/run-to-share.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import form from '../../kit/Form.module.css';
import { copyText } from '../../kit/files.ts';
import { STAGE_TEXT } from '../../kit/picture-text.ts';
import { openBackgroundEngine } from '../../session/background-engine.ts';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import { figureText } from './figure-text.ts';

const TEXT = catalogue('ideas/as-figure', english);

/** The Markdown of a figure that shows the open picture in somebody's docs. */
export default function FigureDialog(): ReactNode {
  const session = useSession();
  const [text, setText] = useState<string | Error>();
  const [outcome, setOutcome] = useState<string>();
  useEffect(() => {
    const engine = openBackgroundEngine();
    const write = async ({ view }: Session): Promise<string> => {
      const { address, choices } = view.getState();
      return figureText(await engine.call('teaching', 'actions', await runToShare(session)), address, choices);
    };
    void write(session).then(setText, setText).finally(engine.close);
    return engine.close;
  }, [session]);
  const copy = (): void =>
    void copyText(`${text}`).then(
      () => setOutcome(TEXT.copied),
      () => setOutcome(TEXT.copyByHand),
    );
  return (
    <Dialog title={STAGE_TEXT.asFigure} closeLabel={TEXT.close} onClose={() => session.view.setState({ dialog: null })}>
      <div className={styles.figure}>
        <p>{TEXT.about}</p>
        {text instanceof Error ? (
          <p role="alert">{TEXT.failed(text.message)}</p>
        ) : (
          <textarea readOnly rows={16} className={form.input} aria-label={TEXT.markdown} value={text ?? TEXT.writing} />
        )}
        <Button look="primary" icon="copy" aria-live="polite" disabled={typeof text !== 'string'} onClick={copy}>
          {outcome ?? TEXT.copy}
        </Button>
      </div>
    </Dialog>
  );
}
