/** What a kubelet works out for one pod also holds for its replicas, on any node. This only saves time. */
import type { Pod } from '../../../../model/api/generated/types.ts';
import { lastResultOf } from '../../../api/share.ts';

/** By the list of owners, which the API server's copies of a pod share. */
const originals = new WeakMap<object, Pod>();

/** An earlier pod with the same owner, annotations and spec, or the pod itself. */
const originalOf = lastResultOf<Pod, void, Pod>((pod) => {
  const { ownerReferences, namespace, annotations } = pod.metadata;
  if (ownerReferences === undefined) return pod;
  const known = originals.get(ownerReferences);
  const isSameOwner = known?.metadata.namespace === namespace && known?.metadata.annotations === annotations;
  if (known !== undefined && isSameOwner && isAlike(known.spec, pod.spec)) return known;
  originals.set(ownerReferences, pod);
  return pod;
});

/** Whether two parts of specs differ at most in the node and in the name of the token's volume. */
function isAlike(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a))
    return Array.isArray(b) && a.length === b.length && a.every((one, i) => one === b[i] || isAlike(one, b[i]));
  const left = a as Record<string, unknown>;
  const right = b as Record<string, unknown>;
  let count = 0;
  for (const name in left) {
    const one = left[name];
    const other = right[name];
    count++;
    if (one === other || name === 'nodeName') continue;
    const isToken = name === 'name' && !('image' in left) && isTokenName(one) && isTokenName(other);
    if (!isToken && !isAlike(one, other)) return false;
  }
  for (const _name in right) count--;
  return count === 0;
}

const isTokenName = (name: unknown): boolean => typeof name === 'string' && name.startsWith('kube-api-access-');

/** Makes a function of a pod's spec run once for all replicas. It must not depend on the node or on the token's name. */
export function onceForReplicas<Result extends object>(compute: (pod: Pod) => Result): (pod: Pod) => Result {
  const results = new WeakMap<Pod, Result>();
  return (pod) => {
    const original = originalOf(pod);
    let result = results.get(original);
    if (result === undefined) {
      result = compute(original);
      results.set(original, result);
    }
    return result;
  };
}
