/** Asks the engine for the answer to each action, and puts it into words. This is loaded with the first action. */
import type { Answer } from '../../../model/protocol/answer.ts';
import type { Session } from '../session.ts';
import { answerStore } from './answer.ts';
import { linesOf } from './answer-lines.ts';

/** A command that only reads is known to by then, so the answer before it does not blink. */
const KEPT_MS = 300;
/** On a busy machine that takes longer, but no more slices of work than these. */
const KEPT_SLICES = 12;
/** While a command runs, it may get input that leaves no mark, as from an editor. */
const OPEN_MS = 1_000;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Returns the function that ends this. */
export function followAnswers(session: Session): () => void {
  const { mirror, source, closed } = session;
  const store = answerStore(session);
  let round = 0;
  let shown = '';
  let place = '';

  function show(answer: Answer | undefined): void {
    // The story and the diagnosis quote a refusal in full, which an answer has no room for.
    const isOnlyRefused = answer?.clauses.every(({ weight }) => weight === 'refusal');
    const next = isOnlyRefused
      ? undefined
      : answer && { lines: linesOf(answer), until: answer.until, findings: answer.findings };
    const text = JSON.stringify(next) ?? '';
    if (text !== shown) store.setState({ answer: next });
    shown = text;
  }

  async function ask(): Promise<void> {
    const own = ++round;
    const began = performance.now();
    const isCurrent = (): boolean => own === round && !closed.aborted;
    if (place !== `${mirror.run} ${mirror.branch}` || mirror.isCrowded) show(undefined);
    place = `${mirror.run} ${mirror.branch}`;
    for (let slices = 1; isCurrent() && !mirror.isCrowded && source.isConnected(); slices++) {
      const reply = await source.query({ ask: 'lastAnswer' });
      if (!isCurrent()) return;
      if (reply?.failure) console.error(`The answer to the last action failed: ${reply.failure}`);
      const isOverdue = slices > KEPT_SLICES && performance.now() - began > KEPT_MS;
      if (!reply || reply.isDone || isOverdue) show(reply?.answer);
      if (!reply || (reply.isDone && !reply.isOpen)) return;
      // The worker has time for its frames while a reply and the next question are on their way.
      await pause(reply.isDone ? OPEN_MS : 0);
    }
  }

  const stops = (['marks', 'place'] as const).map((topic) => mirror.subscribe(topic, () => void ask()));
  void ask();
  return () => {
    round++;
    for (const stop of stops) stop();
    show(undefined);
  };
}
