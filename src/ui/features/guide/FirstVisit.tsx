import { lazy, type ReactNode, useEffect, useId, useState } from 'react';
import { useStore } from 'zustand';
import firstVisit from '../../../lessons/first-visit.yaml?lesson';
import { translated } from '../../../lessons/overlay.ts';
import { filled, type Question, type Stop } from '../../../model/lessons/lesson.ts';
import { Button } from '../../kit/Button.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { perSession } from '../../session/per-session.ts';
import { preferences } from '../../session/preferences.ts';
import { useIsReady } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { hasNextBeat, nextBeat } from '../../session/story.ts';
import { Follower } from '../lesson/following.ts';
import { Prose } from '../lesson/Prose.tsx';
import { Said } from '../lesson/Said.tsx';
import styles from './Guide.module.css';
import { Head, Step } from './Step.tsx';
import { stopOfBeat } from './stop-of-beat.ts';
import { Told } from './Told.tsx';
import { TEXT } from './text.ts';

const Next = lazy(() => import('./Next.tsx').then(({ Next }) => ({ default: Next })));
const Feedback = lazy(() => import('./Feedback.tsx').then(({ Feedback }) => ({ default: Feedback })));

const lesson = translated(firstVisit);
const followerOf = perSession((session) => new Follower(session, lesson));

/** From an empty cluster to one that healed itself, stop by stop, with all that was told on the way. */
export function FirstVisit() {
  const follower = followerOf(useSession());
  const session = useSession();
  useEffect(() => follower.start(), [follower]);
  const { reachedAt, acts } = useStore(follower.store);
  const [opened, setOpened] = useState<Readonly<Record<number, boolean>>>({});
  const { stops } = lesson;
  const present = reachedAt.length;
  // What came since the reader's last act is still being read.
  const readFrom = stops.findLastIndex((stop, i) => stop.do && (i < present || (i === present && acts)));
  return (
    <>
      <Head title={lesson.title} closeLabel={TEXT.close} onClose={() => hide(session)} />
      <ol className={styles.steps} aria-label={TEXT.steps}>
        {stops.map((stop, i) => {
          const isOpen = i === present || (i < present && (opened[i] ?? i >= readFrom));
          return (
            <Step
              key={stop.name}
              name={stop.name}
              ahead={i - present}
              onPress={i < present ? () => setOpened({ ...opened, [i]: !isOpen }) : undefined}
            >
              {isOpen && <Content stop={stop} index={i} />}
            </Step>
          );
        })}
      </ol>
    </>
  );
}

function Content({ stop, index }: { readonly stop: Stop; readonly index: number }) {
  const follower = followerOf(useSession());
  const session = useSession();
  const { reachedAt, names, answers, acts } = useStore(follower.store);
  const list = useStore(session.story, (state) => state.list);
  const isOver = index < reachedAt.length || stop.until === undefined;
  const isLast = index === lesson.stops.length - 1;
  // One thing at a time asks for attention: what comes next waits until the story has been told.
  const isTelling = useStore(session.story, (state) => hasNextBeat(state) || state.told?.isShown === false);
  const isAfterVerdict = useStore(session.playback, ({ playing }) => !playing) && index - 1 in answers;
  // The choice at the end stays, whatever the reader does after it.
  const hasEnded = useStore(session.story, ({ story }) => (story?.since ?? 0) > (reachedAt.at(-1) ?? 0));
  const asksForMore = stop.do ? !acts : stop.until === undefined;
  const isWaiting = isTelling && !(isLast && hasEnded) && index >= reachedAt.length && (asksForMore || isAfterVerdict);
  const hasVerdict = isOver && stop.question !== undefined && index in answers;
  const isKnown = Object.keys(stop.let ?? {}).every((name) => name in names);
  const { intro, say, question } = filled(stop, names);
  // It stands above the list of steps, which grows and would push it away from under the pointer.
  const skip = (
    <button type="button" className={styles.skip} onClick={() => session.source.runUntilIdle()}>
      {TEXT.hurry}
    </button>
  );
  const told = <Told beats={list.filter((beat) => stopOfBeat(lesson.stops, reachedAt, beat) === index)} />;
  if (isWaiting)
    return (
      <>
        {skip}
        {told}
      </>
    );
  return (
    <>
      {isKnown && <Said text={intro} />}
      {isKnown && !isOver && stop.do && !acts && <Offer stop={stop} index={index} />}
      {!isOver && (acts || !stop.do) && skip}
      {!isLast && told}
      <Boundary>
        {hasVerdict && question && (
          <Feedback question={question} choice={answers[index]} isNew={reachedAt.length === index + 1} />
        )}
      </Boundary>
      {isOver && <Said text={say} />}
      {hasVerdict && reachedAt.length === index + 1 && <Continue />}
      <Boundary>{isLast && <Next />}</Boundary>
      {isLast && told}
    </>
  );
}

/** The story waits while the reader learns whether their guess was right. */
function Continue(): ReactNode {
  const session = useSession();
  const { source, playback } = session;
  const [isWaiting, setWaiting] = useState(playback.getState().speed === 'story');
  useEffect(() => {
    if (!isWaiting) return;
    source.pause();
    return playback.subscribe((now, before) => {
      if (now.playing && !before.playing) setWaiting(false);
    });
  }, [source, playback, isWaiting]);
  if (!isWaiting) return null;
  const goOn = (): void => {
    setWaiting(false);
    source.play();
    nextBeat(session);
  };
  return (
    <Button look="primary" className={styles.primary} onClick={goOn}>
      {TEXT.continue}
    </Button>
  );
}

/** The stop's question, which may be left open, and the button for its acts. */
function Offer({ stop, index }: { readonly stop: Stop; readonly index: number }) {
  const follower = followerOf(useSession());
  const { problem } = useStore(follower.store);
  const isReady = useIsReady();
  const breaks = stop.do?.some((step) => typeof step === 'object' && 'break' in step);
  return (
    <>
      {stop.question && <Guess question={stop.question} index={index} />}
      <Button
        look={breaks ? 'danger' : 'primary'}
        className={styles.primary}
        disabled={!isReady}
        onClick={() => void follower.act()}
      >
        {stop.button}
      </Button>
      {problem !== undefined && (
        <p role="alert" className={styles.problem}>
          {TEXT.refused} {problem}
        </p>
      )}
    </>
  );
}

function Guess({ question, index }: { readonly question: Question; readonly index: number }) {
  const follower = followerOf(useSession());
  const { answers } = useStore(follower.store);
  const group = useId();
  return (
    <fieldset className={styles.question}>
      <legend>
        <Prose text={question.ask} />
      </legend>
      {question.answers.map(({ text }, i) => (
        <label key={text} className={styles.answer}>
          <input
            type="radio"
            name={group}
            checked={i === answers[index]}
            onChange={() => follower.store.setState({ answers: { ...answers, [index]: i } })}
          />
          <span>{text}</span>
        </label>
      ))}
    </fieldset>
  );
}

export function hide(session: Session): void {
  preferences.setState({ leftOpen: false, visited: true });
  session.view.setState({ sheet: null });
}
