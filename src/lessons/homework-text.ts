import english from '../languages/en/homework.json' with { type: 'json' };
import type { Doubt } from '../model/lessons/calls.ts';
import { catalogue } from '../words/catalogue.ts';

export const TEXT = catalogue('homework', english);

export function textOfDoubt(doubt: Doubt): string {
  const { kind, about, passedBy = [], tighter = '' } = doubt;
  if (kind !== 'wrong-work') return TEXT.doubts[kind](doubt);
  return TEXT.wrongWork.passes(about, passedBy.map((work) => TEXT.wrongWork[work.what](work)).join('; '), tighter);
}
