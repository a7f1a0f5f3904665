import { createElement } from 'react';
import type { PrintedLine } from '../../../model/steps/printed-lines.ts';
import { subtitled } from '../../../words/output.ts';
import styles from './lesson.module.css';
import { rowsOfLine, textOfRow } from './printed-rows.ts';
import { TEXT } from './text.ts';

interface PrintedProps {
  readonly lines: readonly PrintedLine[];
  readonly mark?: string;
  /** Tells several of them apart. */
  readonly label?: string;
}

/** Commands of a lesson and what they printed; a `sleep` is shown as the time that it let pass. Output that has `mark` stands out. */
export function Printed({ lines, mark, label = TEXT.printed }: PrintedProps) {
  if (lines.length === 0) return null;
  const rows = lines.flatMap(rowsOfLine).map(({ kind, text }, i, all) => {
    if (kind !== 'output') return row(kind, textOfRow({ kind, text }));
    const before = all[i - 1]?.kind === 'output' ? all[i - 1]?.text : '';
    return row(
      /\S {3}/.test(text) ? 'table' : kind,
      subtitled(text, before),
      mark !== undefined && text.includes(mark),
    );
  });
  return createElement(
    'section',
    { className: styles.printed, 'aria-label': label, tabIndex: 0, key: `${lines.length} ${mark}`, ref: toResult },
    ...rows,
  );
}

/** Where there is no room for all, the last lines are the result, unless the marked line stands above them. */
function toResult(element: HTMLElement | null): void {
  if (element === null) return;
  element.scrollTo(0, element.scrollHeight);
  const marked = [...element.querySelectorAll('[data-marked=true]')].at(-1);
  const above = marked ? marked.getBoundingClientRect().top - element.getBoundingClientRect().top : 0;
  if (above < 0) element.scrollBy(0, above - 8);
}

/** A row of a table that is longer than this ends in a sentence. */
const LONG_ROW = 110;

const row = (kind: string, text: string, isMarked?: boolean) => (
  <samp data-kind={kind} data-marked={isMarked} data-long={text.length > LONG_ROW}>
    {text}
  </samp>
);
