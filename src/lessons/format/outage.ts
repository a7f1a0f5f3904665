/** What comes of an outage that the reader causes, and then tries to prevent. */
import type { LoadPoint } from '../../model/pictures/load.ts';

/** A chart begins so long before the trigger. */
export const LEAD_SECONDS = 10;

/** One run of an outage, as far as it has come. */
export interface OutageRun {
  /** When the trigger was pulled, and when this was seen. */
  readonly since: number;
  readonly now: number;
  /** For each link of the chain, when it was first seen to hold. */
  readonly links: readonly (number | null)[];
  readonly points: readonly LoadPoint[];
  /** `unmet`: the harm has not come, but `also` does not hold. Absent while it goes on. */
  readonly result?: 'harmed' | 'unmet' | 'prevented';
}
