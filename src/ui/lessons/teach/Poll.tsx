import { Icon } from '../../kit/icons.tsx';
import styles from './Poll.module.css';
import type { Asked } from './scene.ts';
import { POLL } from './text.ts';

interface PollProps {
  readonly question: Asked;
  readonly chosen?: number;
  /** Stands below it until it is revealed. */
  readonly hint?: string;
  onChoose?(answer: number, withShift: boolean): void;
}

export const letterOf = (answer: number): string => String.fromCharCode(65 + answer);
const plain = (text: string): string => text.replaceAll('`', '');

/** A question for a whole room: its answers by letter and, once they may be seen, their shares and the right one. */
export function Poll({ question: { ask, answers, right, counts = [] }, chosen, hint, onChoose }: PollProps) {
  const all = counts.reduce((sum, count) => sum + count, 0);
  return (
    <section className={styles.poll} aria-label={POLL.question}>
      <h2 className={styles.ask}>{plain(ask)}</h2>
      <div className={styles.answers}>
        {answers.map((text, i) => (
          <button
            key={text}
            type="button"
            className={styles.answer}
            data-right={right === undefined ? undefined : i === right}
            aria-pressed={chosen === undefined ? undefined : i === chosen}
            disabled={right !== undefined || onChoose === undefined}
            onClick={(event) => onChoose?.(i, event.shiftKey)}
          >
            <span className={styles.letter}>{i === right ? <Icon name="check" /> : letterOf(i)}</span>
            <span className={styles.text}>
              {i === right && <span className="visually-hidden">{POLL.right}: </span>}
              {plain(text)}
              {i === chosen && right !== undefined && <small>{POLL.yours}</small>}
            </span>
            {all > 0 && (
              <span className={styles.share}>
                {POLL.share(Math.round((100 * (counts[i] ?? 0)) / all), counts[i] ?? 0)}
              </span>
            )}
            {all > 0 && <span className={styles.bar} style={{ scale: `${(counts[i] ?? 0) / all} 1` }} />}
          </button>
        ))}
      </div>
      {hint !== undefined && right === undefined && <p className={styles.hint}>{hint}</p>}
    </section>
  );
}
