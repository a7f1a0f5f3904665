import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Caption } from '../../../model/cluster.ts';
import { durationText } from '../../../words/duration.ts';
import { beatText, say } from '../../../words/first-words.ts';
import { useSession } from '../../session/context.ts';
import { useCaptions, useMirror, usePlayback } from '../../session/selectors.ts';
import { readingMs } from '../../session/story.ts';
import { selectMessage, selectObject } from '../../session/view.ts';
import styles from './CaptionStrip.module.css';
import { newestOf, stillHolds } from './current.ts';
import { parts } from './parts.ts';
import { TEXT } from './text.ts';

/** What is told of stands on the diagram, and is only read out here; at a fixed speed it is what happens. */
export function CaptionStrip() {
  const session = useSession();
  const epoch = useMirror('frame', () => session.mirror.epoch);
  const isTelling = useStore(session.story, (state) => state.told !== undefined);
  return (
    <>
      <p className="visually-hidden" aria-live="polite">
        <Told />
      </p>
      {/* After a jump in time, what was still being read belongs to another moment. */}
      {!isTelling && <Strip key={epoch} />}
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
  const caption = useReadable();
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

/** Real time from a caption that is overtaken to the next one, so that a burst does not flicker. */
const LEAST_MS = 700;

/** The newest caption. None goes before it could be read, unless it stops being true: of a burst only the last is seen. */
function useReadable(): Caption | undefined {
  const { mirror, view } = useSession();
  const captions = useCaptions();
  const newest = useMirror('frame', () => newestOf(mirror.captions, mirror.now, view.getState().address));
  const [shown, setShown] = useState(newest);
  const shownAt = useRef(Number.NEGATIVE_INFINITY);
  const holds = shown !== undefined && stillHolds(shown, captions);
  useEffect(() => {
    if (newest === shown) return;
    const show = (): void => {
      setShown(newest);
      shownAt.current = newest === undefined ? Number.NEGATIVE_INFINITY : performance.now();
    };
    const standsMs = shown !== undefined && holds ? readingMs(say(shown.fact), 'quick') : LEAST_MS;
    const timer = setTimeout(show, Math.max(0, shownAt.current + standsMs - performance.now()));
    return () => clearTimeout(timer);
  }, [newest, shown, holds]);
  return holds ? shown : undefined;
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
