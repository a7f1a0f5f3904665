import { createPortal } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { PAGE_TRANSLATION } from '../../words/catalogue.ts';
import { Dialog } from './Dialog.tsx';
import form from './Form.module.css';
import { Prose } from './Prose.tsx';
import { NOTE } from './translation-text.ts';

/** From package.json, by vite.config.ts. There is no tracker until the owner has named one. */
declare const ORRERY_PACKAGE: { readonly tracker?: string };

export function open(): void {
  const { tracker } = ORRERY_PACKAGE;
  const root = createRoot(document.createElement('div'));
  const note = (
    <Dialog title={NOTE.title} closeLabel={NOTE.close} onClose={() => root.unmount()}>
      <div className={form.form}>
        <p>{NOTE.madeBy}</p>
        <p>{tracker ? NOTE.correctInTracker : NOTE.correct}</p>
        {tracker && (
          <a href={tracker} target="_blank" rel="noreferrer">
            {NOTE.openTracker}
          </a>
        )}
        <p>
          <Prose text={NOTE.source(`src/languages/${PAGE_TRANSLATION.code}/`)} />
        </p>
      </div>
    </Dialog>
  );
  root.render(createPortal(note, document.body));
}
