/** How large a member's database is. Values are never encoded, so their sizes are estimates. */
import { sizeOf } from '../../os/shell/bulk.ts';
import type { KeyValue } from './messages.ts';
import type { Store } from './state.ts';

/** The file grows by whole pages, and an empty one has five. */
const PAGE_BYTES = 4096;
const EMPTY_BYTES = 5 * PAGE_BYTES;
/** What is stored with each version of a key. Source: etcd-io/etcd server/storage/quota.go (kvOverhead) */
const VERSION_BYTES = 256;
const FIELD_BYTES = 8;
const LIST_ITEM_BYTES = 200;
/** Nearly all writes of a busy cluster are of these kinds, so the items of their lists are only counted. */
const OFTEN_WRITTEN: ReadonlySet<string | undefined> = new Set([
  'Pod',
  'Event',
  'Lease',
  'Node',
  'EndpointSlice',
  'Endpoints',
  'ReplicaSet',
  'Deployment',
]);

/** What one version of a key takes. */
export const bytesOf = ({ key, value, isOverdue }: Pick<KeyValue, 'key' | 'value' | 'isOverdue'>): number =>
  isOverdue ? 0 : VERSION_BYTES + key.length + valueBytes(value, OFTEN_WRITTEN.has(value.kind));

function valueBytes(value: unknown, isRough: boolean): number {
  if (typeof value === 'string') return isRough ? value.length : sizeOf(value);
  if (typeof value !== 'object' || value === null) return 0;
  if (isRough && Array.isArray(value)) return value.length * LIST_ITEM_BYTES;
  let bytes = 0;
  for (const name in value) {
    const inner = (value as Record<string, unknown>)[name];
    // The entries of managedFields are worked out only when somebody reads them.
    if (inner !== undefined) bytes += FIELD_BYTES + valueBytes(inner, isRough || name === 'managedFields');
  }
  return bytes;
}

/** The size of all keys, and of their versions since the last compaction. */
function dataBytesOf(store: Store): number {
  if (store.dataBytes) return store.dataBytes;
  let bytes = 0;
  for (const kv of store.keys.values()) bytes += bytesOf(kv);
  for (const events of store.log.values()) for (const { prev } of events) bytes += prev ? bytesOf(prev) : 0;
  return bytes;
}

/** Counts what is about to be added to the store, or with a negative number removed. The file never shrinks by itself. */
export function countBytes(store: Store, bytes: number): void {
  const before = dataBytesOf(store);
  store.dataBytes = before + bytes;
  store.peakBytes = Math.max(store.peakBytes, before, before + bytes);
}

const inPages = (bytes: number): number => EMPTY_BYTES + Math.ceil(bytes / PAGE_BYTES) * PAGE_BYTES;

export const bytesInUse = (store: Store): number => inPages(dataBytesOf(store));

/** The size of the file, with the pages that compactions have freed. */
export const fileBytes = (store: Store): number => inPages(store.peakBytes || dataBytesOf(store));

/** Gives the free pages back. */
export function defragment(store: Store): void {
  store.peakBytes = dataBytesOf(store);
}
