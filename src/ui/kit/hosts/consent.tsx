import { createPortal } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { Button } from '../Button.tsx';
import { Dialog } from '../Dialog.tsx';
import form from '../Form.module.css';
import { store, stored } from '../stored.ts';
import styles from './consent.module.css';
import { TEXT } from './text.ts';

/** What a link wants from the server that it names. */
type Purpose = 'lesson' | 'broker';

/**
 * Asks the reader before a server that a link has named is contacted, and returns a sentence if they refuse. The page's
 * own server needs no consent, and the tab remembers a yes.
 */
export async function askToContact(url: URL, purpose: Purpose): Promise<string | undefined> {
  const key = `orrery.host ${purpose} ${url.host}`;
  if (url.host === location.host || stored('sessionStorage', key) !== undefined) return undefined;
  const root = createRoot(document.createElement('div'));
  const isAgreed = await new Promise<boolean>((answer) =>
    root.render(createPortal(<Question url={url} purpose={purpose} onAnswer={answer} />, document.body)),
  );
  root.unmount();
  if (isAgreed) store('sessionStorage', key, 'agreed');
  return isAgreed ? undefined : TEXT.refused(url.host);
}

interface QuestionProps {
  readonly url: URL;
  readonly purpose: Purpose;
  onAnswer(isAgreed: boolean): void;
}

function Question({ url, purpose, onAnswer }: QuestionProps) {
  return (
    <Dialog title={TEXT.title(url.host)} closeLabel={TEXT.close} onClose={() => onAnswer(false)}>
      <div className={form.form}>
        <p>{TEXT[purpose]}</p>
        {/* Without a user name, which could pose as the host. */}
        <code className={styles.address}>{url.origin + url.pathname + url.search}</code>
        <p>{TEXT.consequence}</p>
        <div className={form.buttons}>
          <Button onClick={() => onAnswer(false)}>{TEXT.refuse}</Button>
          <Button look="primary" onClick={() => onAnswer(true)}>
            {TEXT.agree(url.host)}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
