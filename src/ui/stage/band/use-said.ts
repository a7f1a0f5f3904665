/** Keeps what is said up to date, and measures how long a step has been on the screen. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { openedIn } from '../../../scene/health/opened.ts';
import type { Said } from '../../../scene/health/what-is-said.ts';
import { ANSWER_MS } from '../../../words/reading-time.ts';
import { useSession } from '../../session/context.ts';
import { diagnosisStore } from '../../session/diagnosis/store.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { answerStore, wantAnswers } from '../../session/narration/answer.ts';
import { progressIn, saidIn, type Voices } from '../../session/narration/moment.ts';
import { perSession } from '../../session/per-session.ts';
import { useHealth, useMirror, usePlayback, usePreferences, useView } from '../../session/selectors.ts';
import { hasNextBeat } from '../../session/story.ts';
import { situationStore } from './situation.ts';
import { useHasStood } from './use-has-stood.ts';

/** Real time after which a step's motion should be over. */
const STALLED_MS = 4_500;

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
  usePlayback(({ countdown }) => countdown?.followsResult);
  useMirror('frame', () => progressIn(session));
  useDiagnosis(voices.hasDiagnosis);
  useHealth();
  const { lead, rest = '' } = useStore(situationStore(session));
  const picture = lead === undefined || voices.ignoresPicture ? undefined : { lead, rest };
  const hasAnswers = voices.hasDiagnosis && !isScripted;
  const answer = useAnswerInView(hasAnswers);
  const wasAnswer = useStore(answerStore(session), ({ isSaid }) => isSaid === true);
  const state = useStore(session.story);
  const { told, standsMs } = state;
  const step = `${told?.story} ${told?.beat}`;
  const isPlaying = usePlayback(({ playing }) => playing);
  // While the reader has paused the clock, the last step keeps standing. A script always keeps it paused.
  const isRead = useHasStood(
    told?.isShown && !hasNextBeat(state) ? step : undefined,
    standsMs,
    isPlaying || isScripted,
  );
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
    isAnswerRead: useHasStood(answer, ANSWER_MS, wasAnswer && isPlaying),
    isRead: isRead || voices.isRead,
    isStalled: useHasStood(told?.isShown === false ? step : undefined, STALLED_MS),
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
  return said;
}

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
