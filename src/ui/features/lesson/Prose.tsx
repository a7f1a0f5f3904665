import { createElement, Fragment, type ReactNode } from 'react';

/** A longer word has to break somewhere, or it would not fit a line. */
const SHORT_WORD_WITH_DASH = /((?<!\S)(?=\S{1,30}(?!\S))\S*[-/]\S*)/;

/** A command breaks between its words, and not at the dashes of a flag. */
const code = (text: string): ReactNode =>
  createElement(
    'code',
    null,
    ...text
      .split(SHORT_WORD_WITH_DASH)
      .map((piece, i) => (i % 2 === 1 ? createElement('span', { className: 'unbroken' }, piece) : piece)),
  );

/** Sentences of a lesson: what stands between backticks is code, the rest is shown by `plain`. */
export function Prose({ text, plain = (words) => words }: { readonly text: string; plain?(words: string): ReactNode }) {
  return createElement(
    Fragment,
    null,
    ...text.split('`').map((piece, i) => (i % 2 === 1 ? code(piece) : plain(piece))),
  );
}
