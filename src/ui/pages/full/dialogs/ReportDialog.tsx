import { type ReactNode, useEffect, useState } from 'react';
import english from '../../../../languages/en/app/report.json';
import { SINGLE_FILE_SITE } from '../../../../single-file/scope.ts';
import { catalogue } from '../../../../words/catalogue.ts';
import { linkOfRun } from '../../../features/share/link.ts';
import { Button } from '../../../kit/Button.tsx';
import { Dialog } from '../../../kit/Dialog.tsx';
import form from '../../../kit/Form.module.css';
import { copyText } from '../../../kit/files.ts';
import { useSession } from '../../../session/context.ts';
import { TEXT as PAGE } from '../parts/text.ts';
import styles from './report.module.css';

const TEXT = catalogue('app/report', english);

/** From package.json, by vite.config.ts. There is no tracker until the owner has named one. */
declare const ORRERY_PACKAGE: { readonly version: string; readonly tracker?: string };

const copy = (link: string): Promise<string> =>
  copyText(link).then(
    () => TEXT.copied,
    () => TEXT.notCopied,
  );

/** Copies the run's link, and says what to do with it. */
export default function ReportDialog(): ReactNode {
  const session = useSession();
  const { version, tracker } = ORRERY_PACKAGE;
  const [link, setLink] = useState<string>();
  const [outcome, setOutcome] = useState(TEXT.making);
  useEffect(() => {
    const take = (made: string): Promise<string> => {
      setLink(SINGLE_FILE_SITE?.outer(made) ?? made);
      return copy(made);
    };
    void linkOfRun(session)
      .then(take, ({ message }: Error) => TEXT.noLink(message))
      .then(setOutcome);
  }, [session]);
  return (
    <Dialog title={TEXT.title} closeLabel={PAGE.close} onClose={() => session.view.setState({ dialog: null })}>
      <div className={styles.report}>
        <b role="status">{outcome}</b>
        {link && (
          <>
            <div>
              <input
                readOnly
                className={form.input}
                aria-label={TEXT.link}
                value={link}
                onFocus={({ target }) => target.select()}
              />
              <Button icon="copy" onClick={() => void copy(link).then(setOutcome)}>
                {TEXT.copy}
              </Button>
            </div>
            <p>{TEXT.contains}</p>
          </>
        )}
        <p>{TEXT.whatToSay(version)}</p>
        {tracker ? (
          <a href={tracker} target="_blank" rel="noreferrer">
            {TEXT.openTracker}
          </a>
        ) : (
          <p>{TEXT.noTracker}</p>
        )}
      </div>
    </Dialog>
  );
}
