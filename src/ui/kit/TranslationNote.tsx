import { createPortal } from 'react-dom';
import { createRoot } from 'react-dom/client';
import english from '../../languages/en/translation.json';
import { catalogue, PAGE_TRANSLATION } from '../../words/catalogue.ts';
import { Dialog } from './Dialog.tsx';
import form from './Form.module.css';
import { Prose } from './Prose.tsx';

const TEXT = catalogue('translation', english);

/** From package.json, by vite.config.ts. There is no tracker until the owner has named one. */
declare const ORRERY_PACKAGE: { readonly tracker?: string };

export function open(): void {
  const { tracker } = ORRERY_PACKAGE;
  const root = createRoot(document.createElement('div'));
  const note = (
    <Dialog title={TEXT.title} closeLabel={TEXT.close} onClose={() => root.unmount()}>
      <div className={form.form}>
        <p>{TEXT.madeBy}</p>
        <p>{tracker ? TEXT.correctInTracker : TEXT.correct}</p>
        {tracker && (
          <a href={tracker} target="_blank" rel="noreferrer">
            {TEXT.openTracker}
          </a>
        )}
        <p>
          <Prose text={TEXT.source(`src/languages/${PAGE_TRANSLATION.code}/`)} />
        </p>
      </div>
    </Dialog>
  );
  root.render(createPortal(note, document.body));
}
