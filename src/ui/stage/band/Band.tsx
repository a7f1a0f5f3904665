import { type ComponentType, type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Beat } from '../../../model/protocol/story.ts';
import { isMap } from '../../../model/view-addresses.ts';
import { hueOf } from '../../../scene/kit/colours.ts';
import { TEXT } from '../../../scene/kit/diagram-text.ts';
import type { Situation } from '../../../scene/kit/scene.ts';
import { type Sentence, whileMoving } from '../../../scene/kit/sentence.ts';
import { unclipped } from '../../../words/clipped.ts';
import { durationText } from '../../../words/duration.ts';
import { beatText } from '../../../words/first-words.ts';
import { Button } from '../../kit/Button.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { STORY_TEXT } from '../../kit/story-text.ts';
import { Explained } from '../../kit/terms/Term.tsx';
import { useSession } from '../../session/context.ts';
import { useDrawnView, useHasComponents, useIsOpening, usePlayback, useView } from '../../session/selectors.ts';
import { hasNextBeat, hasPreviousBeat, nextBeat, previousBeat } from '../../session/story.ts';
import { useSentence } from '../use-sentence.ts';
import styles from './Band.module.css';
import { situationStore } from './situation.ts';

export interface AtRestProps {
  /** The last step of the story, while it is still true. */
  readonly lastStep: ReactNode;
  render(situation: Situation): ReactNode;
}

export interface BandProps {
  /** An embed has buttons of its own that lead through the story. */
  readonly isEmbedded?: boolean;
  readonly isInert?: boolean;
  readonly controls?: ReactNode;
  /** Says how the cluster is now, once no story is being told. */
  readonly AtRest?: ComponentType<AtRestProps>;
  /** What it says while no story is told. */
  readonly children?: ReactNode;
}

/** The one place of the story's sentence. It is there even when it is empty, and grows only for a text that does not fit. */
export function Band({ isEmbedded = false, isInert, controls, AtRest, children }: BandProps): ReactNode {
  const session = useSession();
  const sentence = useSentence();
  const view = useView(({ address }) => address);
  const hasComponents = useHasComponents();
  const isMoving = useStore(session.story, ({ told }) => told?.isShown === false);
  const isTelling = useStore(session.story, ({ told }) => told !== undefined);
  const { lead, rest = '' } = useStore(situationStore(session));
  const outdated = useStore(session.story, ({ told, story }) => told?.isOutdated && story?.beats[told.beat]);
  const hasEnded = useHasEnded();
  const isSlow = useIsSlow();
  const isOpening = useIsOpening();
  const isSilent = !sentence && !isTelling;
  const announce = AtRest ? withWhatComes : whileMoving;
  const told = sentence && (
    <Lines sentence={sentence.beat && isMoving ? announce(sentence, view, hasComponents) : sentence} />
  );
  const isAtRest = AtRest !== undefined && (sentence ? sentence.beat && hasEnded : isSilent || outdated || hasEnded);

  function words(): ReactNode {
    if (lead !== undefined && (isSilent || isAtRest)) return stated({ lead, rest });
    if (isAtRest) return <AtRest lastStep={told} render={stated} />;
    if (AtRest && isSlow && sentence?.beat) return <AtRest lastStep={told} render={stated} />;
    if (told) return told;
    if (outdated) return stated({ lead: TEXT.earlier(beatText(outdated.fact).title), rest: TEXT.movedOn });
    return isSilent && !isEmbedded && stated({ lead: TEXT.idleLead, rest: TEXT.idleRest });
  }

  return (
    <div className={styles.container} inert={isInert}>
      <div className={styles.band} data-embedded={isEmbedded}>
        {!isEmbedded && <div className={styles.keys}>{(sentence ? sentence.beat : outdated) && <Keys />}</div>}
        <div className={styles.words}>
          {sentence?.beat && !isMoving && !isAtRest && <Later beat={sentence.beat} />}
          <Boundary isFloating>{!isOpening && words()}</Boundary>
          {!(isSilent && lead) && !isOpening && children}
        </div>
        <div className={styles.controls}>{controls}</div>
      </div>
    </div>
  );
}

