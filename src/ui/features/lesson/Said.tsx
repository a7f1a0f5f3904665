import { Explained } from '../../kit/terms/Term.tsx';
import { Prose } from './Prose.tsx';

/** A paragraph of a lesson, with the glossary behind its terms; nothing without a text. */
export function Said({ text, className }: { readonly text: string | undefined; readonly className?: string }) {
  if (text === undefined) return null;
  return (
    <p className={className}>
      <Prose text={text} plain={(words) => <Explained text={words} />} />
    </p>
  );
}

/** A line break begins a new paragraph, unless it is part of code. */
export function Paragraphs({ text = '' }: { readonly text: string | undefined }) {
  return text.match(/(?:`[^`]*`|[^\n])+/g)?.map((paragraph) => <Said key={paragraph} text={paragraph} />);
}
