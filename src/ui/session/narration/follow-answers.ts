/** Puts the answer that stands into words. This is loaded with the first action. */
import type { Session } from '../session.ts';
import { answerStore } from './answer.ts';
import { linesOf } from './answer-lines.ts';

/** Returns the function that ends this. */
export function followAnswers(session: Session): () => void {
  const store = answerStore(session);

  function show(): void {
    const { answer } = store.getState().standing ?? {};
    // The story and the diagnosis quote a refusal in full, which an answer has no room for.
    const isShown = answer !== undefined && !answer.clauses.every(({ weight }) => weight === 'refusal');
    store.setState({
      answer: isShown ? { lines: linesOf(answer), until: answer.until, findings: answer.findings } : undefined,
    });
  }

  const stop = store.subscribe((now, before) => now.standing !== before.standing && show());
  show();
  return () => {
    stop();
    store.setState({ answer: undefined });
  };
}
