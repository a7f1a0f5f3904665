/**
 * A busy cluster's components write many objects of one kind at nearly the same time. Those writes travel to etcd in one
 * message, and come back in one (docs/decisions/0008-replicas-and-batches.md).
 */

import { kinds } from '../../api/kinds/index.ts';
import { mapped } from '../../api/share.ts';
import { folderOf } from '../../api/storage-keys.ts';
import { type Effect, send, timer } from '../../kernel/types.ts';
import type { Compare, Operation, TxnRequest } from '../etcd/messages.ts';
import { ask, etcdOf, waitingFor } from './etcd-requests.ts';
import type { Handling } from './server.ts';
import type { ApiServerState, Batched } from './state.ts';
import type { Write } from './write.ts';

export const BATCH = 'batch';
/** Requests that leave a client together arrive within this time. */
const BURST_MS = 5;
/** Pods start one by one, and their kubelets have already held back the first status for much longer. */
const FIRST_STATUS_MS = 250;
const MAX_WRITES = 100;

/** Adds a write to the next batch; undefined if it has to go by itself. */
export function addToBatch(handling: Handling, write: Write): Effect[] | undefined {
  const { state, env, info, user, attempt, warnings } = handling;
  if (env.periodic || attempt > 0 || state.etcdLost || !env.backlog?.isBusy || !user.name.startsWith('system:'))
    return undefined;
  const { operations, compare } = write;
  const { op, key } = operations[0] as Operation;
  if (op !== 'put' || operations.length > 1 || compare.length !== 1 || compare[0]?.key !== key) return undefined;
  if (write.expires || write.thenDelete || write.next || write.series) return undefined;
  const id = ask(state, waitingFor(handling, write, warnings));
  const count = state.batch.push({ id, cause: env.messageId });
  const isFirstStatus = info.resource === kinds.pods && info.verb === 'update' && user.node !== undefined;
  const afterMs = count >= MAX_WRITES ? 0 : isFirstStatus ? FIRST_STATUS_MS : BURST_MS;
  if (count > 1 && state.batchAt <= env.now + afterMs) return [];
  state.batchAt = env.now + afterMs;
  return [timer(BATCH, afterMs)];
}

/** Sends one transaction for each folder. A second write of a key begins another, as it has to see the first. */
export function sendBatch(state: ApiServerState): Effect[] {
  const { batch } = state;
  state.batch = [];
  // What still waits is sent when etcd is back.
  if (state.etcdLost) return [];
  const all: Part[] = [];
  const open = new Map<string, Part>();
  for (const one of batch) {
    const waiting = state.waiting.get(one.id);
    if (waiting?.wait !== 'txn') continue;
    const operation = waiting.write.operations[0] as Operation;
    const folder = folderOf(operation.key);
    let part = open.get(folder);
    if (part === undefined || part.keys.has(operation.key)) {
      part = { keys: new Set(), writes: [], compare: [], success: [] };
      open.set(folder, part);
      all.push(part);
    }
    part.keys.add(operation.key);
    part.writes.push(one);
    part.compare.push(waiting.write.compare[0] as Compare);
    part.success.push(operation);
  }
  return mapped(all, ({ writes, compare, success }) => {
    const causes = mapped(writes, ({ cause }) => cause);
    const requestId = ask(state, { wait: 'batch', writes });
    const body: TxnRequest = { type: 'txn', compare, success, failure: [], requestId, causes };
    return send(etcdOf(state), body, { cause: causes[0], also: causes.slice(1) });
  });
}

interface Part {
  readonly keys: Set<string>;
  readonly writes: Batched[];
  readonly compare: Compare[];
  readonly success: Operation[];
}

/** Does something for each write of a batch, as a consequence of its own request. */
export function forEachWrite(writes: readonly Batched[], act: (id: number, place: number) => Effect[]): Effect[] {
  const effects: Effect[] = [];
  writes.forEach(({ id, cause }, place) => {
    for (const effect of act(id, place))
      effects.push(
        effect.effect === 'send' ? send(effect.to, effect.body, { delayMs: effect.delayMs, cause }) : effect,
      );
  });
  return effects;
}
