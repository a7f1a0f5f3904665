import type { ReactNode } from 'react';
import { Logo } from '../app/Logo.tsx';
import { TEXT } from './text.ts';

/** The bar of Learn; without children it offers free play. */
export function Bar({ isHome, children }: { readonly isHome?: boolean; readonly children?: ReactNode }) {
  return (
    <header className="bar">
      <a className="product" href="../index.html">
        <Logo /> {TEXT.product}
      </a>
      <a href="index.html" aria-current={isHome ? 'page' : undefined}>
        {TEXT.learn}
      </a>
      {children ?? <a href="../index.html">{TEXT.freePlay}</a>}
    </header>
  );
}
