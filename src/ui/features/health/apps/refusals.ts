import type { NodeRefusal, Refused } from '../../../../words/facts.ts';

/** The scheduler's reasons, by what they begin with or contain. Source: its filter plugins. */
const REASONS: readonly (readonly [text: string, because: Refused])[] = [
  ['Insufficient cpu', 'cpu'],
  ['Insufficient memory', 'memory'],
  ['Insufficient ephemeral-storage', 'storage'],
  ['Too many pods', 'pods'],
  ['untolerated taint', 'taint'],
  ["PersistentVolume's node affinity", 'volume'],
  ['volume zone', 'volume'],
  ['ReadWriteOncePod', 'claim'],
  ['node affinity', 'affinity'],
  ['requested node name', 'affinity'],
  ['anti-affinity', 'apart'],
  ['pod affinity', 'affinity'],
  ['topology spread', 'spread'],
  ['free ports', 'ports'],
  ['were unschedulable', 'cordoned'],
];

export const becauseOf = (reason: string): Refused | undefined => REASONS.find(([text]) => reason.includes(text))?.[1];

/**
 * Why the nodes did not take a pod, from the message of its PodScheduled condition; the reason of most nodes first. What
 * comes after the first sentence is about preemption.
 */
export function refusalsIn(message: string): readonly NodeRefusal[] {
  const text = /nodes are available: (.*?)(?:\. |\.$|$)/s.exec(message)?.[1] ?? '';
  const refusals = text.split(', ').flatMap((part): NodeRefusal[] => {
    const [, count, reason = ''] = /^(\d+) (.+)$/s.exec(part) ?? [];
    if (count === undefined) return [];
    const because = becauseOf(reason);
    return [{ nodes: Number(count), ...(because === undefined ? { because: 'other', other: reason } : { because }) }];
  });
  return refusals.sort((a, b) => b.nodes - a.nodes);
}
