import type { Beat } from '../../../model/protocol/story.ts';
import { durationText } from '../../../words/duration.ts';
import { beatText } from '../../../words/index.ts';
import { asDrawn } from './as-drawn.ts';
import { TEXT } from './text.ts';

/** What a lesson says of a step: in the plain map's terms if `isPlain`, and after the time that was skipped if `saysWait`. */
export function wordsOfStep(
  { fact, laterMs }: Beat,
  { isPlain, saysWait }: { readonly isPlain: boolean; readonly saysWait: boolean },
): readonly [lead: string, rest: string] {
  const usual = beatText(fact);
  const [lead, rest = ''] = (isPlain && asDrawn(fact)) || [usual.lead, usual.rest];
  return [saysWait && laterMs !== undefined ? `${TEXT.later(durationText(laterMs))}: ${lead}` : lead, rest];
}
