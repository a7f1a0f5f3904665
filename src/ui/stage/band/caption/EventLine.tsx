import type { Caption } from '../../../../model/cluster.ts';
import { durationText } from '../../../../words/duration.ts';
import { say } from '../../../../words/first-words.ts';
import { useSession } from '../../../session/context.ts';
import { usePlayback } from '../../../session/selectors.ts';
import { selectMessage, selectObject } from '../../../session/view.ts';
import styles from './EventLine.module.css';
import { parts } from './parts.ts';
import { TEXT } from './text.ts';

/** What has just happened, while the clock runs at a fixed speed. */
export function EventLine({ caption }: { readonly caption: Caption }) {
  return (
    <section className={styles.strip} aria-label={TEXT.caption}>
      <p className={styles.text} aria-live="polite">
        <Sentence caption={caption} />
      </p>
      <Skipped by={caption.at} />
    </section>
  );
}

/** Shorter skips show on the clock and the timeline only: a blink needs no word. */
const SHORTEST_SAID_MS = 100;

/** What a step has skipped to get to what is said. */
function Skipped({ by }: { readonly by: number }) {
  const skip = usePlayback(({ skips, frameNow }) => skips.findLast(({ to }) => to <= frameNow));
  if (skip === undefined || skip.to - skip.from < SHORTEST_SAID_MS || skip.to < by) return null;
  return <span className={styles.pace}>{TEXT.skipped(durationText(skip.to - skip.from))}</span>;
}

function Sentence({ caption }: { readonly caption: Caption }) {
  const session = useSession();
  const text = say(caption.fact);
  return (
    <>
      <button
        type="button"
        className={styles.message}
        aria-label={TEXT.message(text)}
        onClick={() => selectMessage(session, caption.messageId)}
      />
      {parts(text, caption.objects).map((part, i) =>
        part.key === undefined || session.mirror.object(part.key) === undefined ? (
          // biome-ignore lint/suspicious/noArrayIndexKey: the parts of one sentence never change places.
          <span key={i}>{part.text}</span>
        ) : (
          <button
            // biome-ignore lint/suspicious/noArrayIndexKey: the parts of one sentence never change places.
            key={i}
            type="button"
            className={styles.name}
            onClick={() => selectObject(session, part.key ?? '')}
          >
            {part.text}
          </button>
        ),
      )}
    </>
  );
}
