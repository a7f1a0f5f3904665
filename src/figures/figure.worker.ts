/** `figures/engine.js`: runs figures in a reader's browser. It shares its other scripts with the page's engine. */
import { addPart, loadMissingPartsWith } from '../engine/kernel/parts.ts';
import { allowParts, importPartNow } from '../loading/part-scripts.ts';
import { type Job, type Reply, replyTo } from './jobs.ts';

export interface FigureEngineScope {
  /** Left in a page in which no worker can start. */
  orreryReplyTo?: typeof replyTo;
}

export type FromFigureWorker = Reply | { readonly failure: string };

allowParts('orreryFigure');

if ('document' in self) (self as FigureEngineScope).orreryReplyTo = replyTo;
else {
  loadMissingPartsWith((name) => {
    const code = importPartNow('orreryFigure', name)?.default;
    if (code !== undefined) addPart(name, code);
  });
  const scope = self as unknown as { onmessage(event: { data: Job }): void; postMessage(said: FromFigureWorker): void };
  scope.onmessage = ({ data }) =>
    void replyTo(data).then(
      (reply) => scope.postMessage(reply),
      (error) => scope.postMessage({ failure: String(error?.message ?? error) }),
    );
}
