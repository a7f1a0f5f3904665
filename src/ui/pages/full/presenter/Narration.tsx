import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Beat } from '../../../../model/protocol/story.ts';
import type { Situation } from '../../../../scene/kit/scene.ts';
import AtRest from '../../../features/health/AtRest.tsx';
import { Prose } from '../../../features/lesson/Prose.tsx';
import { wordsOfStep } from '../../../features/lesson/step-words.ts';
import { useSession } from '../../../session/context.ts';
import { useHasComponents, useMirror, usePlayback } from '../../../session/selectors.ts';
import { sentenceOf, situationStore, useHasEnded, whileMoving } from '../../../stage/Diagram.tsx';
import { isAheadOfUsers, isStillAhead, statesResult } from './ahead.ts';
import { coloured } from './coloured.ts';
import { Fitted } from './Fitted.tsx';
import styles from './slide.module.css';
import { TEXT } from './text.ts';

/** During an outage components restart again and again, which would sound like a recovery. */
const RESTARTS = ['parts-started', 'parts-ended', 'only-retries', 'again'];

/** The headline without a slide: the step of the story that is being told, or else how the cluster is now. */
export function Narration(): ReactNode {
  const session = useSession();
  const { story, told, beat: current } = useStore(session.story);
  // On the way to a story's result, the engine stays at the step that it told last.
  const overtakenAt = (told && story?.beats[told.beat + 1]?.to) ?? Infinity;
  const beat = usePlayback(({ frameNow }) => frameNow > overtakenAt) ? undefined : current;
  const { lead, rest = '' } = useStore(situationStore(session));
  const hasEnded = useHasEnded();
  const step = beat && <Step beat={beat} />;
  const atRest = lead ? headline({ lead, rest }) : <AtRest lastStep={step} render={headline} />;
  return (
    <header className={styles.head} data-live="" aria-live="polite">
      {beat && !hasEnded && !RESTARTS.includes(beat.fact.say) ? step : atRest}
    </header>
  );
}

/** A sentence waits until the map shows what it says. */
function Step({ beat }: { readonly beat: Beat }): ReactNode {
  const { mirror, story } = useSession();
  const isMoving = useStore(story, ({ told }) => told?.isShown === false);
  const hasComponents = useHasComponents();
  const isAhead = useMirror('frame', () => isStillAhead(beat, mirror.now) || isAheadOfUsers(beat, mirror));
  if (isMoving && (isAhead || (beat.laterMs !== undefined && statesResult(beat.fact))))
    return headline({ lead: beat.fact.say === 'pods-given-up' ? TEXT.awaitsNode : TEXT.timePasses });
  if (isMoving && statesResult(beat.fact))
    return headline({ lead: whileMoving(sentenceOf(beat), 'map', hasComponents).lines[0]?.text });
  const [lead, rest] = wordsOfStep(beat, { isPlain: false, saysWait: true });
  return headline({ lead, rest });
}

const headline = ({ lead = '', rest = '' }: Partial<Situation>): ReactNode => (
  <Fitted className={styles.words} most={1.7} content={lead + rest}>
    <div className={styles.sentence}>
      <Prose text={lead} plain={coloured} /> <span className={styles.rest}>{coloured(rest)}</span>
    </div>
  </Fitted>
);
