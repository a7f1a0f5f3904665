// The rows `experiments-shop` and `experiments-boutique`: what the worker finds out in copies of a cluster that has users.

import type { Act } from '../../src/model/protocol/act.ts';
import { boutique } from './apps.ts';
import { breaking, SCALING, SHOP, USERS } from './shop.mjs';
import { Worker } from './worker.ts';

const typed = (line: string): Act => ({ act: 'type', terminal: '1', text: `${line}\n` });

/**
 * Three actions. Each gets its story and its answer and, a minute later, a forecast with the change to blame. `firstStep`
 * and `answer` are the longest times until the page had those.
 */
export function experimentsOn(app: string, cpuSeconds: () => () => number): Record<string, number> {
  const acts: Act[] = [
    typed(SCALING),
    typed(breaking(app)),
    { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker3' } },
  ];
  const spent = { stories: 0, forecasts: 0, firstStep: 0, answer: 0 };
  for (const input of acts) {
    const worker = workerWith(app);
    worker.send({ type: 'answers', isOn: true });
    const sinceAct = cpuSeconds();
    const seen: { firstStep?: number; answer?: number } = {};
    worker.listen = (message) => {
      if (message.type === 'story' && message.beats.length > 0) seen.firstStep ??= sinceAct();
      if (message.type === 'answered' && message.answer) seen.answer = sinceAct();
    };
    worker.send({ type: 'input', id: 0, input });
    spent.stories += sinceAct();
    spent.firstStep = Math.max(spent.firstStep, seen.firstStep ?? Number.NaN);
    spent.answer = Math.max(spent.answer, seen.answer ?? Number.NaN);
    worker.listen = undefined;
    worker.send({ type: 'advance', ms: 60_000 });
    const sinceMinute = cpuSeconds();
    worker.send({ type: 'forecast', round: 1, isWanted: true });
    spent.forecasts += sinceMinute();
  }
  return { seconds: spent.stories + spent.forecasts, ...spent };
}

function workerWith(app: string): Worker {
  const worker = new Worker();
  const manifests = boutique('default').map((one) => JSON.stringify(one));
  const input: Act = app === 'shop' ? typed(SHOP) : { act: 'apply', text: manifests.join('\n---\n') };
  worker.send({ type: 'create', options: { seed: 1, workers: 3, version: '1.36' }, playing: false, speed: 10 });
  worker.send({ type: 'input', id: 0, input }, { type: 'advance', ms: 110_000 });
  worker.send({ type: 'input', id: 0, input: { act: 'ask', users: USERS } }, { type: 'advance', ms: 10_000 });
  worker.send({ type: 'speed', speed: 'story' });
  return worker;
}
