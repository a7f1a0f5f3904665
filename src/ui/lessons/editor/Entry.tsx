import { useState } from 'react';
import form from '../../kit/Form.module.css';
import styles from './fields.module.css';
import { itemsIn, textOfItems } from './fields-in-text.ts';

const sentenceIn = (text: string): string | undefined => text.trim() || undefined;

const READERS = {
  text: sentenceIn,
  code: (text) => text.trimEnd() || undefined,
  number: (text) => (/^\s*\d+(\.\d*)?\s*$/.test(text) ? Number(text) : sentenceIn(text)),
  lines: itemsIn,
  commands: itemsIn,
} satisfies Record<string, (text: string) => unknown>;

export interface EntryProps {
  readonly label: string;
  readonly kind?: keyof typeof READERS;
  readonly value: unknown;
  onValue(value: unknown): void;
}

/** One field of a lesson. It grows with its text. */
export function Entry({ label, kind = 'text', value, onValue }: EntryProps) {
  // The lesson does not keep the space or the empty line that has just been typed.
  const [typed, setTyped] = useState<string>();
  const text = typed ?? (typeof value === 'string' ? value : textOfItems(value));
  return (
    <label className={styles.entry} data-kind={kind}>
      {label}
      <textarea
        aria-label={label}
        className={form.input}
        rows={text.split('\n').length + Math.floor(text.length / 70)}
        spellCheck={kind === 'text' || kind === 'lines'}
        value={text}
        onBlur={() => setTyped(undefined)}
        onChange={({ target }) => {
          setTyped(target.value);
          onValue(READERS[kind](target.value));
        }}
      />
    </label>
  );
}
