import styles from './TaskList.module.css';
import { TEXT } from './text.ts';

/** YAML or commands to copy from; nothing without a text. */
export function Example({ text, label = TEXT.example }: { readonly text?: string; readonly label?: string }) {
  if (text === undefined) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls.
    <section className={styles.example} aria-label={label} tabIndex={0}>
      <small>{label}</small>
      <pre>{text.trimEnd()}</pre>
    </section>
  );
}
