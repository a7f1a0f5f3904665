import { expect, it } from 'vitest';
import type { ForecastWork, SimulatedCluster } from '../engine/cluster.ts';
import { Forecaster } from './forecaster.ts';

it.each([
  [4, 8],
  [100, 50],
  [5_000, 64],
])('a page that asks again after %i ms gets a slice of %i ms', (waitedMs, sliceMs) => {
  let now = 0;
  function* forecast(): ForecastWork {
    for (;;) {
      now++;
      yield { prognoses: [] };
    }
  }
  const cluster = { forecast } as SimulatedCluster;
  const forecaster = new Forecaster({ now: () => now, after: () => undefined });
  forecaster.work(cluster, 1);
  expect(now).toBe(8);
  now += waitedMs;
  const began = now;
  forecaster.work(cluster, 1);
  expect(now - began).toBe(sliceMs);
});
