import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Caption } from '../../../model/cluster.ts';
import { beatText, say } from '../../../words/first-words.ts';
import { Hue } from '../../kit/Hue.tsx';
import { durationText } from '../../kit/time.ts';
import { useSession } from '../../session/context.ts';
import { useCaptions, usePlayback } from '../../session/selectors.ts';
import { readingMs } from '../../session/story.ts';
import { selectMessage, selectObject } from '../../session/view.ts';
import styles from './CaptionStrip.module.css';
import { parts } from './parts.ts';
import { TEXT } from './text.ts';

/** What is told of stands on the diagram, and is only read out here; at a fixed speed it is what happens. */
export function CaptionStrip() {
  const session = useSession();
  const isTelling = useStore(session.story, (state) => state.told !== undefined);
  return (
    <>
      <p className="visually-hidden" aria-live="polite">
        <Told />
      </p>
      {!isTelling && <Strip />}
    </>
  );
}

function Told() {
  const session = useSession();
  const fact = useStore(session.story, ({ beat }) => beat?.fact);
  if (fact === undefined) return null;
  const { lead, rest } = beatText(fact);
  return `${lead} ${rest}`;
}

function Strip() {
  const caption = useReadable(useCaptions().at(-1));
  if (caption === undefined) return null;
  return (
    <section className={styles.strip} aria-label={TEXT.caption}>
      <p className={styles.text} aria-live="polite">
        <Sentence caption={caption} />
      </p>
      <Skipped by={caption.at} />
    </section>
  );
}

/** The newest caption, but none goes before it could be read: of a burst only the last is seen. */
function useReadable(newest: Caption | undefined): Caption | undefined {
  const [shown, setShown] = useState(newest);
  const readBy = useRef(0);
  useEffect(() => {
    if (newest === shown) return;
    const show = (): void => {
      setShown(newest);
      readBy.current = performance.now() + (newest === undefined ? 0 : readingMs(say(newest.fact), 'quick'));
    };
    const timer = setTimeout(show, Math.max(0, readBy.current - performance.now()));
    return () => clearTimeout(timer);
  }, [newest, shown]);
  return shown;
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
        className={styles.hue}
        aria-label={TEXT.message(text)}
        onClick={() => selectMessage(session, caption.messageId)}
      >
        <Hue component={caption.component} />
      </button>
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
