/** A long session of free play, as the worker has it: the shop with its customers, and an action every 40 seconds. */
import '../../src/engine/index.ts';
import type { FromWorker, ToWorker } from '../../src/model/channel/messages.ts';
import type { Query, QueryAnswers } from '../../src/model/channel/query.ts';
import { DEFAULT_CLUSTER } from '../../src/model/runs/run-start.ts';
import { readRun } from '../../src/runs/file/run-file.ts';
import { Host } from '../../src/worker/host.ts';
import type { Measured, OwnUnit } from './figures.ts';
import { ACTION_EVERY_MS, ACTIONS, actionOf } from './long-session.mjs';

const PAUSED = { playing: false, speed: 'story' } as const;

/** A host that measures its work with the real clock, and never waits for a timer. */
class Worker {
  readonly #due: (() => void)[] = [];
  readonly #last = new Map<FromWorker['type'], FromWorker>();
  readonly #host = new Host(
    (message) => this.#last.set(message.type, message),
    { now: () => performance.now(), after: (_, call) => void this.#due.push(call) },
    { outlives: true },
  );

  send(...messages: ToWorker[]): void {
    for (const message of messages) this.#host.receive(message);
    while (this.#due.length > 0) this.#due.shift()?.();
    const stopped = this.#last.get('stopped');
    if (stopped?.type === 'stopped') throw new Error(stopped.message);
  }

  ask<Q extends Query>(query: Q): QueryAnswers[Q['ask']] {
    this.send({ type: 'query', id: 0, query });
    const said = this.#last.get('answer');
    return (said?.type === 'answer' ? said.answer : undefined) as QueryAnswers[Q['ask']];
  }
}

/** The heap that the run takes every 20 minutes, and how long a new worker needs to show it again. */
export function longRun(): Measured {
  const figures: Record<string, number | OwnUnit> = {};
  const before = heapMb();
  const worker = new Worker();
  const empty = cpuMsOf(() => worker.send({ type: 'create', options: DEFAULT_CLUSTER, ...PAUSED }));
  worker.send({ type: 'create', options: DEFAULT_CLUSTER, hasShop: true, ...PAUSED });
  worker.send({ type: 'freePlay', isOn: true, isBrisk: true });
  for (let done = 1; done <= ACTIONS; done++) {
    worker.send(actionOf(done), { type: 'pause' });
    while (worker.ask({ ask: 'lastAnswer' })?.isDone === false);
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
