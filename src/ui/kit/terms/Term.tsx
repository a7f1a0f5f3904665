import { Fragment, type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { withWholeNames } from '../Prose.tsx';
import { EXPLANATION_ID } from './Explanation.tsx';
import { explain, explaining, explainNothing, useFinder } from './explaining.ts';
import styles from './Term.module.css';

interface TermProps {
  /** Its entry in the glossary. */
  readonly of: string;
  readonly children: ReactNode;
}

/** A word of the trade: what it means is told on hover, focus and tap. */
export function Term({ of, children }: TermProps) {
  const word = useRef<HTMLSpanElement>(null);
  const isExplained = useStore(explaining, ({ now }) => now !== undefined && now.element === word.current);
  useEffect(() => {
    const own = word.current;
    return () => {
      if (explaining.getState().now?.element === own) explainNothing();
    };
  }, []);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a button would not break between words, as the text around it does.
    <span
      ref={word}
      role="button"
      tabIndex={0}
      className={styles.term}
      data-term={of}
      aria-describedby={isExplained ? EXPLANATION_ID : undefined}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        event.stopPropagation();
        explain(of, event.currentTarget);
      }}
    >
      {children}
    </span>
  );
}

/** A text of sentences, in which words of the trade are explained. */
export function Explained({ text }: { readonly text: string }) {
  const finder = useFinder();
  if (finder === undefined) return withWholeNames(text);
  return finder.split(text).map(({ text: piece, term }, i) =>
    term === undefined ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: a piece is its place in the text.
      <Fragment key={i}>{withWholeNames(piece)}</Fragment>
    ) : (
      <Term key={term} of={term}>
        {piece}
      </Term>
    ),
  );
}

/** A heading or label, explained when all of it is a word of the trade. */
export function Label({ text }: { readonly text: string }) {
  const term = useFinder()?.named(text);
  return term === undefined ? text : <Term of={term}>{text}</Term>;
}
