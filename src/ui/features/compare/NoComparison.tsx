import { LanguageSwitch } from '../../kit/LanguageSwitch.tsx';
import styles from './Compare.module.css';
import { TEXT } from './text.ts';

/** What compare.html shows. A comparison is part of the full page, so this address only leads there. */
export function NoComparison() {
  return (
    <main className={styles.lost}>
      <p>{TEXT.noComparison}</p>
      <a href="./index.html">{TEXT.open}</a>
      <LanguageSwitch />
    </main>
  );
}
