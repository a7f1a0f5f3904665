/**
 * How a view gets the details that frames do not carry, and stays a pure function.
 *
 * Data that a component keeps only for a view is in a field named `forDisplay`. It is rewound with the rest of the
 * state, but never affects behaviour, and is left out of a run's digest.
 */
import type { Query, QueryAnswers } from '../../model/channel/query.ts';
import type { Focus } from './focus.ts';

/** The engine's answers, by `queryId`. */
export type Answers = Readonly<Record<string, unknown>>;

export const queryId = (query: Query): string => JSON.stringify(query);

/**
 * A view asks while it draws, and returns `queries` in its scene. The stage puts them to the engine whenever a frame has
 * arrived, and runs the view again with the answers in its focus. Nothing is asked for a view that is closed.
 */
export class Questions {
  readonly #answer: (query: Query, id: string) => unknown;
  readonly #asked = new Map<string, Query>();

  constructor({ answers, answerNow }: Focus) {
    this.#answer = answerNow ?? ((_, id) => answers?.[id]);
  }

  /** Undefined until the answer has come, and where no engine runs. */
  ask<Q extends Query>(query: Q): QueryAnswers[Q['ask']] | undefined {
    const id = queryId(query);
    this.#asked.set(id, query);
    return this.#answer(query, id) as QueryAnswers[Q['ask']] | undefined;
  }

  get queries(): readonly Query[] {
    return [...this.#asked.values()];
  }
}
