import { createContext, useContext } from 'react';
import { Prose } from '../../kit/Prose.tsx';
import { Explained } from '../../kit/terms/Term.tsx';

/** False in homework, where an explanation may be the answer to a question. */
export const ExplainsTerms = createContext(true);

/** A paragraph of a lesson, with the glossary behind its terms; nothing without a text. */
export function Said({ text, className }: { readonly text: string | undefined; readonly className?: string }) {
  const explains = useContext(ExplainsTerms);
  if (text === undefined) return null;
  return (
    <p className={className}>
      <Prose text={text} plain={(words) => (explains ? <Explained text={words} /> : words)} />
    </p>
  );
}

/** A line break begins a new paragraph, unless it is part of code. */
export function Paragraphs({ text = '' }: { readonly text: string | undefined }) {
  return text.match(/(?:`[^`]*`|[^\n])+/g)?.map((paragraph) => <Said key={paragraph} text={paragraph} />);
}
