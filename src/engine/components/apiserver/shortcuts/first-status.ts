import type { Pod } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { decode } from '../../../api/kinds/decode.ts';
import { extended } from '../../../api/share.ts';
import { arranged, statusEntry, withEntries } from '../managed-fields.ts';
import { fieldsOfKind, type Handling, putting, writerOf } from '../server.ts';
import type { Write } from '../write.ts';

const NO_QUOTA = { compare: [], operations: [] };

/**
 * The write that merging, admitting and validating a pod's first status would come to in a busy cluster; undefined if one
 * of those stages might have something to say.
 */
export function storeFirstStatus(handling: Handling, key: string, live: KubernetesObject): Write | undefined {
  const { request, info, user, journal, record } = handling;
  const { metadata, spec, status: before } = live as Pod;
  const { status, version } = request.firstStatus ?? {};
  if (status === undefined || journal || user.node !== spec.nodeName) return undefined;
  const [creator, other] = metadata.managedFields ?? [];
  if (Number(metadata.resourceVersion) !== version || other || creator?.operation !== 'Update' || creator.subresource)
    return undefined;
  const decoded = decode(info.resource, extended(live, { status }), { prior: live, isImmutable: true });
  if ('status' in decoded) return undefined;
  const pod = decoded.object as Pod;
  if (record) {
    Object.assign(record, { sent: pod, live });
    record.stages.push('mutating', 'validation', 'validating', 'storage');
  }
  const entry = statusEntry(before, pod.status, fieldsOfKind(info.resource), writerOf(handling), 'v1');
  return putting(handling, 200, key, live, withEntries(pod, arranged([creator, entry])), NO_QUOTA);
}
