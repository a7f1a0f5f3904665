/** `figures/engine.js`: runs figures in a reader's browser. It shares its other scripts with the page's engine. */
import { addPart, loadMissingPartsWith } from '../engine/kernel/parts.ts';
import { allowParts, importPartNow } from '../loading/part-scripts.ts';
import { type Job, type Reply, replyTo } from './jobs.ts';

export interface FigureEngineScope {
  /** Left in a page in which no worker can start. */
  orreryReplyTo?: typeof answer;
}

/** `missing`: one of the engine's scripts has not arrived. */
export type FromFigureWorker = Reply | { readonly failure: string } | { readonly missing: true };

let hasMissedScript = false;

allowParts('orreryFigure', () => {
  hasMissedScript = true;
  throw new Error('A script of the engine could not be loaded.');
});

async function answer(job: Job): Promise<FromFigureWorker> {
  hasMissedScript = false;
  const reply = await replyTo(job).catch((error) => ({ failure: String(error?.message ?? error) }));
  return hasMissedScript && !('result' in reply) ? { missing: true } : reply;
}

if ('document' in self) (self as FigureEngineScope).orreryReplyTo = answer;
else {
  loadMissingPartsWith((name) => {
    const code = importPartNow('orreryFigure', name)?.default;
    if (code !== undefined) addPart(name, code);
  });
  const scope = self as unknown as { onmessage(event: { data: Job }): void; postMessage(said: FromFigureWorker): void };
  scope.onmessage = ({ data }) => void answer(data).then((reply) => scope.postMessage(reply));
}
