/** What the reader's last action leads to, as far as the engine has worked it out. */
import type { StandingAnswer } from '../../../model/protocol/answer.ts';
import type { Answered } from '../../../scene/health/what-is-said.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../per-session.ts';
import type { Session } from '../session.ts';

interface AnswerState {
  /** As the engine has sent it. */
  readonly standing?: StandingAnswer;
  /** The same in words. */
  readonly answer?: Omit<Answered, 'now' | 'isRead'> | undefined;
  /** It is the caption now, in the place of the story's last step. */
  readonly isSaid?: boolean;
}

export const answerStore = perSession(() => createImmerStore<AnswerState>({}));

const readersOf = perSession(() => ({ count: 0 }));

/** The engine answers actions for as long as anything on the page wants that. Returns the function that ends this. */
export function wantAnswers(session: Session): () => void {
  const readers = readersOf(session);
  if (readers.count++ === 0) session.source.answers?.(true);
  return () => {
    if (--readers.count === 0) session.source.answers?.(false);
  };
}
