import { type DataScope, dataOf } from '../../loading/data-scripts.ts';
import { DEFAULT_CLUSTER, isSameStart, type RunStart } from '../../model/runs/run-start.ts';

/**
 * The scripts with what the engine said during the build (scripts/build/recorded-start.ts): the first frame of that cluster, the
 * same with the shop, and the opening of the first visit. Each is a data script of its own name.
 */
export const RECORDED_SCRIPT = 'recorded-start';
export const RECORDED_SHOP_SCRIPT = 'recorded-shop';
export const RECORDED_VISIT_SCRIPT = 'recorded-visit';

/** The script with the first frame of a run, if the build has recorded it. */
export function recordingOf({ options, hasShop }: RunStart): string | undefined {
  if (!isSameStart({ options }, { options: DEFAULT_CLUSTER })) return undefined;
  return hasShop ? RECORDED_SHOP_SCRIPT : RECORDED_SCRIPT;
}

/** A recording, as soon as the page has it. Undefined if src/boot.ts has not asked for it, or it did not arrive. */
export async function loadRecording<Recording>(name: string): Promise<Recording | undefined> {
  const scope = globalThis as DataScope;
  const hasArrived = (): boolean => scope.orreryData?.[name] !== undefined;
  const script = globalThis.document?.querySelector(`script[src*="${name}"]`);
  if (script && !hasArrived()) {
    await new Promise((resolve) => {
      // Running the script and showing its first frame are too much for one task.
      script.addEventListener('load', () => setTimeout(resolve));
      script.addEventListener('error', resolve);
    });
  }
  return hasArrived() ? dataOf<Recording>(name) : undefined;
}
