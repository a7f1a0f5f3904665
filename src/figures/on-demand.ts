/** Downloads what a figure needs in a reader's browser. Node has everything from the start (index.ts). */

import { addPart, type PartName, partMissedIn } from '../engine/kernel/parts.ts';
import { allSteps } from '../model/figures/actions.ts';
import type { Figure } from '../model/figures/figure.ts';
import { loadFigureViews } from './camera.ts';

/** They are small, and most figures need them. */
const USUAL_PARTS: readonly PartName[] = ['pictures', 'queries'];

/** Loads a figure's view. The parts that it is likely to need are downloaded at the same time. */
export async function loadAhead(figure: Figure): Promise<void> {
  const { view } = figure;
  const hasCommands = allSteps(figure).some((step) => typeof step === 'string');
  const parts: readonly PartName[] = hasCommands ? [...USUAL_PARTS, 'terminal'] : USUAL_PARTS;
  // A name such as `$pod` is known only during the run, but the view is the same for any pod.
  const addresses = view === undefined ? [] : [view.replace(/\$\w+/g, 'any')];
  await Promise.all([loadFigureViews(addresses), ...parts.map(loadPart)]);
}

/** A page without a worker cannot wait for a part of the engine in mid-run, so it loads it and starts the work again. */
export async function withParts<Result>(work: () => Result): Promise<Result> {
  let result: Result | undefined;
  const missed = partMissedIn(() => {
    result = work();
  });
  if (missed === undefined) return result as Result;
  await loadPart(missed);
  return withParts(work);
}

async function loadPart(name: PartName): Promise<void> {
  addPart(name, (await import(`../engine/parts/${name}.ts`)).default);
}
