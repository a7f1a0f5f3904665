/** Keeps a destructive button from moving under the finger that has just used another one. */
import type { Choice } from '../selection/choice.ts';

/** The offer that was used last, and the list as it was then. */
export interface Used {
  readonly id: string;
  readonly among: readonly Choice[];
}

export type PlacedOffer = Choice & { readonly isGone?: true };

/** If a destructive offer would move into the used one's place or past it, the list keeps its rows, and new ones come last. */
export function inTheirPlaces(offers: readonly Choice[], used: Used | undefined): readonly PlacedOffer[] {
  if (used === undefined) return offers;
  const placeOf = (id: string): number => used.among.findIndex((one) => one.id === id);
  const place = placeOf(used.id);
  const comesNear = ({ id, isDanger }: Choice, i: number): boolean =>
    isDanger === true && id !== used.id && (i === place || (i < place && placeOf(id) > place));
  if (!offers.some(comesNear)) return offers;
  return [
    ...used.among.map((one): PlacedOffer => offers.find(({ id }) => id === one.id) ?? { ...one, isGone: true }),
    ...offers.filter(({ id }) => placeOf(id) < 0),
  ];
}
