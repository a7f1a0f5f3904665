import type { ReactNode } from 'react';
import { LANGUAGES } from '../../../words/languages.ts';
import { Logo } from '../../kit/Logo.tsx';
import { chooseLanguage } from '../../kit/language.ts';
import { SINGLE_FILE_SITE } from '../../kit/single-file.ts';
import { TEXT } from './text.ts';

interface BarProps {
  readonly current?: 'home' | 'architecture';
  readonly children?: ReactNode;
}

/** The bar of Learn; without children it offers the architecture and free play. */
export function Bar({ current, children }: BarProps) {
  return (
    <header className="bar">
      <a className="product" href="../index.html">
        <Logo /> {TEXT.product}
      </a>
      <a href="index.html" aria-current={current === 'home' ? 'page' : undefined}>
        {TEXT.learn}
      </a>
      {children ?? (
        <>
          <a className="wide" href="architecture.html" aria-current={current === 'architecture' ? 'page' : undefined}>
            {TEXT.architecture.short}
          </a>
          <a href="../index.html?shop">{TEXT.freePlay}</a>
          <a className="manual" href="../index.html?teach">
            {TEXT.teach}
          </a>
          {!SINGLE_FILE_SITE && (
            <a className="wide" href="../manual/index.html">
              {TEXT.manual}
            </a>
          )}
          <Language />
        </>
      )}
    </header>
  );
}

function Language() {
  // The build writes this bar too, without a document.
  const spoken = globalThis.document?.documentElement.lang ?? 'en';
  return (
    <div className="language">
      <select aria-label={TEXT.language} value={spoken} onChange={({ target }) => chooseLanguage(target.value)}>
        {Object.entries(LANGUAGES).map(([code, name]) => (
          <option key={code} value={code} lang={code}>
            {name}
          </option>
        ))}
      </select>
      {spoken !== 'en' && <small>{TEXT.machineTranslated}</small>}
    </div>
  );
}
