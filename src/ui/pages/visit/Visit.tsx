/** The first visit: one large picture, and one narrator who waits for the reader. */
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { Focus } from '../../../scene/kit/focus.ts';
import { LANGUAGES } from '../../../words/languages.ts';
import { DropZone } from '../../features/editor/DropZone.tsx';
import { keepTourInHistory, rememberVisit } from '../../kit/first-visit.ts';
import { Logo } from '../../kit/Logo.tsx';
import { chooseLanguage } from '../../kit/language.ts';
import { SINGLE_FILE_SITE } from '../../kit/single-file.ts';
import { minuteText } from '../../kit/time.ts';
import { SessionContext, useSession } from '../../session/context.ts';
import { Narrator } from './Narrator.tsx';
import { isReplay, partsAt, REPLAY, type Replayed } from './steps.ts';
import { TEXT } from './text.ts';
import type { Tour, TourPosition } from './tour.ts';
import { type Option, partsToAsk, turnAt } from './turns.ts';
import { VisitStage } from './VisitStage.tsx';
import styles from './visit.module.css';

interface VisitProps {
  readonly tour: Tour;
  /** Shows the same run in the full page: with all of its parts, or in the large picture. */
  onLeave(isWhole: boolean): Promise<void>;
}

const LEARN = 'learn/index.html';

export function Visit({ tour, onLeave }: VisitProps): ReactNode {
  const state = useStore(tour.store);
  const { shown, step, since, trail } = state;
  const live = useSession();
  const problem = useStore(live.playback, ({ missing, stopped }) => missing ?? stopped);
  const [isLeaving, setLeaving] = useState(false);
  const coming = useMemo(() => turnAt(state, live.mirror), [state, live]);
  // A step first tells what has happened. Its question comes when the reader goes on.
  const [askedAt, setAskedAt] = useState<TourPosition>();
  const turn = askedAt === state ? coming : undefined;
  const isTurn = turn !== undefined;
  const focus = useMemo(() => focusAt({ step, since, trail }, isTurn), [step, since, trail, isTurn]);
  const goOn = (): void => (coming ? setAskedAt(state) : tour.next());
  const goBack = (): void => (turn ? setAskedAt(undefined) : tour.back());
  const [tried, setTried] = useState<{ readonly at: TourPosition; readonly option: Option }>();
  const choose = (option: Option): void =>
    option.reply === undefined ? tour.answer(step, option.id) : setTried({ at: state, option });
  const latest = tried?.at === state && (turn || !coming) ? tried.option : undefined;
  const leave = (isWhole: boolean): Promise<void> => {
    setLeaving(true);
    return onLeave(isWhole);
  };
  useEffect(() => {
    if (state.step === 'whole') rememberVisit();
    if (state.shown && !isLeaving) keepTourInHistory(tour.bookmark);
  }, [state, isLeaving, tour]);
  return (
    <div className={styles.page} data-step={step} data-turn={turn !== undefined}>
      <header className={styles.bar}>
        <b>
          <Logo /> Orrery
        </b>
        <a href={LEARN} onClick={rememberVisit}>
          {TEXT.learn}
        </a>
        <a href="index.html?teach" className={styles.wide} onClick={rememberVisit}>
          {TEXT.teach}
        </a>
        {!SINGLE_FILE_SITE && (
          <a href="manual/index.html" className={styles.wide}>
            {TEXT.manual}
          </a>
        )}
        <Language />
        {document.documentElement.lang !== 'en' && <small>{TEXT.machineTranslated}</small>}
        <button type="button" disabled={isLeaving} onClick={() => leave(true)}>
          {isLeaving ? TEXT.opening : TEXT.wholeCluster}
        </button>
      </header>
      <SessionContext value={shown ?? live}>
        <main className={styles.main}>
          <Heading place={state} title={turn?.title ?? TEXT.steps[step].title} />
          {shown ? (
            <VisitStage
              focus={focus}
              options={turn?.options ?? partsToAsk(step, shown.mirror)}
              tried={latest}
              onPlug={(node) => tour.plug(node)}
              onChoose={choose}
            />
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
          <Narrator
            tour={tour}
            turn={turn}
            tried={latest}
            onChoose={choose}
            onNext={goOn}
            onBack={goBack}
            onCourse={rememberVisit}
            onPlay={() => leave(false)}
          />
        </main>
      </SessionContext>
      {!isLeaving && <DropZone prepare={() => leave(true)} />}
    </div>
  );
}

/** In the second half, the part that the step is about acts, and the trail reaches back to the first cut. */
function focusAt({ step, since, trail }: TourPosition, isTurn: boolean): Focus {
  const isAboutRequests = step === 'whole' || step === (isTurn ? 'missed' : 'routed');
  const only = partsAt(step).filter((part) => isAboutRequests || part !== 'kube-proxy');
  if (!isReplay(step)) {
    const isAsked = step === 'start' || step === 'back';
    const choices = {
      names: 'plain',
      nodes: 'named',
      street: 'endless',
      ...(!isAsked && { 'tried/plug': 'yes' }),
      ...(step === 'noticing' && { hurried: 'yes' }),
      ...(step === 'replaced' && { newSince: `${since}` }),
    };
    return { only, guided: { touch: ['*'], hasNote: true, isSilent: false }, choices };
  }
  const { actor: last }: Replayed = REPLAY[step];
  // During a turn only the part that the reader plays is lit.
  const played = step === 'missed' || step === 'routed' ? 'controller-manager' : undefined;
  const actor = isTurn ? played : last;
  const node = trail.find(({ what }) => what === 'running')?.nodes[0];
  const actors = actor === undefined ? [] : [actor === 'kubelet' ? `kubelet@${node}` : actor];
  return {
    ...{ only, guided: { touch: [], hasNote: false, isSilent: false } },
    choices: {
      names: 'plain',
      nodes: 'named',
      ...(step === 'whole' && { cards: 'small' }),
      since: `${since}`,
      pipes: isAboutRequests ? 'all' : 'none',
      arrows: step === 'whole' || isTurn ? 'none' : 'latest',
    },
    step: { actors, parts: [], objects: [], messages: [] },
  };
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

function Heading({
  place: { step, since },
  title,
}: {
  readonly place: TourPosition;
  readonly title: string;
}): ReactNode {
  const { mirror, playback } = useSession();
  const time = useStore(mirror.store, () => since !== undefined && minuteText(mirror.now - since));
  const pace = useStore(playback, ({ playing, speed }) => (!playing ? 'paused' : speed === 1 ? 'real' : 'fast'));
  return (
    <div className={styles.heading}>
      <h1 key={title}>{title}</h1>
      {time && !/^(back|board|whole)$/.test(step) && (
        <p className={styles.clock} data-pace={pace}>
          <b>{time}</b> <span>{pace === 'fast' ? TEXT.fastForward : TEXT.sinceCut}</span>
        </p>
      )}
    </div>
  );
}
