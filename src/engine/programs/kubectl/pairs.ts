import { wrong } from './failure.ts';

/** Splits `deployment/web nginx=nginx:1.28 old-` into what is meant and what is to change. */
export function splitPairs(args: readonly string[], what: string): { named: string[]; pairs: string[] } {
  const named: string[] = [];
  const pairs: string[] = [];
  for (const arg of args) {
    const isPair = (arg.includes('=') && !arg.startsWith('=')) || (arg.endsWith('-') && arg !== '-');
    if (isPair) pairs.push(arg);
    else if (pairs.length > 0) throw wrong(`all resources must be specified before ${what} changes: ${arg}`);
    else named.push(arg);
  }
  return { named, pairs };
}

/** `a=1 b-`: what is set, and what is removed. */
export function parsePairs(
  pairs: readonly string[],
  what: string,
  canRemove = true,
): { set: Record<string, string>; removed: string[] } {
  const set: Record<string, string> = {};
  const removed: string[] = [];
  const invalid: string[] = [];
  for (const pair of pairs) {
    const equals = pair.indexOf('=');
    if (equals > 0) set[pair.slice(0, equals)] = pair.slice(equals + 1);
    else if (canRemove && pair.endsWith('-') && pair !== '-') removed.push(pair.slice(0, -1));
    else invalid.push(pair);
  }
  if (invalid.length > 0) throw wrong(`invalid ${what} format: ${invalid.join(', ')}`);
  return { set, removed };
}
