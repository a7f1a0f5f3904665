import type { KubernetesObject } from '../api/object.ts';
import type { ObjectStore } from './object-store.ts';

type Check = (store: ObjectStore) => boolean;

/** Keeps a function's result for an object, for as long as everything that it has read from the store is the same. */
export function remembered<Result, More extends unknown[]>(
  compute: (store: ObjectStore, object: KubernetesObject, ...more: More) => Result,
): typeof compute {
  const known = new WeakMap<KubernetesObject, { result: Result; holds: Check }>();
  return (store, object, ...more) => {
    const before = known.get(object);
    if (before?.holds(store)) return before.result;
    const read = readFrom(store, (watched) => compute(watched, object, ...more));
    known.set(object, read);
    return read.result;
  };
}

/** A function's result, and a check of whether everything that it has read from the store is still the same. */
export function readFrom<Result>(
  store: ObjectStore,
  compute: (store: ObjectStore) => Result,
): { result: Result; holds: Check } {
  const checks: Check[] = [];
  const result = compute({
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
  });
  return { result, holds: allOf(checks) };
}

// A check lives as long as its object, which a run's past keeps. Made inside `readFrom`, it would keep the store alive
// too, and that is often a whole copy of the cluster that was made to look ahead.
const allOf =
  (checks: readonly Check[]): Check =>
  (store) =>
    checks.every((holds) => holds(store));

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
