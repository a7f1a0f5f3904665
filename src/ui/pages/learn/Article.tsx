import type { ReactNode } from 'react';
import { Bar } from './Bar.tsx';

interface ArticleProps {
  readonly title: string;
  /** A picture above the title. */
  readonly above?: ReactNode;
  readonly children: ReactNode;
}

/** A page of one column: the end of a lesson, a review, what went wrong. */
export function Article({ title, above, children }: ArticleProps) {
  return (
    <>
      <Bar />
      <main className="sheet">
        {above}
        <h1>{title}</h1>
        {children}
      </main>
    </>
  );
}
