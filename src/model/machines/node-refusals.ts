/** The scheduler's reasons for refusing a node, read from its own words. */
import type { NodeRefusal, Refused } from '../../words/facts.ts';

/** The scheduler's reasons, by what they contain. Source: its filter plugins. */
const REASONS: readonly (readonly [text: string, because: Refused])[] = [
  ['Insufficient cpu', 'cpu'],
  ['Insufficient memory', 'memory'],
  ['Insufficient ephemeral-storage', 'storage'],
  ['Too many pods', 'pods'],
  ['untolerated taint', 'taint'],
  ['ReadWriteOncePod', 'claim'],
  ['PersistentVolume', 'volume'],
  ['volume', 'volume'],
  ['pv(s)', 'volume'],
  ['node affinity', 'affinity'],
  ['requested node name', 'affinity'],
  ['[NodeAffinity]', 'affinity'],
  ['anti-affinity', 'apart'],
  ['pod affinity', 'apart'],
  ['topology spread', 'spread'],
  ['free ports', 'ports'],
  ['were unschedulable', 'cordoned'],
];

export const becauseOf = (reason: string): Refused | undefined => REASONS.find(([text]) => reason.includes(text))?.[1];

/** The first resource that these words of the scheduler call insufficient, such as `cpu` or `nvidia.com/gpu`. */
export const lackingResourceIn = (words: string): string | undefined =>
  /Insufficient ([\w/-]+(?:\.[\w/-]+)*)/.exec(words)?.[1];

export const isForLackOfRoom = ({ because, other = '' }: NodeRefusal): boolean =>
  /^(cpu|memory|storage|pods)$/.test(because) || lackingResourceIn(other) !== undefined;

export interface Refusals {
  /** The one that explains most comes first. */
  readonly refusals: readonly NodeRefusal[];
  /** The resource that the first one is about. */
  readonly short?: string;
}

/** Why the nodes did not take a pod, from the message of its PodScheduled condition. */
export function refusalsIn(message: string): Refusals {
  // What comes after the first sentence is about preemption.
  const text = /nodes are available: (.*?)(?:\. |\.$|$)/s.exec(message)?.[1] ?? '';
  const reasons = text.split(', ').flatMap((part) => {
    const [, count, reason = ''] = /^(\d+) (.+)$/s.exec(part) ?? [];
    return count === undefined ? [] : { nodes: Number(count), reason };
  });
  reasons.sort((one, other) => rankOf(one.reason) - rankOf(other.reason) || other.nodes - one.nodes);
  const refusals = reasons.map(({ nodes, reason }): NodeRefusal => {
    const because = becauseOf(reason);
    return because === undefined ? { nodes, because: 'other', other: reason } : { nodes, because };
  });
  return { refusals, short: lackingResourceIn(reasons[0]?.reason ?? '') };
}

/** A node that only lacks room has passed the filters before that one, and a taint is mostly the control plane's. */
function rankOf(reason: string): number {
  if (lackingResourceIn(reason) !== undefined) return 0;
  return becauseOf(reason) === 'taint' ? 2 : 1;
}
