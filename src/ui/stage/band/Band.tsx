import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Beat } from '../../../model/story.ts';
import { isMap } from '../../../model/view-addresses.ts';
import { hueOf } from '../../../scene/kit/colours.ts';
import { beatText } from '../../../words/first-words.ts';
import { Button } from '../../kit/Button.tsx';
import { STORY_TEXT } from '../../kit/story-text.ts';
import { Explained } from '../../kit/terms/Term.tsx';
import { durationText } from '../../kit/time.ts';
import { PHONE, useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { useDrawnView, usePreferences, useView } from '../../session/selectors.ts';
import { hasNextBeat, hasPreviousBeat, nextBeat, previousBeat } from '../../session/story.ts';
import { type Sentence, whileMoving } from '../sentence.ts';
import { TEXT } from '../text.ts';
import { useSentence } from '../use-sentence.ts';
import styles from './Band.module.css';
import { situationStore } from './situation.ts';

interface BandProps {
  /** An embed has buttons of its own that lead through the story. */
  readonly isEmbedded?: boolean;
  readonly isInert?: boolean;
  readonly controls?: ReactNode;
  /** What it says while no story is told. */
  readonly children?: ReactNode;
}

/** The one place of the story's sentence. It is there even when it is empty, so nothing moves for it. */
export function Band({ isEmbedded = false, isInert, controls, children }: BandProps): ReactNode {
  const session = useSession();
  const sentence = useSentence();
  const view = useView(({ address }) => address);
  const isMoving = useStore(session.story, ({ told }) => told?.isShown === false);
  const isTelling = useStore(session.story, ({ told }) => told !== undefined);
  const { lead, rest } = useStore(situationStore(session));
  const outdated = useStore(session.story, ({ told, story }) => told?.isOutdated && story?.beats[told.beat]);
  const isSilent = !sentence && !isTelling;
  return (
    <div className={styles.container} inert={isInert}>
      <div className={styles.band} data-embedded={isEmbedded}>
        {!isEmbedded && <div className={styles.keys}>{(sentence ? sentence.beat : outdated) && <Keys />}</div>}
        <div className={styles.words}>
          {sentence?.beat && !isMoving && <Later beat={sentence.beat} />}
          {sentence && <Lines sentence={sentence.beat && isMoving ? whileMoving(sentence, view) : sentence} />}
          {!sentence && outdated && (
            <p className={styles.idle}>
              <b>{TEXT.earlier(beatText(outdated.fact).title)}</b> <span>{TEXT.movedOn}</span>
            </p>
          )}
          {!(isSilent && lead) && children}
          {isSilent && (lead || !isEmbedded) && (
            <p className={styles.idle}>
              <b>{lead ?? TEXT.idleLead}</b> <span>{rest ?? TEXT.idleRest}</span>
            </p>
          )}
        </div>
        <div className={styles.controls}>{controls}</div>
      </div>
    </div>
  );
}

/** Longer sentences than this are set in smaller type. */
const LONG = 150;

function Lines({ sentence: { lines, numbered } }: { readonly sentence: Sentence }): ReactNode {
  const view = useDrawnView();
  // The map and the pictures of ideas have no such numbers, or have their own.
  const isNumbered = !isMap(view) && !view.startsWith('idea/');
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
  // On a phone the guide has made way for the story. When that is over, the large button brings it back.
  const isGuided = usePreferences(({ visited }) => !visited);
  const leadsToGuide = useMedia(PHONE) && isGuided && told?.isShown === true && !hasNextBeat(state);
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
        disabled={!hasNextBeat(state) && !leadsToGuide}
        onClick={() => (leadsToGuide ? session.view.setState({ sheet: 'guide' }) : nextBeat(session))}
      />
      <span>{TEXT.step((told?.beat ?? 0) + 1, story?.isWhole ? story.beats.length : undefined)}</span>
    </>
  );
}
