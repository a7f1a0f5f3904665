/** What the pictures of ideas ask the engine, as functions from the question to the answer. Both are plain JSON. */
import type { PastRequest, PodLife, RequestFilter } from './past.ts';

export interface PictureQueries {
  /** The pods of a namespace whose names begin with `prefix` and that have changed lately, oldest first. */
  podLives(about: { readonly namespace: string; readonly prefix: string }): readonly PodLife[];
  /** The newest requests whose end is known, oldest first. */
  requests(about: RequestFilter): readonly PastRequest[];
}

export type PictureQueryName = keyof PictureQueries;
export type QuestionOf<Name extends PictureQueryName> = Parameters<PictureQueries[Name]>[0];
export type AnswerOf<Name extends PictureQueryName> = ReturnType<PictureQueries[Name]>;

export interface PictureQuery {
  readonly name: PictureQueryName;
  readonly about: unknown;
}
