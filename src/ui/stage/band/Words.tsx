import { type ComponentType, type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Beat } from '../../../model/protocol/story.ts';
import { drawsMap } from '../../../model/view-addresses.ts';
import { TEXT } from '../../../scene/kit/diagram-text.ts';
import type { Situation } from '../../../scene/kit/scene.ts';
import { type Sentence, whileMoving } from '../../../scene/kit/sentence.ts';
import { unclipped } from '../../../words/clipped.ts';
import { durationText } from '../../../words/duration.ts';
import { beatText } from '../../../words/first-words.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { useDrawnView, useHasComponents, useIsOpening, usePlayback, useView } from '../../session/selectors.ts';
import { hasNextBeat } from '../../session/story.ts';
import { useSentence } from '../use-sentence.ts';
import { Named } from './Named.tsx';
import { situationStore } from './situation.ts';
import { useFit } from './use-fit.ts';
import styles from './Words.module.css';

export interface AtRestProps {
  /** The last step of the story, while it is still true. */
  readonly lastStep: ReactNode;
  render(situation: Situation): ReactNode;
}

interface WordsProps {
  /** What it says when there is nothing else to say. */
  readonly invitation?: Situation;
  /** Says how the cluster is now, once no story is being told. */
  readonly AtRest?: ComponentType<AtRestProps>;
  /** What it says while no story is told. */
  readonly children?: ReactNode;
}

/** The one place of the story's sentence. It fills the room that it is given, whatever it says. */
export function Words({ invitation, AtRest, children }: WordsProps): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  useFit(element);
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
    return isSilent && invitation && stated(invitation);
  }

  return (
    <div ref={element} className={styles.words} data-sentence="">
      {sentence?.beat && !isMoving && !isAtRest && <Later beat={sentence.beat} />}
      <Boundary isFloating>{!isOpening && words()}</Boundary>
      {!(isSilent && lead) && !isOpening && children}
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
  <p className={styles.idle}>
    <span>
      <Named text={lead} />{' '}
    </span>
    <span>
      <Named text={rest} />
    </span>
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

function Lines({ sentence: { beat, lines: short, numbered } }: { readonly sentence: Sentence }): ReactNode {
  const view = useDrawnView();
  // The map and the pictures of ideas have no such numbers, or have their own.
  const isNumbered = !drawsMap(view) && !view.startsWith('idea/');
  const lines = short.map((line) => (beat ? { ...line, text: unclipped(line.text, beat.fact) } : line));
  const all = lines.map(({ text }) => text).join(' ');
  return (
    <p key={all} className={styles.sentence}>
      {lines.map(({ text, component }, i) => (
        <span key={text} data-number={isNumbered ? component && numbered.indexOf(component) + 1 : undefined}>
          <Named text={text} actor={i === 0 ? component : undefined} objects={beat?.objects} />{' '}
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
