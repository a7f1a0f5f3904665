import { createElement, Fragment, type ReactNode } from 'react';

/** Sentences of a lesson: what stands between backticks is code, the rest is shown by `plain`. */
export function Prose({ text, plain = (words) => words }: { readonly text: string; plain?(words: string): ReactNode }) {
  const pieces = text.split('`').map((piece, i) => (i % 2 === 1 ? createElement('code', null, piece) : plain(piece)));
  return createElement(Fragment, null, ...pieces);
}
