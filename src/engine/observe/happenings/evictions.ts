import type { Node, Pod, Taint } from '../../../model/api/generated/types.ts';
import { tolerationMs } from '../../components/controllers/taint-eviction/tolerations.ts';
import type { Happening } from './happening.ts';

/** The budget that the API server names as the cause of a refusal, with its figures. */
export function budgetIn({ detail = '' }: Pick<Happening, 'detail'>): {
  budget: string;
  needed?: number;
  healthy?: number;
} {
  const [, budget = '', needed, healthy] =
    /budget (\S+)(?: needs (\d+) healthy pods and has (\d+))?/.exec(detail) ?? [];
  return { budget, ...(needed !== undefined && { needed: Number(needed), healthy: Number(healthy) }) };
}

export const evictingTaintsOf = (node: Node | undefined): Taint[] =>
  node?.spec?.taints?.filter(({ effect }) => effect === 'NoExecute') ?? [];

/** For how long a pod may stay on the node. */
export const toleratedMs = (pod: Pod, node: Node | undefined): number => tolerationMs(pod, evictingTaintsOf(node));
