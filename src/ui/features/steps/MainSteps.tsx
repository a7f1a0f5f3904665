import { type CSSProperties, type ReactNode, useEffect, useRef } from 'react';
import type { Beat } from '../../../model/protocol/story.ts';
import { actorIcon } from '../../../scene/kit/actor-icon.ts';
import { TEXT as DIAGRAM } from '../../../scene/kit/diagram-text.ts';
import { ICONS } from '../../../scene/kit/drawing/icons.ts';
import { durationText } from '../../../words/duration.ts';
import { actorTitle, beatText } from '../../../words/first-words.ts';
import { Icon } from '../../kit/icons.tsx';
import { minuteText } from '../../kit/time.ts';
import { useSize } from '../../kit/use-size.ts';
import { useSession } from '../../session/context.ts';
import { chainStore, goToStep } from '../../session/narration/chain.ts';
import { type Hop, pointOut, pointsOut } from '../../session/point-out.ts';
import type { Step, Wait } from './moments.ts';
import styles from './Steps.module.css';
import { TEXT } from './text.ts';
import { useSteps } from './use-steps.ts';

/** In rem: the height of a step, and of what stands above and below the steps of a moment. */
const [STEP_HEIGHT, AROUND_STEPS] = [1.5625, 2.75];

/** The steps of the last story, from left to right, with the waits between them. */
export function MainSteps(): ReactNode {
  const session = useSession();
  const element = useRef<HTMLDivElement>(null);
  const height = useSize(element)?.height ?? 0;
  const { moments, current } = useSteps();
  const rem = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  const rows = Math.max(1, Math.floor((height / rem - AROUND_STEPS) / STEP_HEIGHT));
  // A step that goes from under the pointer is not left.
  // biome-ignore lint/correctness/useExhaustiveDependencies: other steps are the reason.
  useEffect(() => () => pointOut(session), [session, moments]);
  // A lab's sentence goes back to the present when the step that was chosen is out of sight.
  useEffect(() => () => chainStore(session).setState({ chosen: undefined }), [session]);
  return (
    <div ref={element} className={styles.main} style={{ '--rows': rows } as CSSProperties}>
      {moments.length === 0 ? (
        <p className={styles.none}>{TEXT.none}</p>
      ) : (
        <ol className={styles.moments} aria-label={TEXT.sides.main}>
          {moments.map(({ at, wait, steps }) => (
            <li key={steps[0]?.place}>
              {wait && <WaitCard {...wait} />}
              <div className={styles.moment}>
                <time>{minuteText(at).replace(/^0/, '')}</time>
                <ol>
                  {steps.map((step) => (
                    <StepLine key={step.place} {...step} isCurrent={step.place === current} />
                  ))}
                </ol>
              </div>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}

function WaitCard({ ms, requests }: Wait): ReactNode {
  return (
    <p className={styles.wait}>
      <Icon name="hourglass" size={18} />
      <b>{durationText(ms)}</b>
      {requests && (
        <span data-has-failed={requests.unanswered > 0}>
          {DIAGRAM.meanwhile(requests.unanswered, requests.requests)}
        </span>
      )}
    </p>
  );
}

/** The wires that its messages took, and its actor and what that has changed, which travel on none. */
function placesOf({ messages, actors, objects, isOfRequests }: Beat): Hop[] {
  const parts = isOfRequests ? ['users'] : [...actors, ...objects.slice(0, 1)];
  return [...messages.map(({ from, to }) => ({ from, to })), ...parts.map((part) => ({ from: part, to: part }))];
}

function StepLine({ place, beat, isCurrent }: Step & { readonly isCurrent: boolean }): ReactNode {
  const session = useSession();
  const element = useRef<HTMLButtonElement>(null);
  const { title, lead } = beatText(beat.fact);
  useEffect(() => {
    if (isCurrent) element.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [isCurrent]);
  return (
    <li>
      <button
        ref={element}
        type="button"
        className={styles.step}
        title={lead}
        aria-current={isCurrent ? 'step' : undefined}
        onClick={() => goToStep(session, place)}
        {...pointsOut(session, () => placesOf(beat))}
      >
        <svg viewBox="-6 -6 32 32" aria-hidden="true">
          <path d={ICONS[actorIcon(beat)]} />
        </svg>
        <span>
          {beat.actor && <b>{actorTitle(beat.actor)}</b>} {title}
        </span>
      </button>
    </li>
  );
}
