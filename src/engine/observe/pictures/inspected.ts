import type { InputState } from '../../inputs/state.ts';
import type { Site } from '../../packets/site.ts';

/** A cluster as the queries of pictures read it. They change nothing. */
export interface Inspected extends Site {
  readonly inputs: InputState;
}
