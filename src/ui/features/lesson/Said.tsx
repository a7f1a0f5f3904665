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
