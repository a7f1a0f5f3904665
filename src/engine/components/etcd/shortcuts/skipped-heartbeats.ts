/** What a member does in place of the heartbeats that a quiet cluster skips (kernel/heartbeats.ts). */
import type { Env } from '../../../kernel/types.ts';
import { ELECTION_TICKS, type Raft, TICK_MS, tickOf } from '../raft/state.ts';
import type { EtcdState } from '../state.ts';

const heartbeatOf = (leader: string): string => `raft/${leader}`;

/** True if the leader need not send this tick's heartbeats. It then counts them as answered. */
export function skipsHeartbeats(raft: Raft, { heartbeats, now }: Env): boolean {
  if (raft.role !== 'leader' || !heartbeats?.skip(heartbeatOf(raft.id), isInStep(raft, now))) return false;
  for (const id of raft.others) {
    raft.heard[id] = now;
    const progress = raft.progress[id];
    if (progress) progress.active = true;
  }
  return true;
}

/** Every other member has the whole log and has lately answered, and nothing waits for a heartbeat. */
function isInStep({ others, progress, heard, log, reads, transferee }: Raft, now: number): boolean {
  if (reads.length > 0 || transferee !== '') return false;
  return others.every(
    (id) =>
      progress[id]?.state === 'replicate' &&
      progress[id].match === log.last &&
      now - (heard[id] ?? Number.NEGATIVE_INFINITY) < (ELECTION_TICKS * TICK_MS) / 2,
  );
}

/** Before a follower checks its election timeout, it counts the heartbeats that its leader has skipped. */
export function hearSkippedHeartbeats(raft: Raft, { heartbeats }: Env): void {
  if (heartbeats === undefined || raft.role !== 'follower' || raft.leader === '') return;
  const at = heartbeats.skippedAt(heartbeatOf(raft.leader));
  if (at <= (raft.heard[raft.leader] ?? Number.NEGATIVE_INFINITY)) return;
  raft.heard[raft.leader] = at;
  raft.heardTick = Math.max(raft.heardTick, tickOf(raft, at));
}

/** How much longer a lease lives, because its client has skipped a renewal of its only key. */
export function extensionOf({ store }: EtcdState, lease: string, { heartbeats, now }: Env): number {
  const keys = store.keys.keysBy('lease', lease);
  const [key] = keys;
  if (heartbeats === undefined || key === undefined || keys.size > 1) return 0;
  return Math.max(0, heartbeats.skippedAt(key) + (store.leases.get(lease)?.ttlMs ?? 0) - now);
}
