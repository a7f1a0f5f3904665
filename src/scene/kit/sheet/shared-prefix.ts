/** The workloads of a chart often begin alike. Where a name does not fit, that beginning goes first. */
import type { Apps } from '../apps.ts';
import { prefixOf } from '../prefix.ts';

let current: (() => Apps) | undefined;

export function withApps(apps: () => Apps, draw: () => void): void {
  const before = current;
  current = apps;
  try {
    draw();
  } finally {
    current = before;
  }
}

/** `2 shop-cart` becomes `2 …cart`, if several apps begin with `shop-`. */
export function withoutSharedPrefix(name: string): string {
  const firstWord = /^(?:\d+ )?([a-z\d]+-)[a-z]/.exec(name)?.[1];
  if (firstWord === undefined || current === undefined) return name;
  const prefix = prefixOf(
    current().all.filter(({ isSystem, object }) => !isSystem && object.metadata.name.startsWith(firstWord)),
  );
  return prefix === '' ? name : name.replace(prefix, '…');
}
