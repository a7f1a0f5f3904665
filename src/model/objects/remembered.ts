import type { KubernetesObject } from '../api/object.ts';
import type { ObjectStore } from './object-store.ts';

type Check = (store: ObjectStore) => boolean;

/** Keeps a function's result for an object, for as long as everything that it has read from the store is the same. */
export function remembered<Result, More extends unknown[]>(
  compute: (store: ObjectStore, object: KubernetesObject, ...more: More) => Result,
): typeof compute {
  const known = new WeakMap<KubernetesObject, { result: Result; checks: Check[] }>();
  return (store, object, ...more) => {
    const before = known.get(object);
    if (before?.checks.every((holds) => holds(store))) return before.result;
    const checks: Check[] = [];
    const watched: ObjectStore = {
      get(...key) {
        const found = store.get(...key);
        checks.push(stillGets(key, found));
        return found;
      },
      list(...key) {
        const all = store.list(...key);
        checks.push(stillLists(key, all));
        return all;
      },
    };
    const result = compute(watched, object, ...more);
    known.set(object, { result, checks });
    return result;
  };
}

// A check lives as long as its object, which a run's past keeps. Made inside `remembered`, it would keep the store alive
// too, and that is often a whole copy of the cluster that was made to look ahead.
const stillGets =
  (key: Parameters<ObjectStore['get']>, found: KubernetesObject | undefined): Check =>
  (store) =>
    store.get(...key) === found;

const stillLists =
  (key: Parameters<ObjectStore['list']>, all: readonly KubernetesObject[]): Check =>
  (store) => {
    const now = store.list(...key);
    return now.length === all.length && now.every((one, i) => one === all[i]);
  };
