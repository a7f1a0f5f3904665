import type { KubernetesObject } from '../api/object.ts';
import type { ObjectStore } from './object-store.ts';

/** Keeps a function's result for an object, for as long as everything that it has read from the store is the same. */
export function remembered<Result, More extends unknown[]>(
  compute: (store: ObjectStore, object: KubernetesObject, ...more: More) => Result,
): typeof compute {
  const known = new WeakMap<KubernetesObject, { result: Result; checks: ((store: ObjectStore) => boolean)[] }>();
  return (store, object, ...more) => {
    const before = known.get(object);
    if (before?.checks.every((holds) => holds(store))) return before.result;
    const checks: ((store: ObjectStore) => boolean)[] = [];
    const watched: ObjectStore = {
      get(...key) {
        const found = store.get(...key);
        checks.push((now) => now.get(...key) === found);
        return found;
      },
      list(...key) {
        const all = store.list(...key);
        checks.push(
          (now) => now.list(...key).length === all.length && now.list(...key).every((one, i) => one === all[i]),
        );
        return all;
      },
    };
    const result = compute(watched, object, ...more);
    known.set(object, { result, checks });
    return result;
  };
}
