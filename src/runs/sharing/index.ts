/** The engine's side of sharing. The page loads it on first use, as a part. */
import type { SharingCalls } from '../../model/runs/sharing.ts';
import type { Observation } from './observe.ts';
import { privateIn, shareable } from './shareable.ts';

/** A class asks again after each act. */
const known: Observation[] = [];

export default (): SharingCalls => ({
  shareable: (request) => shareable(request, known),
  privateIn: ({ run, texts }) => privateIn(run, texts),
});
