import type { Node } from '../../model/api/generated/types.ts';
import type { Mirror } from '../session/mirror.ts';

/** The API does not know how a node is, so it does not know how its pods are. */
export function isNotHeardOf(mirror: Mirror, node: string): boolean {
  const conditions = mirror.object<Node>(`Node//${node}`)?.status?.conditions;
  return conditions?.find(({ type }) => type === 'Ready')?.status === 'Unknown';
}
