/**
 * Code that a page downloads only when a run needs it. A part is constant, and loading it changes nothing else, so no
 * result can depend on when that happens. src/engine/parts.ts lists the parts.
 */
import { EngineError } from './types.ts';

/** By the name of its file in src/engine/parts/. The lowest floor that uses a part declares what it expects of it. */
// biome-ignore lint/suspicious/noEmptyInterface: other modules add its members.
export interface Parts {}

export type PartName = keyof Parts;

/** The program's cache of modules. Nothing can replace a part that is in it. */
const loaded = new Map<PartName, unknown>();

export function addPart(name: PartName, code: unknown): void {
  if (!loaded.has(name)) loaded.set(name, code);
}

export const loadedParts = (): PartName[] => [...loaded.keys()];

/** For tests, which play a page that has downloaded nothing yet. */
export const forgetParts = (): void => loaded.clear();

let loadAtOnce: ((name: PartName) => void) | undefined;

/** For a host that can wait for a download in the middle of a step. `load` adds the part if it can. */
export function loadMissingPartsWith(load: typeof loadAtOnce): void {
  loadAtOnce = load;
}

const expected = new Set<PartName>();

/** Says that the run will probably need these parts soon, so that a page can download them before it misses them. */
export function expectParts(...names: PartName[]): void {
  for (const name of names) if (!loaded.has(name)) expected.add(name);
}

export function takeExpectedParts(): PartName[] {
  const names = [...expected];
  expected.clear();
  return names;
}

let missed: PartName | undefined;

/** Stops the work at hand if the part is not loaded. Look it up before changing anything outside a component's step. */
export function part<Name extends PartName>(name: Name): Parts[Name] {
  if (loadAtOnce && missed === undefined && !loaded.has(name)) loadAtOnce(name);
  const found = loaded.get(name);
  if (found === undefined) {
    missed ??= name;
    stopIfPartMissed();
  }
  return found as Parts[Name];
}

/** A `catch` cannot undo the stop: it is thrown again here, which is called before anybody sees a result. */
export function stopIfPartMissed(): void {
  if (missed !== undefined) throw new EngineError(`the part ${missed} of the engine has not been loaded`);
}

/** Does the work, and names the part that has stopped it, if one has. */
export function partMissedIn(work: () => void): PartName | undefined {
  try {
    work();
  } catch (error) {
    if (missed === undefined) throw error;
  }
  const name = missed;
  missed = undefined;
  return name;
}
