/** In which order a drill plays its failures, and how far it has got. */
import type { DrillFailure, Survey } from '../../model/drill/survey.ts';
import { groupsOf } from './groups.ts';

/**
 * A reader may not wait for the end, so each question gets its first evidence before any gets its second.
 */
export function tellingFirst({ failures }: Pick<Survey, 'failures'>): DrillFailure[] {
  const kinds = groupsOf(failures, ({ kind }) => kind);
  const first = kinds.flatMap((all) => (all.length > 1 ? all.slice(0, 1) : []));
  return [...new Set([...first, ...kinds.flat()])];
}

/** A loss of power is played for minutes and a rollout for seconds, so a bar that counted them alike would stall. */
export const effortOf = (failures: readonly DrillFailure[]): number =>
  failures.reduce((sum, { kind }) => sum + (kind === 'node' || kind === 'zone' ? 6 : 1), 0);
