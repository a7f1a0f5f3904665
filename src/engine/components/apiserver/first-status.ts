/**
 * In a busy cluster, a kubelet copies the first status of a replica from one that is already decoded. The server stores
 * such a copy without decoding and validating it again (docs/decisions/0008-replicas-and-batches.md).
 */
import type { Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { extended, without } from '../../api/share.ts';
import { arranged, statusEntry } from './managed-fields.ts';
import { fieldsOfKind, type Handling, unchanged, writerOf } from './server.ts';
import type { Write } from './write.ts';

/** The write that all stages would come to; undefined if one of them might have something to say. */
export function storeFirstStatus(handling: Handling, key: string, live: KubernetesObject): Write | undefined {
  const { request, info, user, journal, record } = handling;
  const sent = request.body as Pod;
  const pod = live as Pod;
  const { uid, resourceVersion, deletionTimestamp, managedFields } = pod.metadata;
  if (journal || deletionTimestamp !== undefined || user.node !== pod.spec.nodeName) return undefined;
  if (sent.metadata.resourceVersion !== resourceVersion || sent.metadata.uid !== uid) return undefined;
  const creator = managedFields?.length === 1 ? managedFields[0] : undefined;
  if (creator?.operation !== 'Update' || creator.subresource) return undefined;
  const { status } = sent;
  const entry = statusEntry(pod.status, status, fieldsOfKind(info.resource), writerOf(handling), 'v1');
  const metadata = without(pod.metadata, 'resourceVersion');
  metadata.managedFields = arranged([creator, entry]);
  const value = extended(pod, { metadata, status });
  if (record) {
    record.sent = sent;
    record.live = live;
    record.stages.push('mutating', 'validation', 'validating');
  }
  const operations = [{ op: 'put', key, value } as const];
  return { type: 'write', code: 200, compare: [unchanged(key, live)], operations, object: value, expires: false };
}
