/** How the arrows look. */
import { BRAND, INK, SOFT } from '../../kit/colours.ts';
import type { Point } from '../../kit/geometry.ts';
import type { Colour, Wire } from '../../kit/scene.ts';
import { crossingsOf } from '../layout/crossings.ts';
import type { Arrow } from '../reading/parts.ts';

export const wireOf = ({ from, to, type, doubt }: Arrow, points: readonly Point[]): Wire => ({
  id: `${type}/${from.id}>${to.id}`,
  from: from.id,
  to: to.id,
  points,
  end: to.type === 'junction' ? undefined : 'arrow',
  colour: type === 'entrance' ? INK : SOFT,
  width: type === 'bundle' ? 4 : type === 'entrance' || from.members || to.members ? 2.5 : 1.75,
  isDashed: type === 'guess' || doubt !== undefined,
});

const endOf = ({ points }: Wire): string => `${points.at(-1)?.x} ${points.at(-1)?.y}`;

/** Dashed lines that run together would fill each other's gaps and look certain, so they are drawn from their common end. */
export function withDashesInStep(wire: Wire, _: number, all: readonly Wire[]): Wire {
  if (
    !wire.isDashed ||
    wire.carries ||
    wire.end !== 'arrow' ||
    !all.some((other) => other !== wire && endOf(other) === endOf(wire))
  )
    return wire;
  return { ...wire, from: wire.to, to: wire.from, points: wire.points.toReversed(), start: 'arrow', end: undefined };
}

export const HUES: readonly Colour[] = [BRAND, ...['teal', 'violet', 'olive'].map((name) => `var(--ink-${name})`)];

/** So many lines are not searched for crossings. They have some. */
const MOST_SEARCHED = 100;

/** Where lines cross, the busiest callers get a colour each in the place of `plain`, so that the eye can follow them. */
export function coloured(wires: readonly Wire[], plain: Colour): readonly Wire[] {
  if (wires.length <= MOST_SEARCHED && crossingsOf(wires) === 0) return wires;
  const counts = new Map<string, number>();
  const ends = new Map<string, number>();
  for (const end of wires.map(endOf)) ends.set(end, (ends.get(end) ?? 0) + 1);
  // The lines of a junction belong to several callers, and so do those that run together.
  const isShared = (wire: Wire): boolean => wire.id.includes('junction/') || ends.get(endOf(wire)) !== 1;
  const isOwn = (wire: Wire): boolean => wire.id.startsWith('call/') && !isShared(wire);
  for (const { from } of wires.filter(isOwn)) counts.set(from, (counts.get(from) ?? 0) + 1);
  const busiest = [...counts].filter(([, count]) => count > 1).sort((a, b) => b[1] - a[1]);

  const hues = new Map(busiest.map(([from], i) => [from, HUES[i]]));
  return wires.map((wire) =>
    wire.colour === plain && !isShared(wire) ? { ...wire, colour: hues.get(wire.from) ?? plain } : wire,
  );
}
