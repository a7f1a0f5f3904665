import { createElement, Fragment, type ReactNode } from 'react';

/** A list's dash with its key, a short word with a dash or a slash, or the name of a flag. A longer word has to break somewhere to fit a line. */
const UNBROKEN = /(?<!\S)(- \S{1,28}|(?=\S{1,30}(?!\S))\S*[-/]\S*|--[\w-]{1,28})/;

/** A command breaks between its words, and not at the dashes of a flag. Code of several lines is a block. */
export const code = (text: string): ReactNode =>
  createElement(
    'code',
    text.includes('\n') ? { className: 'lines' } : null,
    ...text
      .split(UNBROKEN)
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

export const BulletList = ({ lines }: { readonly lines: readonly string[] | undefined }): ReactNode =>
  lines && (
    <ul style={{ listStyle: 'disc', paddingLeft: '1.1em' }}>
      {lines.map((line) => (
        <li key={line}>
          <Prose text={line} />
        </li>
      ))}
    </ul>
  );
