// The bridge's figures for `npm run bench`.
import { setTimeout as sleep } from 'node:timers/promises';
import { createCluster, openApi, runHeadless } from '../../src/server/bridge/headless.ts';
import { ask } from '../../src/server/bridge/test-client.ts';

const REST_MS = 20_000;

/** Percent of a core that `kube-orrery serve` takes at rest, with a hundred watches open. */
export async function serveAtRest(): Promise<number> {
  const api = await openApi();
  runHeadless(createCluster({ seed: 1 }).outlive(), api.board, 1);
  const watches = await Promise.all(Array.from({ length: 100 }, () => ask(api, '/api/v1/pods?watch=true')));
  for (const watch of watches) watch.resume();
  // By then the garbage of the start has been collected.
  await sleep(REST_MS);
  const from = process.cpuUsage();
  await sleep(REST_MS);
  const { user, system } = process.cpuUsage(from);
  api.close();
  return (user + system) / 10 / REST_MS;
}
