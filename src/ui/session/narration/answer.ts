/** What the reader's last action leads to, as far as the engine has worked it out. */
import type { StandingAnswer } from '../../../model/protocol/answer.ts';
import type { Answered } from '../../../scene/health/what-is-said.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../per-session.ts';
import type { Session } from '../session.ts';

interface AnswerState {
  /** How many parts of the page want answers. */
  readonly readers?: number;
  /** As the engine has sent it. */
  readonly standing?: StandingAnswer;
  /** The same in words. */
  readonly answer?: Omit<Answered, 'now' | 'isRead'> | undefined;
  /** It is the caption now, in the place of the story's last step. */
  readonly isSaid?: boolean;
}

export const answerStore = perSession(
  () => createImmerStore<AnswerState>({}),
  (session) =>
    session.source.subscribe((event) => {
      if (event.type !== 'answered') return;
      if (event.failure) console.error(`The answer to the last action failed: ${event.failure}`);
      answerStore(session).setState({ standing: event });
    }),
);

/** The engine answers actions for as long as anything on the page wants that. Returns the function that ends this. */
export function wantAnswers(session: Session): () => void {
  const count = (more: number): void => {
    const store = answerStore(session);
    const readers = (store.getState().readers ?? 0) + more;
    store.setState({ readers });
    session.source.answers?.(readers > 0);
  };
  count(1);
  return () => count(-1);
}
