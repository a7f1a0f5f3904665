import { type ReactNode, startTransition } from 'react';
import { createRoot } from 'react-dom/client';
import { Page } from './Page.tsx';

/** Replaces what the HTML shows. In a transition React renders in slices, so that no single task is long. */
export function renderPage(root: Element, page: ReactNode): void {
  startTransition(() => createRoot(root).render(<Page>{page}</Page>));
}
