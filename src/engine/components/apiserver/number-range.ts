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
}

export class RangeFull extends Error {}

/** A free number: at random above the reserved band, and from that band only when the rest is full. */
export function pick({ first, size, reserved, isTaken }: NumberRange, env: Env, full: string): number {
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
