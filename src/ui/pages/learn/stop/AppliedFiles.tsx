import type { Stop } from '../../../../lessons/format/lesson.ts';
import type { Files } from '../../../../model/steps/steps.ts';
import { subtitled } from '../../../../words/output.ts';
import styles from './tools.module.css';

/** The files that a stop is about to apply, so that the reader knows what is asked for. */
export function AppliedFiles({ stop, files = {} }: { readonly stop: Stop; readonly files: Files | undefined }) {
  const words = (stop.do ?? []).flatMap((step) =>
    typeof step === 'string' ? step.split(/[\s=]+/) : 'apply' in step ? step.apply : [],
  );
  return Object.entries(files).map(
    ([name, text]) =>
      words.includes(name) && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard.
        <section key={name} className={styles.file} aria-label={name} tabIndex={0}>
          <b>{name}</b>
          <pre>{subtitled(text.replace(/^#.*\n/gm, '').trim())}</pre>
        </section>
      ),
  );
}
