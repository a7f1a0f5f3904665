/** The space quota and the NOSPACE alarm. Source: etcd-io/etcd server/storage/quota.go, server/etcdserver/apply */
import { type Effect, type Env, log } from '../../kernel/types.ts';
import type { AlarmRequest, EtcdReply, Operation } from './messages.ts';
import type { Command, Raft } from './raft/state.ts';
import { noteLittleRoom } from './shortcuts/overdue-writes.ts';
import { bytesOf, fileBytes } from './size.ts';
import type { EtcdState, Store } from './state.ts';

export const NO_SPACE = 'etcdserver: mvcc: database space exceeded';

const DEFAULT_QUOTA_BYTES = 2 * 1024 ** 3;
const LEASE_BYTES = 64;
/** With more room than this, any request fits, and the heartbeats of many hours do. */
const AMPLE_BYTES = 64 * 1024 ** 2;

/** Negative if there is no limit. */
export const quotaOf = ({ config }: Pick<EtcdState, 'config'>): number => config.quotaBytes || DEFAULT_QUOTA_BYTES;

const roomOf = (state: EtcdState): number =>
  quotaOf(state) < 0 ? Number.POSITIVE_INFINITY : quotaOf(state) - fileBytes(state.store);

export const hasAlarm = ({ alarms }: Store): boolean => alarms.length > 0;

/** What the member answers at this path if the alarm fails its check. `/livez` and `/readyz` do not look at it. */
export const failedHealth = (store: Store, path: string): string | undefined =>
  hasAlarm(store) && /^\/health(?!.*exclude=NOSPACE)/.test(path)
    ? '{"health":"false","reason":"ALARM NOSPACE"}'
    : undefined;

const isPut = (operation: Operation): operation is Operation & { op: 'put' } => operation.op === 'put';

/** Reads, deletions and compactions need none, so they go on under the alarm. */
export const needsSpace = (command: Command): boolean =>
  command.type === 'leaseGrant' || (command.type === 'txn' && !command.isOverdue && command.success.some(isPut));

/** Whether a request would take this member's file over its quota. */
export function exceedsQuota(state: EtcdState, env: Env, command: Command): boolean {
  const room = roomOf(state);
  if ((room > AMPLE_BYTES && !hasAlarm(state.store)) || !needsSpace(command)) return false;
  noteLittleRoom(env);
  if (command.type !== 'txn') return LEASE_BYTES >= room;
  return command.success.filter(isPut).reduce((sum, put) => sum + bytesOf(put), 0) >= room;
}

/** Whether a write that another member has taken has filled this one, while nobody has raised the alarm. */
export const hasOverflowed = (state: EtcdState): boolean => roomOf(state) <= 0 && !hasAlarm(state.store);

/** What a member proposes when it is full; undefined if its alarm is raised already. */
export function alarmOf({ store, raft }: EtcdState): AlarmRequest | undefined {
  const { id } = raft as Raft;
  return store.alarms.includes(id) ? undefined : { type: 'alarm', requestId: 0, raisedBy: id };
}

/** Raises one member's alarm, or disarms all. */
export function applyAlarm(state: EtcdState, { requestId, raisedBy }: AlarmRequest, effects: Effect[]): EtcdReply {
  const { store } = state;
  if (raisedBy === undefined) store.alarms = [];
  else if (!store.alarms.includes(raisedBy)) {
    store.alarms = [...store.alarms, raisedBy];
    const line = `{"level":"warn","ts":"{iso}","msg":"message exceeded backend quota; raising alarm","quota-size-bytes":${quotaOf(state)},"error":"etcdserver: no space"}`;
    if (raisedBy === state.raft?.id) effects.push(log(line));
  }
  return { type: 'alarmResponse', reply: true, requestId };
}
