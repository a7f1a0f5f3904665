import { type ComponentType, type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Beat } from '../../../model/protocol/story.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';
import { lossesOf } from '../../../model/traffic/tallies.ts';
import { divided, type Passage, wordsOfAnswer } from '../../../scene/health/answer-lead.ts';
import type { AnswerLine, Said, Verdict } from '../../../scene/health/what-is-said.ts';
import { numbersComponents } from '../../../scene/kit/caption.ts';
import { TEXT } from '../../../scene/kit/diagram-text.ts';
import type { Situation } from '../../../scene/kit/scene.ts';
import { comingText, type Sentence, sentenceOf, waitText, writtenSentence } from '../../../scene/kit/sentence.ts';
import { unclipped } from '../../../words/clipped.ts';
import { durationText } from '../../../words/duration.ts';
import { beatText } from '../../../words/first-words.ts';
import { spaceAfter } from '../../../words/writing.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { STORY_TEXT } from '../../kit/story-text.ts';
import { useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { useHasCountdown, useIsWaiting } from '../../session/countdown.ts';
import { useDrawnView, useIsOpening, useMirror, usePlayback, useView } from '../../session/selectors.ts';
import { headOfBurst } from '../../session/story.ts';
import { EventLine } from './caption/EventLine.tsx';
import { useEvent } from './caption/use-event.ts';
import { Awaited, Countdown } from './countdown/late.tsx';
import { Named } from './Named.tsx';
import { useFit } from './use-fit.ts';
import { useHasStood } from './use-has-stood.ts';
import { useSaid } from './use-said.ts';
import styles from './Words.module.css';

export interface AtRestProps {
  readonly verdict: Verdict;
  /** A script leads the reader, who is not invited to do something else. */
  readonly isScripted?: boolean;
  render(situation: Situation): ReactNode;
}

export interface WordsProps {
  /** What it says when there is nothing else to say. */
  readonly invitation?: Situation;
  /** Puts the diagnosis into words. A page without it says only what happens. */
  readonly AtRest?: ComponentType<AtRestProps>;
  /** A lesson or an embed moves the clock. The diagnosis then speaks only in the place of a story's step. */
  readonly isScripted?: boolean;
  /** Whether it says what happens while no story is told. */
  readonly hasEvents?: boolean;
  /** The page itself says what the picture would say about itself. */
  readonly ignoresPicture?: boolean;
  /** Another page leads, and has gone on from the story's last step. */
  readonly isRead?: boolean;
  /** A control that belongs to what is said. */
  readonly Beside?: ComponentType<{ readonly said: Said }>;
}

/** The one place of the story's sentence. It fills the room that it is given, whatever it says. */
export function Words({
  invitation,
  AtRest,
  isScripted,
  hasEvents = true,
  ignoresPicture,
  isRead,
  Beside,
}: WordsProps): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  useFit(element);
  const event = useEvent();
  const hasStep = useStore(useSession().story, ({ told }) => told !== undefined && told.beat >= 0);
  const hasDiagnosis = AtRest !== undefined && (!isScripted || hasStep);
  const isFreePlay = useView((state) => state.isFreePlay === true);
  const isPlaying = usePlayback(({ playing }) => playing);
  const isNeverBlank = isFreePlay && !isPlaying;
  const present = useSaid(
    { hasDiagnosis, event: hasEvents ? event : undefined, isNeverBlank, ignoresPicture, isRead },
    isScripted,
  );
  const hasNoStepYet = useStore(useSession().story, ({ told }) => told?.beat === -1);
  const isStopgap = isPlaying ? present.voice === 'none' : VERDICTS.has(present.voice);
  const chosen = useBridged(present, isFreePlay && hasNoStepYet && isStopgap);
  const isOpening = useIsOpening();
  const isTelling = useStore(useSession().story, ({ told }) => told !== undefined);
  const said: Said = isOpening ? { voice: 'none' } : chosen;

  const hasCountdown = useHasCountdown();

  function words(): ReactNode {
    if (hasCountdown) return <Awaited render={stated} />;
    switch (said.voice) {
      case 'written':
        return <Lines sentence={writtenSentence(said.words)} />;
      case 'step':
      case 'coming':
        return (
          <Lines sentence={sentenceOf(said.beat)} isComing={said.voice === 'coming'} isUnderWay={said.isUnderWay} />
        );
      case 'wait':
        return stated({ lead: waitText(said.beat), rest: '' });
      case 'earlier':
        return stated({ lead: TEXT.earlier(beatText(said.beat.fact).title), rest: TEXT.movedOn });
      case 'picture':
        return stated(said.words);
      case 'answer':
        return <AnswerLines lines={said.lines} />;
      case 'event':
        return <EventLine caption={said.event} />;
      case 'finding':
      case 'health':
      case 'calm':
        return AtRest && <AtRest verdict={said} isScripted={isScripted} render={stated} />;
      case 'none':
        return !isOpening && !isTelling && invitation && stated(invitation);
    }
  }

  return (
    <>
      <div ref={element} className={styles.words} data-sentence="">
        <Boundary isFloating>
          {hasCountdown ? <Countdown /> : said.voice === 'step' && <Later beat={said.beat} />}
        </Boundary>
        <Boundary isFloating>{words()}</Boundary>
        <Announced said={said} />
      </div>
      <Boundary isFloating>{Beside && <Beside said={said} />}</Boundary>
    </>
  );
}

