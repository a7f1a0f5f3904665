/**
 * A controller does not sync a key while its caches lack what it has written for that key. Upstream retries with
 * back-off, and the event of the write brings the key back sooner, so here the key only waits for that event.
 * Source: pkg/controller/util/consistency/consistency.go
 */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { isSuccess } from '../../api/client/messages.ts';
import type { ClientState } from '../../api/client/state.ts';
import { add, type Queued } from '../../api/client/workqueue.ts';
import { defineTable } from '../../kernel/table.ts';
import type { Controller } from './controller.ts';
import type { ControllerState, Round, UnseenWrites } from './state.ts';

const newUnseen = defineTable<UnseenWrites>('controllers/unseen-writes');

const hasReached = ({ informers }: ClientState, informer: string, version: number): boolean =>
  Number(informers[informer]?.resourceVersion) >= version;

/** Remembers the writes of a finished round that the caches do not have yet. Deletions do not count. */
export function noteWrites(
  { awaitsWrites }: Controller,
  own: ControllerState,
  client: ClientState,
  key: string,
  round: Round,
): void {
  round.answers.forEach((answer, i) => {
    if (!answer || !isSuccess(answer) || round.methods[i] === 'GET' || round.methods[i] === 'DELETE') return;
    const { kind, metadata } = answer.body as KubernetesObject;
    const informer = awaitsWrites?.[kind];
    if (informer === undefined) return;
    const version = Number(metadata.resourceVersion);
    if (hasReached(client, informer, version)) return;
    own.unseen ??= newUnseen();
    const versions = own.unseen.get(key)?.versions;
    if (version > (versions?.[informer] ?? 0)) own.unseen.set(key, { versions: { ...versions, [informer]: version } });
  });
}

/** Puts the sync of a key off if its writes have not been seen yet, and says whether it did. */
export function postponeSync({ unseen }: ControllerState, key: string, cause: Queued): boolean {
  const writes = unseen?.get(key);
  if (writes === undefined) return false;
  if (writes.waiting?.periodic !== false) unseen?.set(key, { versions: writes.versions, waiting: cause });
  return true;
}

/** Forgets the writes that have reached the caches, and queues the keys that were waiting for them. */
export function releaseSeen({ unseen, queue }: ControllerState, client: ClientState): void {
  for (const [key, { versions, waiting }] of unseen?.entries() ?? []) {
    if (!Object.entries(versions).every(([informer, version]) => hasReached(client, informer, version))) continue;
    unseen?.delete(key);
    if (waiting) add(queue, key, waiting);
  }
}
