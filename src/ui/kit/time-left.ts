import type { ActiveFault } from '../../model/cluster.ts';
import { durationText } from '../../words/duration.ts';
import { TEXT } from './active-fault-text.ts';

/** `heals in 12 s`; of a fault without an end how long it has been. */
export function timeLeft({ since, until }: ActiveFault, now: number): string {
  return until === undefined ? TEXT.since(wholeSeconds(now - since)) : TEXT.healsIn(wholeSeconds(until - now));
}

/** Whole seconds that have not passed; `now` is mostly that of the last whole second. */
export const wholeSeconds = (ms: number): string => durationText(Math.max(0, Math.floor((ms + 1) / 1000)) * 1000);
