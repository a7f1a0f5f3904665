import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Speaker } from '../../../words/facts.ts';
import type { Observation } from './observation.ts';

/** A committed write. `before` is missing when the object was created, and `after` when it was removed. */
export interface Write<T = KubernetesObject> {
  readonly who: Speaker;
  readonly before?: T;
  readonly after?: T;
}

/** What a write means. Whatever a kind leaves unsaid is as for any other kind. */
export type Meaning = Omit<Observation, 'by'>;

/** Bookkeeping that nobody needs to hear of. */
export const QUIET: Meaning = { what: undefined, caption: undefined };
