import { createElement, Fragment, type ReactNode } from 'react';

/** A list's dash with its key, a short word with a dash or a slash, or the name of a flag. A longer word has to break somewhere to fit a line. */
const UNBROKEN = /(?<!\S)(- \S{1,28}|(?=\S{1,30}(?!\S))\S*[-/]\S*|--[\w-]{1,28})/;

type Render = (piece: string) => ReactNode;

/** Renders the result of a `split`, in which plain and marked pieces take turns. */
export const inTurns = (pieces: readonly string[], marked: Render, plain: Render = (piece) => piece): ReactNode =>
  createElement(Fragment, null, ...pieces.map((piece, i) => (i % 2 === 1 ? marked(piece) : plain(piece))));

const unbroken: Render = (piece) => <span className="unbroken">{piece}</span>;

/** A name such as `kind-worker` stays on one line. */
export const withWholeNames = (words: string): ReactNode =>
  inTurns(words.split(/(?<![\w-])(?![\w-]{31})(\w+(?:-\w+)+)/), unbroken);

/** A command breaks between its words, and not at the dashes of a flag. Code of several lines is a block. */
export const code = (text: string): ReactNode => (
  <code className={text.includes('\n') ? 'lines' : undefined}>{inTurns(text.split(UNBROKEN), unbroken)}</code>
);

/** Sentences of a lesson: what stands between backticks is code, the rest is shown by `plain`. */
export function Prose({ text, plain }: { readonly text: string; readonly plain?: Render }): ReactNode {
  return inTurns(text.split('`'), code, plain);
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
