import type { Fault } from './faults.ts';

interface Placed {
  readonly name: string;
  readonly zone?: string | undefined;
}

/** The zones that these machines stand in, sorted. */
export const zonesOf = (machines: readonly Placed[]): string[] =>
  [...new Set(machines.flatMap(({ zone }) => zone ?? []))].sort();

/** The machines that a `zone-outage` takes the power from: all of its zone, or the first so many percent of them. */
export function hitByOutage<T extends Placed>({ target, percent = 100 }: Fault, machines: readonly T[]): T[] {
  const inZone = machines.filter(({ zone }) => zone === target);
  return inZone.slice(0, Math.ceil((inZone.length * (percent as number)) / 100));
}
