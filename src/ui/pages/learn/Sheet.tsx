import type { ReactNode } from 'react';
import { Bar } from './Bar.tsx';

/** A page of one column: the end of a lesson, a review, what went wrong. */
export function Sheet({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <>
      <Bar />
      <main className="sheet">
        <h1>{title}</h1>
        {children}
      </main>
    </>
  );
}
