import { createPortal } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { type LanguageCode, tagOf } from '../../words/languages.ts';
import { Button } from './Button.tsx';
import styles from './LanguageOffer.module.css';
import { chooseLanguage, rememberLanguage } from './language.ts';

/** An English page shows these, so they cannot come from a language's catalogues. */
const WORDS: Readonly<Record<string, { readonly accept: string; readonly refuse: string }>> = {
  de: { accept: 'Auf Deutsch lesen', refuse: 'Bei Englisch bleiben' },
  es: { accept: 'Leer en español', refuse: 'Seguir en inglés' },
  zh: { accept: '切换到简体中文', refuse: '继续使用英文' },
};

/** Either answer is remembered as the reader's language. */
export function open(code: LanguageCode): void {
  const words = WORDS[code];
  if (words === undefined) return;
  const root = createRoot(document.createElement('div'));
  const refuse = (): void => {
    rememberLanguage('en');
    root.unmount();
  };
  const offer = (
    <aside className={styles.offer} lang={tagOf(code)} aria-label={words.accept}>
      <Button look="primary" onClick={() => chooseLanguage(code)}>
        {words.accept}
      </Button>
      <Button look="plain" icon="close" label={words.refuse} onClick={refuse} />
    </aside>
  );
  root.render(createPortal(offer, document.body));
}
