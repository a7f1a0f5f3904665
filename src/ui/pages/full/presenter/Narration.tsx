import { Fragment, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Beat } from '../../../../model/protocol/story.ts';
import { says } from '../../../../model/says.ts';
import { divided, type Passage } from '../../../../scene/health/answer-lead.ts';
import type { AnswerLine } from '../../../../scene/health/what-is-said.ts';
import { TEXT as DIAGRAM } from '../../../../scene/kit/diagram-text.ts';
import type { Situation } from '../../../../scene/kit/scene.ts';
import { waitText } from '../../../../scene/kit/sentence.ts';
import { spaceAfter } from '../../../../words/writing.ts';
import AtRest from '../../../features/health/AtRest.tsx';
import { RepairOfSaid } from '../../../features/selection/RepairButton.tsx';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { wordsOfStep } from '../../../lessons/player/step-words.ts';
import { isPictureOfDetour } from '../../../lessons/player/stop-view.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useSession } from '../../../session/context.ts';
import { useHasCountdown } from '../../../session/countdown.ts';
import { useView } from '../../../session/selectors.ts';
import { hasNextBeat } from '../../../session/story.ts';
import { Awaited, Countdown, SkipButton, useSaid } from '../../../stage/Diagram.tsx';
import { CustomersBeside } from './Customers.tsx';
import { Fitted } from './Fitted.tsx';
import { passedStore } from './moves.ts';
import { awaitedOf, type SaidOfStep, Sentence } from './Sentence.tsx';
import styles from './stop.module.css';

/** During an outage components restart again and again, which would sound like a recovery. */
const isRestart = ({ fact }: Beat): boolean => says(fact, 'parts-started', 'parts-ended', 'again');

/** The headline outside a lesson. */
export function Narration(): ReactNode {
  const address = useView((state) => state.address);
  const isKept = useLesson((state) => isPictureOfDetour(state, address));
  const session = useSession();
  const passed = useStore(passedStore(session), ({ story }) => story);
  const isRead = useStore(
    session.story,
    (state) => state.told?.isShown === true && state.told.story === passed && !hasNextBeat(state),
  );
  // A stop's picture would explain its own idea again, instead of the student's question.
  const said = useSaid({
    hasDiagnosis: true,
    isNeverBlank: true,
    isLeftOut: isRestart,
    ignoresPicture: isKept,
    isRead,
  });
  const hasDock = useView(({ dock }) => dock.isOpen);
  const isWhole = (said.voice === 'answer' || said.voice === 'finding') && !hasDock;
  const hasCountdown = useHasCountdown();
  const room = [hasDock, isWhole, isKept].join();

  const headline = ({ lead = '', rest = '' }: Partial<Situation>, step?: SaidOfStep): ReactNode => (
    <Fitted className={styles.words} most={1.9} content={lead + rest} room={room}>
      <div className={styles.sentence}>
        <Sentence lead={lead} rest={rest} objects={step?.beat.objects} awaited={step && awaitedOf(step)} />
      </div>
    </Fitted>
  );

  const verdict = ({ lead = '', rest = '' }: Partial<Situation>): ReactNode => (
    <Fitted className={styles.words} most={1.9} content={lead + rest} room={room}>
      <div className={styles.sentence}>
        <p>
          <Sentence lead={lead} />
        </p>
        {rest && (
          <p className={styles.details}>
            <Sentence lead={rest} />
          </p>
        )}
      </div>
    </Fitted>
  );

  function words(): ReactNode {
    if (hasCountdown)
      return (
        <Boundary isFloating fallback={headline({ lead: DIAGRAM.timePasses })}>
          <Awaited render={verdict} />
        </Boundary>
      );
    switch (said.voice) {
      case 'step':
      case 'coming': {
        const [lead, rest] = wordsOfStep(said.beat, { isPlain: false, saysWait: true });
        return headline({ lead, rest }, said);
      }
      case 'wait':
        return headline({ lead: waitText(said.beat) });
      case 'answer':
        return <Answer lines={said.lines} room={room} />;
      case 'written':
      case 'picture':
        return headline(said.words);
      case 'finding':
      case 'health':
      case 'calm':
        return <AtRest verdict={said} render={verdict} />;
      default:
        return headline({});
    }
  }

  return (
    <header className={styles.head} data-live="" data-whole={isWhole || undefined} aria-live="polite">
      {hasCountdown && (
        <div className={styles.countdown}>
          <Boundary isFloating>
            <Countdown />
          </Boundary>
          <SkipButton />
        </div>
      )}
      {words()}
      <div className={styles.aside}>
        {isKept && <CustomersBeside />}
        <RepairOfSaid said={said} />
      </div>
    </header>
  );
}

function Answer({ lines, room }: { readonly lines: readonly AnswerLine[]; readonly room: string }): ReactNode {
  const { headline, notes } = divided(lines);
  return (
    <Fitted className={styles.words} most={1.9} content={lines.map(({ text }) => text).join(' ')} room={room}>
      <div className={styles.sentence} data-answer="">
        <p>{passage(headline)}</p>
        {notes.length > 0 && <p className={styles.details}>{notes.map(passage)}</p>}
      </div>
    </Fitted>
  );
}

const passage = ({ label, text, objects }: Passage): ReactNode => (
  <Fragment key={text}>
    {label && <b>{label + spaceAfter(label)}</b>}
    <Sentence lead={text} objects={objects} />
  </Fragment>
);
