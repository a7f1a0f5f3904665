/** A long session of free play, as the worker has it: the shop with its customers, and an action every 40 seconds. */
import { DEFAULT_CLUSTER } from '../../src/model/runs/run-start.ts';
import { readRun } from '../../src/runs/file/run-file.ts';
import type { Measured, OwnUnit } from './figures.ts';
import { ACTION_EVERY_MS, ACTIONS, actionOf } from './long-session.mjs';
import { Worker } from './worker.ts';

const PAUSED = { playing: false, speed: 'story' } as const;

/** The heap that the run takes every 20 minutes, and how long a new worker needs to show it again. */
export function longRun(): Measured {
  const figures: Record<string, number | OwnUnit> = {};
  const before = heapMb();
  const worker = new Worker();
  const empty = cpuMsOf(() => worker.send({ type: 'create', options: DEFAULT_CLUSTER, ...PAUSED }));
  worker.send({ type: 'create', options: DEFAULT_CLUSTER, hasShop: true, ...PAUSED });
  worker.send({ type: 'freePlay', isOn: true, isBrisk: true });
  worker.send({ type: 'answers', isOn: true });
  for (let done = 1; done <= ACTIONS; done++) {
    worker.send(actionOf(done), { type: 'pause' });
    worker.send({ type: 'advance', ms: ACTION_EVERY_MS });
    const minute = (done * ACTION_EVERY_MS) / 60_000;
    if (minute % 20 === 0) figures[`heap-at-minute-${minute}`] = heapMb() - before;
  }
  const point = worker.ask({ ask: 'resumePoint', record: { messages: [], captions: [], marks: [] } }) ?? undefined;
  const text = JSON.stringify(worker.ask({ ask: 'ownRun', isQuick: true })?.run);
  const reopened = cpuMsOf(() => new Worker().send({ type: 'load', run: readRun(text), resumePoint: point }));
  return {
    ...figures,
    'open-empty': { value: empty, unit: 'CPU ms' },
    reopen: { value: reopened, unit: 'CPU ms' },
    stored: { value: (text.length + (point?.length ?? 0)) / 1e6, unit: 'MB' },
  };
}

function heapMb(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed / 1e6;
}

function cpuMsOf(work: () => void): number {
  const began = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(began);
  return (user + system) / 1_000;
}
