import { type ReactNode, startTransition } from 'react';
import { createRoot } from 'react-dom/client';
import { languageToOffer } from '../language.ts';
import { siteHas } from '../site-parts.ts';
import { Page } from './Page.tsx';

/**
 * Replaces what the HTML shows, and offers the browser's language. In a transition React renders in slices, so that no
 * single task is long.
 */
export function renderPage(root: Element, page: ReactNode): void {
  startTransition(() => createRoot(root).render(<Page>{page}</Page>));
  const offered = window === window.top ? languageToOffer() : undefined;
  // The page is whole without the offer.
  if (offered && siteHas(offered))
    import('../LanguageOffer.tsx').then(
      ({ open }) => open(offered),
      () => {},
    );
}
