import { isSystemNamespace } from '../../../model/pod-names.ts';
import { splitKey } from '../../session/keys.ts';
import type { Mirror } from '../../session/mirror.ts';
import { SUMMARIES } from '../../session/summaries/index.ts';
import { MOST_CELLS, type Summary } from '../../session/summaries/summary.ts';
import { rect, right } from '../geometry.ts';
import type { Layout, Part } from '../layout/types.ts';
import { measureText } from '../measure-text.ts';

/** Something that a person has asked for, and as much of it as has room. */
export interface Wish extends Summary {
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  readonly isBrief: boolean;
}

/** From one cell to the next. */
export const CELL = 19;
/** Room for the zoom keys, and for the count of those that are left out. */
const KEYS = 128;
const MORE = 64;
const GAP = 8;

function allWishes(mirror: Mirror): readonly Wish[] {
  return Object.entries(SUMMARIES).flatMap(([kind, { word = kind, of }]) =>
    mirror.keysOfKind(kind).flatMap((id) => {
      const { namespace, name } = splitKey(id);
      const glance = isSystemNamespace(namespace) ? undefined : of(mirror.object(id)!, mirror);
      if (glance === undefined) return [];
      // Twelve of sixty would say nothing true.
      const cells = (glance.replicas ?? 0) > MOST_CELLS ? [] : glance.cells?.slice(0, MOST_CELLS);
      return [{ ...glance, cells, id, kind: word, name, isBrief: false }];
    }),
  );
}

function widthOf({ kind, name, says, cells = [], replicas, isBrief }: Wish): number {
  // Figures are all as wide: what counts up does not push its neighbours.
  const notes = measureText(`${isBrief ? '' : kind}${says}`.replace(/\d/g, '0'), 12.5, false);
  const edge = replicas === undefined ? 0 : 20;
  return Math.ceil(notes + measureText(name, 14.5, true) + cells.length * CELL + edge + (isBrief ? 38 : 46));
}

/** What was asked for stands beside who asked, in one row; `first` are shown before others when not all have room. */
export function wishPlaces(
  mirror: Mirror,
  { cards, width, measures }: Layout,
  first: { has(key: string): boolean } = new Set(),
): { readonly places: readonly (Wish & Part)[]; readonly more: number; readonly end: number } {
  const { kubectl } = cards;
  if (kubectl === undefined) return { places: [], more: 0, end: 0 };
  let x = right(kubectl) + measures.gap;
  const limit = width - measures.margin - (cards['system-services'] === undefined ? 0 : KEYS);
  const fits = (some: readonly Wish[]): boolean => some.reduce((sum, one) => sum + widthOf(one) + GAP, x) <= limit;
  const all = allWishes(mirror);
  const brief = all.map((one) => ({ ...one, isBrief: true }));
  const bare = brief.map((one) => ({ ...one, cells: one.cells && [] }));
  const whole = [all, brief, bare].find(fits);
  const places: (Wish & Part)[] = [];
  for (const wish of whole ?? bare.toSorted((a, b) => Number(first.has(b.id)) - Number(first.has(a.id)))) {
    const place = rect(x, kubectl.y, widthOf(wish), kubectl.height);
    if (whole === undefined && right(place) > limit - MORE) break;
    places.push({ ...wish, rect: place });
    x = right(place) + GAP;
  }
  return { places, more: all.length - places.length, end: x };
}
