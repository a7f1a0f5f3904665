import { Fragment, type ReactNode } from 'react';

const BEFORE_UNIT = /(?<=\d) (?=(s|min|GiB)\b)/g;

/** A sentence of the drill, in which names stand between backticks. */
export function Prose({ children }: { readonly children: string }): ReactNode {
  return children.split('`').map((piece, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the pieces have nothing but their place.
    <Fragment key={index}>{index % 2 === 1 ? <code>{piece}</code> : piece.replace(BEFORE_UNIT, '\u00a0')}</Fragment>
  ));
}

export function ProseList({ items }: { readonly items: readonly string[] }): ReactNode {
  return (
    <ul>
      {[...new Set(items)].map((item) => (
        <li key={item}>
          <Prose>{item}</Prose>
        </li>
      ))}
    </ul>
  );
}
