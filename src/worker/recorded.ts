import type { ClusterOptions } from '../model/cluster.ts';
import type { FromWorker } from './protocol.ts';

type FirstFrame = Extract<FromWorker, { type: 'frame' }>;

/** The cluster of which the build records the first frame: what the page shows when its address asks for nothing else. */
export const RECORDED: ClusterOptions = { seed: 1 };

/** The script that has it, which the build puts beside the page's own (scripts/recorded-frame.ts). */
export const RECORDED_SCRIPT = 'recorded-frame';

/** What that script says. */
export interface RecordedScope {
  recordedFrame?: FirstFrame;
}

export function isRecorded(options: ClusterOptions): boolean {
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  return given.length === 1 && options.seed === RECORDED.seed;
}

/** What the engine will say first of that cluster, as soon as the page has it; only the build records it. */
export async function recordedFrame(): Promise<FirstFrame | undefined> {
  const scope = globalThis as RecordedScope;
  const script = document.getElementById(RECORDED_SCRIPT);
  if (script !== null && scope.recordedFrame === undefined) {
    await new Promise((resolve) => {
      script.addEventListener('load', resolve);
      script.addEventListener('error', resolve);
    });
  }
  return scope.recordedFrame;
}
