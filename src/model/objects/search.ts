import { matches, parseSelector } from '../api/selectors.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { isSystemKey, splitKey } from './keys.ts';
import { compareKinds } from './kinds.ts';
import { podTemplateOf } from './references.ts';

/**
 * The keys of the objects that a query finds, the best first. A query with `=` or `(` is a label selector, as
 * `kubectl get -l` takes it. Otherwise each of its words has to be a part of the key or of a label.
 */
export function search(state: ClusterState, query: string): { keys: string[] } | { error: string } {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return { keys: [] };
  const parsed = /[=(]/.test(query) ? parseSelector(query.trim()) : undefined;
  if (parsed !== undefined && 'error' in parsed) return parsed;
  const isFound = (key: string): boolean => {
    const object = state.object(key);
    // People look for a workload by the labels of its pods.
    const labels = { ...(object && podTemplateOf(object)?.metadata?.labels), ...object?.metadata.labels };
    if (parsed !== undefined) return matches(parsed.selector, labels);
    const said = [key, ...Object.entries(labels).flat()].join(' ').toLowerCase();
    return words.every((word) => said.includes(word));
  };
  const rankOf = (key: string): number => {
    const { kind, name } = splitKey(key);
    const nearness = words.includes(name) ? 0 : words.some((word) => name.includes(word)) ? 2 : 4;
    const isOfNamedKind = words.includes(kind.toLowerCase());
    return (isOfNamedKind ? 0 : 6) + nearness + Number(isSystemKey(key));
  };
  const kinds = state
    .kinds()
    .filter((kind) => kind !== 'Event')
    .sort(compareKinds);
  return {
    keys: kinds
      .flatMap((kind) => state.keysOfKind(kind).filter(isFound))
      .sort((one, other) => rankOf(one) - rankOf(other)),
  };
}
