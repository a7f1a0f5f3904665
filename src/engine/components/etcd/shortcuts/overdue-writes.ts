/** etcd's side of the Events that a busy cluster defers (kernel/backlog.ts). */
import type { Env } from '../../../kernel/types.ts';
import type { Command } from '../raft/state.ts';
import type { EtcdState } from '../state.ts';

/** Events leave the backlog only when they are stored, so that a request that fails loses none. */
export function noteApplied(env: Env, command: Command): void {
  if (command.type !== 'txn' || command.deferred === undefined) return;
  for (const subject of command.deferred.subjects) env.backlog?.markWritten(subject, command.deferred.lastId);
}

/** Deferred Events are lost with the data that they belong to. */
export function noteStart({ raft, store, isNewData }: EtcdState, { backlog }: Env): void {
  if (raft && (isNewData || (store.keys.size === 0 && raft.others.length === 0)))
    for (const subject of backlog?.subjects() ?? []) backlog?.markWritten(subject);
}

/** Renewals of Leases and Events take space and may be refused, so none may be left out near the quota. */
export function noteLittleRoom({ heartbeats, backlog }: Env): void {
  heartbeats?.interrupt();
  backlog?.watch();
}
