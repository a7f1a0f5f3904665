import { afterEach, expect, it, vi } from 'vitest';
import { createCluster, runHeadless } from './headless.ts';
import { Switchboard } from './switchboard.ts';

afterEach(() => void vi.restoreAllMocks());

it('a cluster catches up with the time that a busy computer has made it miss', async () => {
  const cluster = createCluster({ seed: 1, workers: 1 });
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  const stop = runHeadless(cluster, new Switchboard(), 1);
  const before = cluster.now;
  clock.mockReturnValue(30_000);
  await vi.waitFor(() => expect(cluster.now - before).toBe(30_000), { timeout: 60_000 });
  stop();
});
