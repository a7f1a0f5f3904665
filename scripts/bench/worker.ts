import '../../src/engine/index.ts';
import type { FromWorker, ToWorker } from '../../src/model/channel/messages.ts';
import type { Query, QueryAnswers } from '../../src/model/channel/query.ts';
import { Host } from '../../src/worker/host.ts';

/** A host that measures its work with the real clock, and never waits for a timer. */
export class Worker {
  /** Hears whatever the page would. */
  listen: ((message: FromWorker) => void) | undefined;
  readonly #due: (() => void)[] = [];
  readonly #last = new Map<FromWorker['type'], FromWorker>();
  readonly #host = new Host(
    (message) => {
      this.#last.set(message.type, message);
      this.listen?.(message);
    },
    { now: () => performance.now(), after: (_, call) => void this.#due.push(call) },
    { outlives: true },
  );

  send(...messages: ToWorker[]): void {
    for (const message of messages) this.#host.receive(message);
    while (this.#due.length > 0) this.#due.shift()?.();
    const stopped = this.#last.get('stopped');
    if (stopped?.type === 'stopped') throw new Error(stopped.message);
  }

  ask<Q extends Query>(query: Q): QueryAnswers[Q['ask']] {
    this.send({ type: 'query', id: 0, query });
    const said = this.#last.get('answer');
    return (said?.type === 'answer' ? said.answer : undefined) as QueryAnswers[Q['ask']];
  }
}
