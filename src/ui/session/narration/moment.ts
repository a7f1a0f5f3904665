/** Collects what could be said about the moment that a session shows, and has one of it chosen. */

import { AFTERWORDS, type Beat, ENDINGS, LATE_STEP_MS } from '../../../model/protocol/story.ts';
import {
  type Answered,
  type Moment,
  type Progress,
  progressOf,
  type Said,
  whatIsSaid,
} from '../../../scene/health/what-is-said.ts';
import { awaitsOnlyRetries } from '../countdown.ts';
import { diagnosisStore } from '../diagnosis/store.ts';
import type { Session } from '../session.ts';
import { hasNextBeat, headOfBurst, stepIn } from '../story.ts';
import { answerStore } from './answer.ts';

export interface Voices extends Pick<Moment, 'picture' | 'event' | 'opened'> {
  /** Whether the page says how the cluster is now. */
  readonly hasDiagnosis: boolean;
  /** The story's last step has stood for long enough. */
  readonly isRead?: boolean;
  readonly isStalled?: boolean;
  /** Whether an action ends on its answer, and whether that has stood for long enough. */
  readonly hasAnswers?: boolean;
  readonly isAnswerRead?: boolean;
  /** Until a story's first step comes, the page says how the cluster is, instead of nothing. */
  readonly isNeverBlank?: boolean;
  /** Steps that the page says only if nothing is wrong. */
  isLeftOut?(beat: Beat): boolean;
}

export function saidIn(session: Session, voices: Voices): Said {
  const { hasDiagnosis, picture, event, isRead, isStalled, isLeftOut } = voices;
  const state = session.story.getState();
  const { told } = state;
  const { says } = session.direction.getState();
  const { countdown } = session.playback.getState();
  const beat = stepIn(state);
  const awaitsFirstStep = told?.beat === -1 && !beat && !told.isOutdated && hasNextBeat(state) && !countdown;
  const progress = progressIn(session);
  const { isKnown, isSecret, apps, findings } = diagnosisStore(session).getState();
  const examined = isKnown ? { apps, findings, health: isSecret ? [] : session.mirror.health } : undefined;
  const answer = voices.hasAnswers && !isSecret ? answerIn(session, voices.isAnswerRead) : undefined;
  // A story that ends in a burst, or is skipped, goes straight to its answer.
  const isHurried = told?.burstFrom !== undefined || (told?.isRushed && answer !== undefined);
  const hasEnded = (isHurried && told?.isShown && !hasNextBeat(state)) || awaitsOnlyRetries(session);
  const isOver = beat && progress !== 'outdated' && (isRead || hasEnded || isLeftOut?.(beat));
  const said = whatIsSaid({
    answer: awaitsFirstStep && !answer?.precedesStory && !answer?.isOverrun ? undefined : answer,
    written: says && { lead: says.lead, rest: says.rest ?? '' },
    step: beat &&
      progress && { beat, progress: isOver ? 'read' : progress, isStalled, isFollowed: isFollowed(session) },
    burst: headOfBurst(state),
    picture,
    opened: voices.opened,
    event: told === undefined ? event : undefined,
    examine: hasDiagnosis ? () => examined : undefined,
  });
  const isSilent = awaitsFirstStep && !voices.isNeverBlank && said.voice !== 'written' && said.voice !== 'answer';
  return isSilent ? { voice: 'none' } : said;
}

/** The step that sums up what stands in the way ends a story, even if the count of requests comes after it. */
function isFollowed(session: Session): boolean {
  const { story, told } = session.story.getState();
  const { playing, speed } = session.playback.getState();
  // A command that still runs takes the clock past a step, and the story goes on from there.
  if (story === undefined || told === undefined || (told.isOutdated && !(playing && speed === 'story'))) return false;
  if (awaitsOnlyRetries(session)) return false;
  if (told.beat < 0) return true;
  const [present, ...rest] = story.beats.slice(told.beat).map(({ fact }) => fact.say);
  const isEnding = present !== undefined && ENDINGS.has(present);
  return !story.isWhole || rest.some((say) => !(isEnding && AFTERWORDS.has(say)));
}

function answerIn(session: Session, isRead: boolean | undefined): Answered | undefined {
  const { answer } = answerStore(session).getState();
  if (answer === undefined) return undefined;
  const { told, story, list } = session.story.getState();
  const { now } = session.mirror;
  // The clock stands at the beginning of a story of which nothing is known yet.
  const precedesStory = told !== undefined && answer.lines.every(({ at }) => at < (story?.since ?? now));
  const hasNews = list.some(({ at, fact }) => at > answer.until && !AFTERWORDS.has(fact.say));
  const isLatest = told !== undefined && !told.isOutdated && !hasNews;
  return { ...answer, now, isRead, precedesStory, isLatest, isOverrun: told?.isOverrun };
}

/** Of the step that is told. */
export function progressIn({ story: store, mirror }: Session): Progress | undefined {
  const { story, told } = store.getState();
  const beat = stepIn(store.getState());
  if (told === undefined || beat === undefined) return undefined;
  // On the way to a story's result, the engine stays at the step that it told last.
  const isOvertaken = mirror.now - LATE_STEP_MS > (story?.beats[told.beat + 1]?.to ?? Number.POSITIVE_INFINITY);
  if (told.isOutdated || isOvertaken) return 'outdated';
  if (told.isShown) return 'shown';
  return progressOf(beat, mirror) === 'ahead' ? 'ahead' : 'moving';
}
