/** A lesson's `vary`: names and details that the seed chooses. Homework is replayed with them, so the choice must never change. */

import type { Names } from '../../model/steps/steps.ts';
import { hashOf } from '../../model/text/hash.ts';
import type { Lesson, Variation } from './lesson.ts';

/**
 * The `$names` with which a lesson begins; without a seed, the first of each. Variables that have the same values to
 * choose from get different ones, as far as there are enough.
 */
export function variablesOf({ vary = {} }: Pick<Lesson, 'vary'>, seed?: number): Names {
  const taken = new Map<string, number[]>();
  const chosen = Object.entries(vary).flatMap(([name, variation]) => {
    const [size, valueAt] = valuesOf(variation);
    const used = taken.get(JSON.stringify(variation)) ?? [];
    let index = seed === undefined ? 0 : hashOf(`${seed} ${name}`) % size;
    while (used.length < size && used.includes(index)) index = (index + 1) % size;
    taken.set(JSON.stringify(variation), [...used, index]);
    const value = valueAt(index);
    return typeof value === 'object' ? Object.entries(value) : [[name, value] as const];
  });
  return Object.fromEntries(chosen);
}

function valuesOf(variation: Variation): readonly [size: number, at: (index: number) => string | number | Names] {
  if (typeof variation !== 'string') return [variation.length, (index) => variation[index] ?? ''];
  const ends = variation.split('..').map(Number);
  return [Math.max(...ends) - Math.min(...ends) + 1, (index) => Math.min(...ends) + index];
}
