/** The order in which namespaces and tiers follow each other. */
import { type Graph, membersOf, type Part } from '../reading/parts.ts';
import { connected } from './connected.ts';
import type { Plan } from './place.ts';

export const isData = ({ role }: Part): boolean => role === 'store' || role === 'queue';

/** Callers come before those that they call, as far as that is possible. */
export function namespacesInOrder({ parts, arrows }: Graph): string[] {
  const left = [...new Set(parts.flatMap(({ namespace }) => namespace ?? []))];
  const callersOf = (name: string): number =>
    arrows
      .filter(({ to, from }) => to.namespace === name && from.namespace !== name)
      .reduce((sum, { from }) => sum + (from.type === 'users' ? -0.5 : +left.includes(from.namespace ?? '')), 0);
  return [...left].map(() => left.sort((one, other) => callersOf(one) - callersOf(other)).shift() as string);
}

const APP = 0;
const DATA = 1;
const REST = 2;
const STAGES = 3;

/** So many parts without arrows fill gaps in the app. More get rows of their own, and so does a store. */
const MOST_AMONG = 2;

/** Users come first, then what is joined to them, the rest of the app with its hubs, and what is outside. */
export function stagesOf(
  { parts, arrows }: Graph,
  namespaces: readonly string[],
  { isInSeries, hasDataTier }: Plan,
): number[] {
  // A hub that is one of the app's own programs keeps its place among them.
  const hubs = new Set(
    arrows.flatMap(({ type, from, to }) => (type === 'bundle' && (from.role ?? to.role) ? [from, to] : [])),
  );
  for (const hub of hubs)
    for (const { from, to } of arrows)
      if (hub.role === 'telemetry' && [from, to].includes(hub))
        for (const other of [from, to]) if (other.role === 'telemetry') hubs.add(other);
  const sets = connected(
    parts,
    arrows.map(({ from, to }) => [from, to] as const),
  );
  const main =
    sets.find((set) =>
      ['users', 'workload'].every((wanted) => set.flatMap(membersOf).some(({ type }) => type === wanted)),
    ) ?? parts;
  const rest = parts.filter(
    (part) =>
      !main.includes(part) && !hubs.has(part) && !arrows.some(({ to, type }) => to === part && type === 'entrance'),
  );
  const isEnd = (part: Part): boolean =>
    (part.type === 'absent' || part.type === 'custom' || part.role === 'tool') &&
    !arrows.some(({ from }) => from === part);
  const servesData = (part: Part): boolean => {
    const own = arrows.filter(({ from, to }) => from === part || to === part);
    return own.length > 0 && own.every(({ from }) => isData(from));
  };
  return parts.map((part) => {
    if (part.namespace === undefined)
      return part.type === 'users' || part.type === 'entrance' ? -1 : STAGES * namespaces.length;
    const isApart = rest.includes(part) && (rest.length > MOST_AMONG || part.role === 'store');
    // A shelf for one workload is not worth a row of its own.
    const own =
      part.members?.length === 1
        ? hasDataTier
          ? DATA
          : APP
        : hubs.has(part) || isApart || (part.members && part.type !== 'group')
          ? REST
          : hasDataTier && (isData(part) || isEnd(part) || servesData(part))
            ? DATA
            : APP;
    return own + (isInSeries ? STAGES * namespaces.indexOf(part.namespace) : 0);
  });
}
