import { stopIfPartMissed } from '../../engine/kernel/parts.ts';
import type { History } from '../../runs/history/history.ts';

/** Keeps one value for each run, for as long as its key stays the same. */
export function latest<Value>(): (history: History, key: unknown, make: () => Value) => Value {
  const kept = new WeakMap<History, { readonly key: string; readonly value: Value }>();
  return (history, parts, make) => {
    const known = kept.get(history);
    const key = JSON.stringify(parts);
    const value = known?.key === key ? known.value : make();
    stopIfPartMissed();
    kept.set(history, { key, value });
    return value;
  };
}
