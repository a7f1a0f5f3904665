/** The words below the picture, what they ask of the reader, and the ways on. */
import { lazy, type ReactNode, useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { narrationOf } from './narration.ts';
import { isFast, STOPS, stopOf } from './steps.ts';
import { TEXT } from './text.ts';
import type { Tour } from './tour.ts';
import type { Option, Turn } from './turns.ts';
import styles from './visit.module.css';

const DetourWords = lazy(() => import('./DetourWords.tsx'));

const FIRST_LESSON = 'learn/first-pod.html#1';

interface NarratorProps {
  readonly tour: Tour;
  readonly turn: Turn | undefined;
  /** What the reader has chosen last in this step without getting on. */
  readonly tried: Option | undefined;
  onChoose(option: Option): void;
  onNext(): void;
  onBack(): void;
  onCourse(): void;
  onPlay(): void;
}

export function Narrator({ tour, turn, tried, onChoose, onBack, ...ways }: NarratorProps): ReactNode {
  const state = useStore(tour.store);
  const { mirror } = useSession();
  const { step, detour, shown } = state;
  // The words of a later step need its cluster.
  const isResuming = shown === undefined && step !== 'start';
  // It is said once for each place, so that the words do not change while they are read.
  const told = useMemo(() => narrationOf(state, mirror), [state, mirror]);
  // The reply to a wrong answer takes the second line, so a question that stood there moves up.
  const asked = tried && turn?.hint?.match(/[?？]$/) ? turn.hint : turn?.ask;
  const lead = asked ?? told.lead;
  const rest = tried?.reply ?? turn?.hint ?? told.rest;
  const element = useRef<HTMLElement>(null);
  const place = STOPS.indexOf(stopOf(step));
  // biome-ignore lint/correctness/useExhaustiveDependencies: a question replaces the buttons too.
  useEffect(() => {
    // The button that was pressed may be gone. The keyboard then goes on from the next one.
    if (step !== 'start' && (document.activeElement === document.body || document.activeElement === element.current))
      (element.current?.querySelector<HTMLElement>('[data-next]') ?? element.current)?.focus({ preventScroll: true });
  }, [step, turn, detour]);
  return (
    <section ref={element} className={styles.narrator} tabIndex={-1} aria-label={TEXT.step(place + 1, STOPS.length)}>
      <div className={styles.words} aria-live="polite">
        {detour ? (
          <Boundary fallback={<p>{TEXT.detour.hint}</p>}>
            <DetourWords />
          </Boundary>
        ) : (
          !isResuming && (
            <p key={rest} data-wrong={turn && tried && ''}>
              <b>{lead}</b> <span>{rest}</span>
            </p>
          )
        )}
      </div>
      <div className={styles.choices}>
        {turn
          ? turn.options
              .filter(({ caption }) => caption)
              .map((option) => (
                <button
                  key={option.id}
                  type="button"
                  data-tried={option.id === tried?.id}
                  onClick={() => onChoose(option)}
                >
                  {option.caption}
                </button>
              ))
          : !isResuming && <Choices tour={tour} {...ways} />}
      </div>
      <div className={styles.progress}>
        <button type="button" disabled={step === 'start'} onClick={onBack}>
          <span aria-hidden="true">←</span> {TEXT.back}
        </button>
        <span aria-hidden="true">
          {STOPS.map((stop, i) => (
            <i key={stop} data-reached={i <= place} />
          ))}
        </span>
        <button type="button" disabled={step !== 'whole'} onClick={() => tour.again()}>
          {TEXT.again}
        </button>
      </div>
    </section>
  );
}

function Choices({
  tour,
  onNext,
  onCourse,
  onPlay,
}: Pick<NarratorProps, 'tour' | 'onCourse' | 'onNext' | 'onPlay'>): ReactNode {
  const { step, detour } = useStore(tour.store);
  if (step === 'cut' && !detour)
    return Object.entries(TEXT.guesses).map(([id, guess]) => (
      <button key={guess} type="button" onClick={() => tour.next(id)}>
        {guess}
      </button>
    ));
  if (step === 'whole' && !detour)
    return (
      <>
        <a href={FIRST_LESSON} data-next="" onClick={onCourse}>
          {TEXT.startCourse}
        </a>
        <button type="button" onClick={onPlay}>
          {TEXT.explore}
        </button>
      </>
    );
  const onward = step === 'noticed' ? TEXT.how : TEXT.next;
  const caption = detour ? TEXT.detour.back : step !== 'start' && !isFast(step) && onward;
  return (
    caption && (
      <button type="button" data-next="" onClick={onNext}>
        {caption} <span aria-hidden="true">→</span>
      </button>
    )
  );
}
