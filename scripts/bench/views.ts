import { appsView } from '../../src/scene/graph/live/index.ts';
import { callingApps, objectsAlone } from '../../src/testing/scenes/calling-apps.ts';

const RUNS = 10;

/** CPU milliseconds for the Apps view of so many workloads in one namespace, each of which calls up to three others. */
export function appsLayout(cpuSeconds: () => () => number, workloads: number): Record<string, number> {
  const calls = Array.from({ length: workloads }, (_, i) =>
    [2 * i + 1, 2 * i + 2, (7 * i) % workloads].filter((to) => to < workloads),
  );
  const state = objectsAlone(callingApps(calls));
  const msOf = (runs: number): number => {
    const seconds = cpuSeconds();
    for (let run = 0; run < runs; run++) appsView(state, {}, { width: 1440, height: 728 });
    return (1000 * seconds()) / runs;
  };
  return { first: msOf(1), later: msOf(RUNS) };
}
