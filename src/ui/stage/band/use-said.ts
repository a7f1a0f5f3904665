/** Keeps what is said up to date, and measures how long a step has been on the screen. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { openedIn } from '../../../scene/health/opened.ts';
import type { Said } from '../../../scene/health/what-is-said.ts';
import { useSession } from '../../session/context.ts';
import { diagnosisStore } from '../../session/diagnosis/store.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { answerStore, wantAnswers } from '../../session/narration/answer.ts';
import { progressIn, saidIn, type Voices } from '../../session/narration/moment.ts';
import { perSession } from '../../session/per-session.ts';
import { useHealth, useMirror, usePlayback, usePreferences, useView } from '../../session/selectors.ts';
import { hasNextBeat } from '../../session/story.ts';
import { situationStore } from './situation.ts';

/** What the page says at present, for an export. */
export const saidLast = perSession((): { said?: Said } => ({}));

export function useSaid(
  voices: Pick<Voices, 'hasDiagnosis' | 'event' | 'isLeftOut' | 'isNeverBlank' | 'isRead'> & {
    readonly ignoresPicture?: boolean;
  },
  isScripted = false,
): Said {
  const session = useSession();
  // These render again when something changes that `saidIn` reads.
  useStore(session.direction, ({ says }) => says);
  useStore(session.story);
  usePlayback(({ countdown }) => countdown?.followsResult);
  useMirror('frame', () => progressIn(session));
  useDiagnosis(voices.hasDiagnosis);
  useHealth();
  const { lead, rest = '' } = useStore(situationStore(session));
  const picture = lead === undefined || voices.ignoresPicture ? undefined : { lead, rest };
  const hasAnswers = voices.hasDiagnosis && !isScripted;
  const answer = useAnswerInView(hasAnswers);
  const [readAnswer, setReadAnswer] = useState<string>();
  const isPlaying = usePlayback(({ playing }) => playing);
  const address = useView((view) => view.address);
  const areDetailsOpen = usePreferences(({ detailsOpen }) => detailsOpen);
  const details = useView(({ sheet, selection }) =>
    sheet === 'inspector' || (areDetailsOpen && sheet === null) ? selection : null,
  );
  const said = saidIn(session, {
    ...voices,
    picture,
    opened: openedIn(session.mirror, address, details),
    hasAnswers,
    isAnswerRead: answer === readAnswer,
    isRead: useHasBeenRead(isScripted) || voices.isRead,
    isStalled: useIsStalled(),
  });
  useEffect(() => {
    saidLast(session).said = said;
    return () => {
      saidLast(session).said = undefined;
    };
  });
  const isAnswer = said.voice === 'answer';
  useEffect(() => {
    if (!isAnswer) return;
    answerStore(session).setState({ isSaid: true });
    return () => answerStore(session).setState({ isSaid: false });
  }, [session, isAnswer]);
  const isBeingRead = isAnswer && isPlaying;
  useEffect(() => {
    const timer = isBeingRead ? setTimeout(() => setReadAnswer(answer), ANSWER_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isBeingRead, answer]);
  return said;
}

/** Real time in which an answer of 40 words is read. */
const ANSWER_MS = 15_000;

/** Has the engine answer each action. The result changes whenever more of the answer has come true. */
function useAnswerInView(isWanted: boolean): string {
  const session = useSession();
  const hasActed = useMirror('marks', ({ marks }) => marks.length > 0);
  const isSecret = useStore(diagnosisStore(session), (state) => state.isSecret);
  useEffect(() => {
    if (!isWanted || isSecret) return;
    return wantAnswers(session);
  }, [session, isWanted, isSecret]);
  useEffect(() => {
    if (!isWanted || !hasActed || isSecret) return;
    const following = import('../../session/narration/follow-answers.ts').then(({ followAnswers }) =>
      followAnswers(session),
    );
    return () => void following.then((stop) => stop());
  }, [session, isWanted, hasActed, isSecret]);
  const answer = useStore(answerStore(session), (state) => state.answer);
  useMirror('now', ({ now }) => answer !== undefined && now > answer.until);
  return useMirror('now', ({ now }) => `${answer?.until} ${answer?.lines.filter(({ at }) => at <= now).length}`);
}

/** Whether the story's last step has stood long enough to be read. While the reader has paused the clock, it keeps standing. */
function useHasBeenRead(isScripted: boolean): boolean {
  const { story } = useSession();
  const last = useStore(story, (state) => (state.told?.isShown && !hasNextBeat(state) ? state.told : undefined));
  const standsMs = useStore(story, (state) => state.standsMs);
  // A script keeps the clock paused, and asks for each step by itself.
  const isPlaying = usePlayback(({ playing }) => playing) || isScripted;
  const step = last && `${last.story} ${last.beat}`;
  const [read, setRead] = useState<string>();
  useEffect(() => {
    if (step === undefined || !isPlaying) return setRead((before) => (before === step ? before : undefined));
    const timer = setTimeout(() => setRead(step), standsMs);
    return () => clearTimeout(timer);
  }, [step, isPlaying, standsMs]);
  return step !== undefined && read === step;
}

/** Real time after which a step's motion should be over. */
const STALLED_MS = 4_500;

function useIsStalled(): boolean {
  const { story } = useSession();
  const step = useStore(story, ({ told }) => (told?.isShown === false ? `${told.story} ${told.beat}` : undefined));
  const [stalled, setStalled] = useState<string>();
  useEffect(() => {
    if (step === undefined) return setStalled(undefined);
    const timer = setTimeout(() => setStalled(step), STALLED_MS);
    return () => clearTimeout(timer);
  }, [step]);
  return step !== undefined && stalled === step;
}
