/**
 * A data script holds a value as JSON without its repeats, and may hold that text gzipped, in base 91. Any page can load
 * one, also a sandboxed frame that may fetch nothing, and so can a worker and Node. scripts/build/data-script.ts writes them.
 */
import { fromBase91 } from './base91.ts';
import { withRepeats } from './repeats.ts';

export interface DataScope {
  /** What the data scripts have left, by their names. */
  orreryData?: Record<string, string>;
}

/** Begins a text that is gzipped. No JSON does. */
export const GZIPPED = '!';

/** Throws if the script has not run. */
export function textOf(name: string, scope = globalThis as DataScope): string {
  const text = scope.orreryData?.[name];
  if (text === undefined) throw new Error(`${name} could not be loaded`);
  return text;
}

/** The value of a data script that has run. `basis` names another one, if this one has only what that lacks. */
export async function dataOf<Value>(name: string, basis?: string, scope?: DataScope): Promise<Value> {
  const before = basis && (await jsonIn(textOf(basis, scope)));
  return JSON.parse(await jsonIn(textOf(name, scope), before));
}

export async function jsonIn(text: string, before?: string): Promise<string> {
  if (!text.startsWith(GZIPPED)) return withRepeats(text, before);
  const unzipped = new Blob([fromBase91(text.slice(1))]).stream().pipeThrough(new DecompressionStream('gzip'));
  return withRepeats(await new Response(unzipped).text(), before);
}
