import { type CSSProperties, Fragment, type ReactNode, useEffect, useRef } from 'react';
import { actorIcon } from '../../../../scene/kit/actor-icon.ts';
import { deedOf } from '../../../../scene/kit/steps/deeds.ts';
import { isInManager, lastingMs, type Step, type Wait } from '../../../../scene/kit/steps/moments.ts';
import { TEXT } from '../../../../scene/kit/steps/text.ts';
import { settingText, waitText } from '../../../../scene/kit/wait-text.ts';
import { durationText } from '../../../../words/duration.ts';
import { beatText } from '../../../../words/first-words.ts';
import { Icon } from '../../../kit/icons.tsx';
import { ToolHeader } from '../../../kit/ToolHeader.tsx';
import { minuteText } from '../../../kit/time.ts';
import { useSize } from '../../../kit/use-size.ts';
import { useSession } from '../../../session/context.ts';
import { chainStore, goToStep } from '../../../session/narration/chain.ts';
import { pointOut, pointsOut } from '../../../session/point-out.ts';
import { ActorIcon } from './ActorIcon.tsx';
import { placesOf } from './places.ts';
import styles from './Steps.module.css';
import { UsersBar } from './UsersBar.tsx';
import { useSteps } from './use-steps.ts';

/** In rem: the heights of a step, and of the time above the steps of a moment. */
const STEP_HEIGHT = 1.5;
const TIME_HEIGHT = 1.25;
/** In rem: a header that is narrower has no room for the legend. */
const NARROW = 41;

/** The steps of the last story, from left to right, with the waits between them and the users' fate below. */
export function MainSteps(): ReactNode {
  const session = useSession();
  const steps = useSteps();
  const { moments } = steps;
  // A step that goes from under the pointer is not left.
  // biome-ignore lint/correctness/useExhaustiveDependencies: other steps are the reason.
  useEffect(() => () => pointOut(session), [session, moments]);
  // A lab's sentence goes back to the present when the step that was chosen is out of sight.
  useEffect(() => () => chainStore(session).setState({ chosen: undefined }), [session]);
  if (moments.length === 0) return <p className={styles.none}>{TEXT.none}</p>;
  return <Moments {...steps} />;
}

function Moments({ moments, beats, current, isAtEnd }: ReturnType<typeof useSteps>): ReactNode {
  const list = useRef<HTMLOListElement>(null);
  const size = useSize(list);
  const rem = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  const most = Math.max(1, Math.floor(((size?.height ?? Number.POSITIVE_INFINITY) / rem - TIME_HEIGHT) / STEP_HEIGHT));
  const isNarrow = size !== undefined && size.width < NARROW * rem;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the steps move when these change.
  useEffect(() => {
    const last = list.current?.lastElementChild;
    const end = isAtEnd ? (last?.querySelector('li:last-child > button') ?? last) : undefined;
    for (const one of [end, list.current?.querySelector('[aria-current]')])
      one?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [current, isAtEnd, moments, size]);
  // The map has no card for a controller, so this says why it has the icon of another.
  const legend = beats.some(isInManager) && (
    <div className={styles.legend}>
      <p>
        <ActorIcon name="controller-manager" />
        {TEXT.inManager}
      </p>
    </div>
  );
  return (
    <div className={styles.main}>
      {!isNarrow && <ToolHeader>{legend}</ToolHeader>}
      <div className={styles.sheet}>
        <ol ref={list} className={styles.moments} aria-label={TEXT.sides.main}>
          {moments.map(({ at, wait, steps }, i) => (
            <Fragment key={at}>
              {wait && <WaitCard {...wait} isPending={steps.length === 0} />}
              {steps.length > 0 && (
                <li className={styles.moment} data-is-lone={steps.length === 1 && i < moments.length - 1}>
                  <time>{minuteText(at).replace(/^0/, '')}</time>
                  <ol style={{ '--rows': rowsFor(steps.length, most) } as CSSProperties}>
                    {steps.map((step) => (
                      <StepLine key={step.place} {...step} isCurrent={step.place === current} />
                    ))}
                  </ol>
                </li>
              )}
            </Fragment>
          ))}
        </ol>
        <UsersBar moments={moments} beats={beats} columns={list} size={size} />
        {isNarrow && legend}
      </div>
    </div>
  );
}

/** More steps than there are lines go into columns of equal length. */
const rowsFor = (steps: number, most: number): number => Math.ceil(steps / Math.max(1, Math.ceil(steps / most)));

/** A browser would break a name such as kind-worker at its hyphen. */
const unbroken = (words: string): ReactNode =>
  words.split(/(\w+-[\w-]+)/).map((piece, i) =>
    i % 2 === 0 ? (
      piece
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: a word is its place.
      <span key={i} className={styles.name}>
        {piece}
      </span>
    ),
  );

function WaitCard({ ms, reason, isPending }: Wait & { readonly isPending: boolean }): ReactNode {
  return (
    <li className={styles.wait} data-is-pending={isPending}>
      <b>
        <Icon name="hourglass" size={16} />
        <span className="visually-hidden">{TEXT.wait} </span>
        {durationText(ms)}
      </b>{' '}
      {reason && <span>{waitText(reason)}</span>}{' '}
      {reason?.settings.map((setting) => (
        <code key={setting.name} data-is-flag={setting.name.startsWith('--')}>
          {settingText(setting)}
        </code>
      ))}
    </li>
  );
}

function StepLine({ place, beat, isCurrent }: Step & { readonly isCurrent: boolean }): ReactNode {
  const session = useSession();
  const { who, what } = deedOf(beat);
  const { lead } = beatText(beat.fact);
  const ms = lastingMs(beat);
  return (
    <li>
      <button
        type="button"
        className={styles.step}
        title={isInManager(beat) ? `${lead}\n${TEXT.inManager}` : lead}
        aria-current={isCurrent ? 'step' : undefined}
        onClick={() => goToStep(session, place)}
        {...pointsOut(session, () => placesOf(beat))}
      >
        <ActorIcon name={actorIcon(beat)} />
        <span>
          {who && <b>{who}</b>} {unbroken(what)} {ms !== undefined && <i>{TEXT.lasts(durationText(ms))}</i>}
        </span>
      </button>
    </li>
  );
}
