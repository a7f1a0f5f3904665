import { choose, isReserved } from '../../kernel/choices.ts';
import type { Env } from '../../kernel/types.ts';

/** Random tries before the band is walked. */
const TRIES = 32;

/** What a set of numbers has to give away, and which of them are taken. */
export interface NumberRange {
  readonly first: number;
  readonly size: number;
  /** The lowest so many are left to those who ask for one by name, as long as there are others. */
  readonly reserved: number;
  isTaken(number: number): boolean;
  /** A number as users see it, and back. */
  textOf(number: number): string;
  numberOf(text: string): number | undefined;
}

export class RangeFull extends Error {}

/** A free number: the one that a saved run has under this key, or else a random one. */
export function pick(range: NumberRange, env: Env, key: string, full: string): number {
  const { first, size, isTaken, textOf, numberOf } = range;
  const drawn = draw(
    { ...range, isTaken: (number) => isTaken(number) || isReserved(env, key, textOf(number)) },
    env,
    full,
  );
  const isFree = (text: string): boolean => {
    const number = numberOf(text) ?? Number.NaN;
    return Number.isInteger(number) && number >= first && number < first + size && !isTaken(number);
  };
  return numberOf(choose(env, key, textOf(drawn), isFree)) as number;
}

/** At random above the reserved band, and from that band only when the rest is full. */
function draw({ first, size, reserved, isTaken }: NumberRange, env: Env, full: string): number {
  const start = reserved < size ? reserved : 0;
  for (let i = 0; i < TRIES; i++) {
    const number = first + start + Math.floor(env.random() * (size - start));
    if (!isTaken(number)) return number;
  }
  for (let i = 0; i < size; i++) {
    const number = first + ((start + i) % size);
    if (!isTaken(number)) return number;
  }
  throw new RangeFull(full);
}
