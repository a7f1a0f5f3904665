/** Measures `kube-orrery drill` as its users run it. */

import { inReplay } from '../../src/headless/pictures.ts';
import { drill } from '../../src/own-app/report/run.ts';
import { boutique } from './apps.ts';
import { commandSeconds } from './render.ts';

/** CPU seconds for the 19 failures of Online Boutique on three nodes. */
export const drillSeconds = (): number =>
  commandSeconds(['drill', '-', '--no-remedies', '--rate', '20'], boutique('shop'));

/** CPU time per failure with all twelve rollouts, divided by that with the first third of them. In proportion, it is 1. */
export const drillGrowth = (): Promise<number> =>
  inReplay(async (replay) => {
    await replay.create({ seed: 1, workers: 3, shortcuts: true });
    const text = boutique('default')
      .map((object) => JSON.stringify(object))
      .join('\n---\n');
    await Promise.all([replay.input({ act: 'apply', text }), replay.pass(5000)]);
    const times: number[] = [];
    const note = (): number => times.push(process.cpuUsage().user + process.cpuUsage().system);
    for await (const _ of drill(replay, { kinds: ['rollout'], skipsRemedies: true })) note();
    note();
    const perFailure = (count: number): number => ((times[count] ?? 0) - (times[0] ?? 0)) / count;
    return perFailure(times.length - 1) / perFailure(Math.round((times.length - 1) / 3));
  });
