// The rows `experiments-shop` and `experiments-boutique`: what the page finds out in copies of a cluster that has users.

import { createCluster, Lookahead, perform, type SimulatedCluster } from '../../src/engine/index.ts';
import type { Act } from '../../src/model/protocol/act.ts';
import { boutique } from './apps.ts';
import { breaking, SCALING, SHOP, USERS } from './shop.mjs';

const typed = (line: string): Act => ({ act: 'type', terminal: '1', text: `${line}\n` });

/** Three actions. Each gets an answer, a story that leads to it and, a minute later, a forecast with the change to blame. */
export function experimentsOn(app: string, cpuSeconds: () => () => number): Record<string, number> {
  const start = clusterWith(app);
  const acts: Act[] = [
    typed(SCALING),
    typed(breaking(app)),
    { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker3' } },
  ];
  const spent = { answers: 0, stories: 0, forecasts: 0 };
  const timed = <Result>(what: keyof typeof spent, work: () => Result): Result => {
    const stop = cpuSeconds();
    const result = work();
    spent[what] += stop();
    return result;
  };
  for (const act of acts) {
    const cluster = start.fork();
    const step = { at: cluster.now, after: cluster.kernel.delivered, input: act };
    const answer = timed('answers', () => finish(cluster.answerTo([step])));
    perform(cluster, act);
    timed('stories', () => new Lookahead(cluster.fork(), 'gist', undefined, answer).goOn(() => false));
    cluster.advance(60_000);
    timed('forecasts', () => finish(cluster.forecast()));
  }
  return { seconds: spent.answers + spent.stories + spent.forecasts, ...spent };
}

function clusterWith(app: string): SimulatedCluster {
  const cluster = createCluster({ seed: 1, workers: 3, version: '1.36' });
  if (app === 'shop') perform(cluster, typed(SHOP));
  else cluster.apply(boutique('default'));
  cluster.advance(110_000);
  cluster.ask(USERS);
  cluster.advance(10_000);
  return cluster;
}

function finish<Result>(work: Generator<unknown, Result>): Result {
  for (let step = work.next(); ; step = work.next()) if (step.done) return step.value;
}
