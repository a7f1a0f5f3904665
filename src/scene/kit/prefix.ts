/** Charts begin every name with that of the release. A frame says it once, and its cards leave it out. */
import type { App } from './apps.ts';

const LEAST_SHARING = 3;

/** A shorter prefix that only some names have is not worth an ellipsis. */
const LEAST_ELIDED = 10;

const hasPrefix = ({ object }: App, prefix: string): boolean => `${object.metadata.name}-`.startsWith(prefix);

export function prefixOf(apps: readonly App[]): string {
  const shared = sharedPrefixOf(apps.map(({ object }) => object.metadata.name));
  const prefix = apps.some((app) => app.object.kind !== 'Job' && hasPrefix(app, shared)) ? shared : '';
  return prefix.length >= LEAST_ELIDED || apps.every((app) => hasPrefix(app, prefix)) ? prefix : '';
}

/** The longest beginning, up to a hyphen, that more than half of the names have. It may be empty. */
export function sharedPrefixOf(names: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const name of names)
    for (const { index } of name.matchAll(/-(?=[a-z])|$/g)) {
      const prefix = `${name.slice(0, index)}-`;
      counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
    }
  const most = Math.max(0, ...counts.values());
  if (most < LEAST_SHARING || most <= names.length / 2) return '';
  return [...counts].findLast(([, count]) => count === most)?.[0] ?? '';
}

/** The names of subcharts often have it twice. */
export const withoutPrefix = (name: string, prefix: string): string =>
  prefix && name.startsWith(prefix) ? withoutPrefix(name.slice(prefix.length), prefix) : name;

/** Takes the prefix off a name, unless that makes it the same as another of `names`. */
export function shortNameOf(name: string, prefix: string, names: readonly string[]): string {
  const short = withoutPrefix(name, prefix);
  return names.some((other) => other !== name && withoutPrefix(other, prefix) === short) ? name : short;
}

/** Where some names lack the prefix, an ellipsis marks those that have it. */
export function shortNamesOf(apps: readonly App[]): [App, string][] {
  const prefix = prefixOf(apps);
  const names = apps.map(({ object }) => object.metadata.name);
  const mark = apps.every((app) => hasPrefix(app, prefix)) ? '' : '…';
  return apps.map((app) => {
    const { name } = app.object.metadata;
    const short = shortNameOf(name, prefix, names);
    return [app, short === name ? name : mark + short];
  });
}
