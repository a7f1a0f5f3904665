import { expect, it } from 'vitest';
import type { ForecastWork, SimulatedCluster } from '../engine/cluster.ts';
import { Forecaster } from './forecaster.ts';
import { TestHost } from './test-host.ts';

it.each([
  [4, 8],
  [100, 50],
  [5_000, 64],
])('a forecast that has waited for %i ms gets a slice of %i ms', (waitedMs, sliceMs) => {
  let now = 0;
  function* forecast(): ForecastWork {
    for (;;) {
      now++;
      yield { prognoses: [] };
    }
  }
  const cluster = { forecast } as SimulatedCluster;
  const forecaster = new Forecaster({ now: () => now, after: () => undefined }, () => undefined);
  forecaster.receive({ round: 1, isWanted: true });
  forecaster.work(cluster);
  expect(now).toBe(8);
  now += waitedMs;
  const began = now;
  forecaster.work(cluster);
  expect(now - began).toBe(sliceMs);
});

function brokenHost(): TestHost {
  const host = new TestHost({ seed: 1 }, { playing: false, speed: 1 });
  host.input({ act: 'type', terminal: '1', text: 'kubectl create deployment web --image=nginx:1.288\n' });
  host.send({ type: 'advance', ms: 30_000 });
  host.pass(1_000);
  return host;
}

const reportsOf = ({ said }: TestHost) => said.filter((message) => message.type === 'forecast');

it('one order brings the whole forecast, and no report twice', () => {
  const host = brokenHost();
  host.send({ type: 'forecast', round: 1, isWanted: true });
  host.pass(1_000);
  const reports = reportsOf(host);
  expect(reports.at(-1)).toMatchObject({ round: 1, isDone: true, prognoses: [{ outlook: { heals: 'no' } }] });
  expect(new Set(reports.map((one) => JSON.stringify(one))).size).toBe(reports.length);
});

it('a newer round ends the forecast, also if the older order comes again', () => {
  const host = brokenHost();
  host.send({ type: 'forecast', round: 1, isWanted: true });
  host.send({ type: 'forecast', round: 2, isWanted: false });
  host.send({ type: 'forecast', round: 1, isWanted: true });
  host.pass(1_000);
  expect(reportsOf(host)).toEqual([]);
});
