/** Keeps the teacher's own marks and comments in the browser, so that they come back with the same hand-in. */

import type { HandIn } from '../../../lessons/format/homework.ts';
import { hashOf } from '../../../lessons/format/variation.ts';
import type { Corrections } from '../../../lessons/homework/gradebook.ts';
import { store, stored } from '../../kit/stored.ts';
import { reportSaving } from '../../kit/unsaved.ts';

/** The changes that the browser has refused to store, by their key. They last as long as the page. */
const unsaved = new Map<string, Corrections>();

/** It leaves out the positions of answers, which change when the teacher reorders them. */
function keyOf({ of, student, studentId, seed, stops }: HandIn): string {
  const work = [of.title, studentId, seed, stops.map(({ inputs, answerText }) => [inputs, answerText])];
  return `orrery.corrections ${hashOf(JSON.stringify(work)).toString(36)} ${student}`;
}

export const correctionsOf = (work: HandIn): Corrections => correctionsUnder(keyOf(work));

/** Changes only the fields that are given, because another tab may have changed others. */
export function keepCorrections(work: HandIn, changes: Corrections): void {
  const key = keyOf(work);
  unsaved.set(key, merged(unsaved.get(key) ?? {}, changes));
  for (const one of unsaved.keys())
    if (store('localStorage', one, JSON.stringify(correctionsUnder(one)))) unsaved.delete(one);
  reportSaving('marks', unsaved.size === 0);
}

const correctionsUnder = (key: string): Corrections => merged(storedUnder(key), unsaved.get(key) ?? {});

function merged(corrections: Corrections, changes: Corrections): Corrections {
  const changed = Object.entries(changes).map(([label, change]) => [label, { ...corrections[label], ...change }]);
  return { ...corrections, ...Object.fromEntries(changed) };
}

function storedUnder(key: string): Corrections {
  try {
    const kept: [string, Corrections[string]][] = Object.entries(JSON.parse(stored('localStorage', key) ?? '{}'));
    const isSound = ({ points = 0, comment = '' }: Corrections[string] = {}): boolean =>
      Number.isFinite(points) && typeof comment === 'string';
    return Object.fromEntries(kept.filter(([, one]) => isSound(one)));
  } catch {
    return {};
  }
}