/** Free play has no lesson that says what to watch for. */
function withWhatComes(sentence: Sentence, view: string, hasComponents: boolean): Sentence {
  const moving = whileMoving(sentence, view, hasComponents);
  const isSaidAlready = moving.lines[0]?.text === sentence.lines[0]?.text;
  if (isSaidAlready || sentence.beat === undefined) return moving;
  return { ...moving, lines: [...moving.lines, { text: TEXT.comingUp(beatText(sentence.beat.fact).title) }] };
}

const stated = ({ lead, rest }: Situation): ReactNode => (
  <p className={styles.idle} data-long={`${lead} ${rest}`.length > LONG}>
    <b>{lead}</b> <span>{rest}</span>
  </p>
);

/** Whether the story's last step has stood long enough to be read. While the clock is paused, it keeps standing. */
export function useHasEnded(): boolean {
  const { story } = useSession();
  const last = useStore(story, (state) => (state.told?.isShown && !hasNextBeat(state) ? state.told : undefined));
  const standsMs = useStore(story, (state) => state.standsMs);
  const isPlaying = usePlayback(({ playing }) => playing);
  const step = last && `${last.story} ${last.beat}`;
  const [read, setRead] = useState<string>();
  useEffect(() => {
    if (step === undefined || !isPlaying) return setRead((before) => (before === step ? before : undefined));
    const timer = setTimeout(() => setRead(step), standsMs);
    return () => clearTimeout(timer);
  }, [step, isPlaying, standsMs]);
  return step !== undefined && (read === step || standsMs === 0);
}

/** After so long, what is wrong in the cluster says more than where to look. */
const SLOW_STEP_MS = 2_500;

/** Whether the current step has been on its way to its result for long. */
function useIsSlow(): boolean {
  const { story } = useSession();
  const step = useStore(story, ({ told }) => (told?.isShown === false ? `${told.story} ${told.beat}` : undefined));
  const isPlaying = usePlayback(({ playing }) => playing);
  const [slow, setSlow] = useState<string>();
  useEffect(() => {
    if (step === undefined || !isPlaying) return;
    const timer = setTimeout(() => setSlow(step), SLOW_STEP_MS);
    return () => clearTimeout(timer);
  }, [step, isPlaying]);
  return step !== undefined && slow === step;
}

/** Longer sentences than this are set in smaller type. */
const LONG = 150;

function Lines({ sentence: { beat, lines: short, numbered } }: { readonly sentence: Sentence }): ReactNode {
  const view = useDrawnView();
  // The map and the pictures of ideas have no such numbers, or have their own.
  const isNumbered = !isMap(view) && !view.startsWith('idea/');
  const lines = short.map((line) => (beat ? { ...line, text: unclipped(line.text, beat.fact) } : line));
  const all = lines.map(({ text }) => text).join(' ');
  return (
    <p key={all} className={styles.sentence} data-long={all.length > LONG}>
      {lines.map(({ text, component }, i) => (
        <span
          key={text}
          className={i === 0 ? styles.lead : undefined}
          data-number={isNumbered ? component && numbered.indexOf(component) + 1 : undefined}
          data-indented={isNumbered && numbered.length > 0}
          style={{ '--hue': component && hueOf(component) }}
        >
          <Explained text={text} />{' '}
        </span>
      ))}
    </p>
  );
}

/** The time that was skipped before a step, and what it has cost the users. */
function Later({ beat: { laterMs, meanwhile } }: { readonly beat: Beat }): ReactNode {
  if (laterMs === undefined) return null;
  return (
    <p className={styles.later}>
      <b>{TEXT.later(durationText(laterMs))}</b>{' '}
      {meanwhile && (
        <span data-bad={meanwhile.unanswered > 0}>{TEXT.meanwhile(meanwhile.unanswered, meanwhile.requests)}</span>
      )}
    </p>
  );
}

function Keys(): ReactNode {
  const session = useSession();
  const state = useStore(session.story);
  const { story, told } = state;
  return (
    <>
      <Button
        icon="arrowLeft"
        label={STORY_TEXT.previous}
        disabled={!hasPreviousBeat(state)}
        onClick={() => previousBeat(session)}
      />
      <Button
        className={styles.next}
        icon="arrowRight"
        label={STORY_TEXT.next}
        data-label={STORY_TEXT.next}
        disabled={!hasNextBeat(state)}
        onClick={() => nextBeat(session)}
      />
      <span>{TEXT.step((told?.beat ?? 0) + 1, story?.isWhole ? story.beats.length : undefined)}</span>
    </>
  );
}
