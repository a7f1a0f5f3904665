/** Variables such as `$pod` in the actions of controls, which may be used at any time and again. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import { namesOf } from '../../lessons/play/stops.ts';
import type { Figure } from '../../model/figures/figure.ts';
import type { Names } from '../../model/steps/steps.ts';
import { namesFor } from '../lesson.ts';

/**
 * Adds the variables that `user` needs. Each keeps its value, so that one button can undo another, but the name of a pod
 * that has been deleted gives way to that of another. Throws a `SetbackError` if nothing matches.
 */
export function withNamesFor(user: unknown, known: Names, figure: Figure, cluster: SimulatedCluster): Names {
  const exists = (name: unknown): boolean =>
    cluster.list('Pod').some(({ metadata }) => metadata.name === name && !metadata.deletionTimestamp);
  const missing = Object.entries(namesFor(figure, user) ?? {}).filter(([name, { pods, take }]) =>
    pods !== undefined && take === 'metadata.name' ? !exists(known[name]) : known[name] === undefined,
  );
  return namesOf(cluster, { stop: { name: 'let', let: Object.fromEntries(missing) }, names: known });
}
