/** The first visit: one large picture, and one narrator who waits for the reader. */
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Focus } from '../../../scene/focus.ts';
import { LANGUAGES } from '../../../words/languages.ts';
import { rememberVisit } from '../../kit/first-visit.ts';
import { Logo } from '../../kit/Logo.tsx';
import { chooseLanguage } from '../../kit/language.ts';
import { minuteText } from '../../kit/time.ts';
import { SessionContext, useSession } from '../../session/context.ts';
import { narrationOf } from './narration.ts';
import { outageOf } from './outage.ts';
import { Picture } from './Picture.tsx';
import { isReplay, partsAt, placeOf, REPLAY, type Replayed, STEP_COUNT } from './steps.ts';
import { TEXT } from './text.ts';
import { hasRepair, type Place, type Tour } from './tour.ts';
import styles from './visit.module.css';

interface VisitProps {
  readonly tour: Tour;
  /** Shows the same run in the full page. */
  onLeave(): void;
}

const COURSE = 'learn/index.html';

export function Visit({ tour, onLeave }: VisitProps): ReactNode {
  const state = useStore(tour.store);
  const { shown, step, since, trail } = state;
  const live = useSession();
  const problem = useStore(live.playback, ({ missing, stopped }) => missing ?? stopped);
  const [isLeaving, setLeaving] = useState(false);
  const focus = useMemo(() => focusAt({ step, since, trail }), [step, since, trail]);
  const leave = (): void => {
    setLeaving(true);
    onLeave();
  };
  useEffect(() => {
    if (step === 'whole') rememberVisit();
  }, [step]);
  return (
    <div className={styles.page} data-step={step}>
      <header className={styles.bar}>
        <b>
          <Logo /> Orrery
        </b>
        <a href={COURSE} onClick={rememberVisit}>
          {TEXT.learn}
        </a>
        <Language />
        {document.documentElement.lang !== 'en' && <small>{TEXT.machineTranslated}</small>}
        <button type="button" disabled={isLeaving} onClick={leave}>
          {isLeaving ? TEXT.opening : TEXT.wholeCluster}
        </button>
      </header>
      <SessionContext value={shown ?? live}>
        <main className={styles.main}>
          <Heading place={state} />
          {shown ? (
            <Picture focus={focus} onPlug={(node) => tour.plug(node)} />
          ) : (
            <p className={styles.starting}>{TEXT.starting}</p>
          )}
          {problem !== undefined && (
            <p role="alert" className={styles.problem}>
              {TEXT.noEngine}{' '}
              <button type="button" onClick={() => location.reload()}>
                {TEXT.retry}
              </button>
            </p>
          )}
          <Narrator tour={tour} onLeave={leave} />
        </main>
      </SessionContext>
    </div>
  );
}

/** In the second half, the part that the step is about acts, and the trail reaches back to the first cut. */
function focusAt({ step, since, trail }: Place): Focus {
  const only = partsAt(step);
  if (!isReplay(step)) {
    const isAsked = step === 'start' || step === 'back';
    const choices = {
      ...(!isAsked && { 'tried/plug': 'yes' }),
      ...(step === 'noticing' && { hurried: 'yes' }),
      ...(step === 'replaced' && { newSince: `${since}` }),
    };
    return { only, hasControls: true, choices };
  }
  const { actor }: Replayed = REPLAY[step];
  const node = trail.find(({ what }) => what === 'running')?.nodes[0];
  const actors = actor === undefined ? [] : [actor === 'kubelet' ? `kubelet@${node}` : actor];
  return { only, choices: { since: `${since}` }, step: { actors, parts: [], objects: [], messages: [] } };
}

function Language(): ReactNode {
  const spoken = document.documentElement.lang;
  return (
    <select aria-label={TEXT.language} value={spoken} onChange={({ target }) => chooseLanguage(target.value)}>
      {Object.entries(LANGUAGES).map(([code, name]) => (
        <option key={code} value={code} lang={code} aria-label={name}>
          {code.toUpperCase()}
        </option>
      ))}
    </select>
  );
}

function Heading({ place: { step, since } }: { readonly place: Place }): ReactNode {
  const { mirror, playback } = useSession();
  const time = useStore(mirror.store, () => since !== undefined && minuteText(mirror.now - since));
  const pace = useStore(playback, ({ playing, speed }) => (!playing ? 'paused' : speed === 1 ? 'real' : 'fast'));
  return (
    <div className={styles.heading}>
      <h1 key={step}>{TEXT.steps[step].title}</h1>
      {time && step !== 'back' && (
        <p className={styles.clock} data-pace={pace}>
          <b>{time}</b> <span>{pace === 'fast' ? TEXT.fastForward : TEXT.sinceCut}</span>
        </p>
      )}
    </div>
  );
}

function Narrator({ tour, onLeave }: VisitProps): ReactNode {
  const state = useStore(tour.store);
  const { mirror } = useSession();
  const { step, before } = state;
  // It is said once for each place, so that the words do not change while they are read.
  const { lead, rest } = useMemo(() => narrationOf(state, outageOf(mirror)), [state, mirror]);
  const element = useRef<HTMLElement>(null);
  const place = placeOf(step);
  useEffect(() => {
    // The button that was pressed may be gone. The keyboard then goes on from the next one.
    if (step !== 'start' && (document.activeElement === document.body || document.activeElement === element.current))
      (element.current?.querySelector<HTMLElement>('[data-next]') ?? element.current)?.focus({ preventScroll: true });
  }, [step]);
  return (
    <section ref={element} className={styles.narrator} tabIndex={-1} aria-label={TEXT.step(place + 1, STEP_COUNT)}>
      <div className={styles.words} aria-live="polite">
        <p key={lead}>
          <b>{lead}</b> <span>{rest}</span>
        </p>
      </div>
      <div className={styles.choices}>
        <Choices tour={tour} onLeave={onLeave} />
      </div>
      <div className={styles.progress}>
        <button type="button" disabled={before.length === 0} onClick={() => tour.back()}>
          <span aria-hidden="true">←</span> {TEXT.back}
        </button>
        <span aria-hidden="true">
          {Array.from({ length: STEP_COUNT }, (_, i) => i).map((i) => (
            <i key={i} data-reached={i <= place} />
          ))}
        </span>
        <button type="button" disabled={step !== 'whole'} onClick={() => tour.restart()}>
          {TEXT.again}
        </button>
      </div>
    </section>
  );
}

function Choices({ tour, onLeave }: VisitProps): ReactNode {
  const { step, trail } = useStore(tour.store);
  if (step === 'cut')
    return Object.values(TEXT.guesses).map((guess, i) => (
      <button key={guess} type="button" onClick={() => tour.next(i)}>
        {guess}
      </button>
    ));
  if (step === 'whole')
    return (
      <>
        <a href={COURSE} data-next="">
          {TEXT.startCourse}
        </a>
        <button type="button" onClick={onLeave}>
          {TEXT.explore}
        </button>
      </>
    );
  const isWaiting = step === 'noticed' || step === 'short';
  const canAskWho = hasRepair(trail) && step !== 'noticing' && step !== 'replacing';
  const caption = isReplay(step) ? TEXT.next : isWaiting ? TEXT.waitAndSee : canAskWho && TEXT.whoFixed;
  return (
    caption && (
      <button type="button" data-next="" onClick={() => tour.next()}>
        {caption} <span aria-hidden="true">→</span>
      </button>
    )
  );
}
