/**
 * A data script holds a value as JSON without its repeats. Any page can load one, also a sandboxed frame that may fetch
 * nothing, and so can a worker and Node. scripts/build/data-script.ts writes them.
 */
import { withRepeats } from './repeats.ts';

export interface DataScope {
  /** What the data scripts have left, by their names. */
  orreryData?: Record<string, string>;
}

/**
 * The value of a data script that has run. `basis` names another one, if this one has only what that lacks. Throws if
 * either has not run.
 */
export function dataOf<Value>(name: string, basis?: string, scope = globalThis as DataScope): Value {
  const jsonOf = (script: string, before?: string): string => {
    const short = scope.orreryData?.[script];
    if (short === undefined) throw new Error(`${script} could not be loaded`);
    return withRepeats(short, before);
  };
  return JSON.parse(jsonOf(name, basis && jsonOf(basis)));
}
