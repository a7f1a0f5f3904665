/** Keeps the teacher's own marks and comments in the browser, so that they come back with the same hand-in. */
import type { Corrections } from '../../../lessons/gradebook.ts';
import type { HandIn } from '../../../model/lessons/homework.ts';
import { hashOf } from '../../../model/lessons/variation.ts';
import { store, stored } from '../../kit/stored.ts';

/** What the browser has refused to keep lasts as long as the page. */
const unkept = new Map<string, Corrections>();

/** It leaves out the positions of answers, which change when the teacher reorders them. */
function keyOf({ of, student, studentId, seed, stops }: HandIn): string {
  const work = [of.title, studentId, seed, stops.map(({ inputs, answerText }) => [inputs, answerText])];
  return `orrery.corrections ${hashOf(JSON.stringify(work)).toString(36)} ${student}`;
}

export function correctionsOf(work: HandIn): Corrections {
  const key = keyOf(work);
  try {
    const kept: [string, Corrections[string]][] = Object.entries(JSON.parse(stored('localStorage', key) ?? '{}'));
    const isSound = ({ points = 0, comment = '' }: Corrections[string] = {}): boolean =>
      Number.isFinite(points) && typeof comment === 'string';
    return unkept.get(key) ?? Object.fromEntries(kept.filter(([, one]) => isSound(one)));
  } catch {
    return unkept.get(key) ?? {};
  }
}

/** Says whether the browser has kept them. */
export function keepCorrections(work: HandIn, corrections: Corrections): boolean {
  const [key, text] = [keyOf(work), JSON.stringify(corrections)];
  store('localStorage', key, text);
  const isKept = stored('localStorage', key) === text;
  if (isKept) unkept.delete(key);
  else unkept.set(key, corrections);
  return isKept;
}