/** While the clock is paused, these stand in for a first step that does not come. */
const VERDICTS: ReadonlySet<Said['voice']> = new Set(['finding', 'health', 'calm']);

/** The first step of a story is usually known within this real time. */
const BRIDGED_MS = 500;

/** While the first step is being worked out, the last words stay for a moment, so that the bar does not blink. */
function useBridged(said: Said, isAwaiting: boolean): Said {
  const last = useRef(said);
  const isOverdue = useHasStood(isAwaiting ? 'awaiting' : undefined, BRIDGED_MS);
  useEffect(() => {
    if (!isAwaiting) last.current = said;
  });
  if (!isAwaiting) return said;
  // An answer ends with the next change.
  if (!isOverdue) return last.current.voice === 'none' || last.current.voice === 'answer' ? said : last.current;
  return said.voice === 'none' ? { voice: 'picture', words: { lead: STORY_TEXT.lookingAhead, rest: '' } } : said;
}

const stated = ({ lead, rest }: Situation): ReactNode => (
  <p className={styles.idle}>
    <span>
      <Named text={lead} />
      {spaceAfter(lead)}
    </span>
    <span>
      <Named text={rest} />
    </span>
  </p>
);

/** A phone has room for the answer's headline, and shows the rest when it is asked for. */
function AnswerLines({ lines }: { readonly lines: readonly AnswerLine[] }): ReactNode {
  const [isOpened, setOpened] = useState(false);
  const isFolded = useMedia('(max-width: 519px)') && !isOpened;
  const { headline, notes } = divided(lines);
  const more = (
    <button type="button" className={styles.more} onClick={() => setOpened(true)}>
      {STORY_TEXT.wholeAnswer}
    </button>
  );
  return (
    <p className={styles.answer} data-answer="">
      <span>{passage(headline)}</span>
      {notes.length > 0 && <span className={styles.notes}>{isFolded ? more : notes.map(passage)}</span>}
    </p>
  );
}

const passage = ({ label, text, objects }: Passage): ReactNode => (
  <span key={text}>
    {label && <b>{label + spaceAfter(label)}</b>}
    <Named text={text} objects={objects} />
    {spaceAfter(text)}
  </span>
);

/** A screen reader hears the steps and the answer, but neither a burst nor a sentence whose numbers keep changing. */
function Announced({ said }: { readonly said: Said }): ReactNode {
  const fact = useStore(useSession().story, (state) => (headOfBurst(state) ? undefined : state.beat?.fact));
  const isWaiting = useIsWaiting();
  const step = isWaiting ? { lead: STORY_TEXT.waiting, rest: '' } : fact && beatText(fact);
  const text = said.voice === 'answer' ? wordsOfAnswer(said.lines) : step;
  return (
    <p className="visually-hidden" aria-live="polite">
      {text && `${text.lead} ${text.rest}`}
    </p>
  );
}

interface LinesProps {
  readonly sentence: Sentence;
  readonly isComing?: boolean;
  readonly isUnderWay?: boolean;
}

function Lines({ sentence: { beat, lines: short, numbered }, isComing, isUnderWay }: LinesProps): ReactNode {
  const isNumbered = numbersComponents(useDrawnView());
  const lines = short.map((line) => (beat ? { ...line, text: unclipped(line.text, beat.fact) } : line));
  const all = lines.map(({ text }) => text).join(' ');
  return (
    <p key={all} className={styles.sentence}>
      {lines.map(({ text, component }, i) => (
        <span
          key={text}
          data-held={isUnderWay && i > 0}
          data-quote={text === short[i]?.text ? undefined : ''}
          title={text === short[i]?.text ? undefined : text}
          data-number={isNumbered ? component && numbered.indexOf(component) + 1 : undefined}
        >
          <Named
            text={isComing && i === 0 ? comingText(text) : text}
            actor={i === 0 ? component : undefined}
            objects={beat?.objects}
          />
          {spaceAfter(text)}
        </span>
      ))}
    </p>
  );
}

/** The time that was skipped before a step, and what it has cost the users. */
function Later({ beat: { laterMs, meanwhile } }: { readonly beat: Beat }): ReactNode {
  if (laterMs === undefined) return null;
  return (
    <p className={styles.later} data-later="">
      <b>{TEXT.later(durationText(laterMs))}</b>{' '}
      {meanwhile && (meanwhile.unanswered > 0 ? <Failed /> : <span>{TEXT.meanwhile(0, meanwhile.requests)}</span>)}
    </p>
  );
}

/** The failures of the present outage. A step's own count leaves out those before it, and includes requests that still wait. */
function Failed(): ReactNode {
  const before = useView(({ memory }) => memory?.baseline?.unserved);
  const failed = useMirror('users', ({ users }) => {
    const main = mainUsers(users);
    return main ? Math.min(lossesOf(main, before).failed, main.failedInOutage ?? 0) : 0;
  });
  return failed > 0 && <span data-bad="true">{TEXT.failedSoFar(failed)}</span>;
}
