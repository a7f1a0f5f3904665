import { useEffect, useState } from 'react';
import { subtitled } from '../../../words/output.ts';
import { plain } from '../../features/terminal/paint.ts';
import { STUDENT } from '../../lessons/teach/text.ts';
import { useSession } from '../../session/context.ts';
import styles from './pages.module.css';

const LOOK_MS = 250;
const MOST_CHARS = 8_000;

/** The end of what a terminal of the followed run has shown; nothing can be typed here. */
export function Typed({ terminal }: { readonly terminal: string }) {
  const session = useSession();
  const [shown, setShown] = useState('');
  useEffect(() => {
    let since = 0;
    const timer = setInterval(async () => {
      const { from = 0, text = '' } = (await session.source.query({ ask: 'terminal', id: terminal, since })) ?? {};
      since = text === '' ? 0 : Math.max(0, from + text.length - MOST_CHARS);
      setShown(subtitled(plain(text)));
    }, LOOK_MS);
    return () => clearInterval(timer);
  }, [session, terminal]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard.
    <section className={styles.terminal} aria-label={STUDENT.terminal} tabIndex={0}>
      <pre>{shown}</pre>
    </section>
  );
}
