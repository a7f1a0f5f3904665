/** The taints with which the autoscaler marks nodes. Source: cluster-autoscaler/utils/taints/taints.go */

import type { Node, Taint } from '../../../../model/api/generated/types.ts';
import { DELETION_CANDIDATE, TO_BE_DELETED } from '../../../../model/machines/autoscaler-taints.ts';
import type { Call } from '../../../api/client/messages.ts';
import { patching, pathOf } from '../../../api/client/writes.ts';
import { EPOCH_SECONDS } from '../../../api/time.ts';

export type Mark = typeof DELETION_CANDIDATE | typeof TO_BE_DELETED;

const isMark = (key: string): key is Mark => key === DELETION_CANDIDATE || key === TO_BE_DELETED;

/** A new node would not have it. */
export const isTemporaryTaint = (key: string): boolean =>
  isMark(key) ||
  /^(node|node\.cloudprovider)\.kubernetes\.io\/|^(ignore|startup|status)-taint\.cluster-autoscaler\.kubernetes\.io\//.test(
    key,
  );

export function markOf({ spec }: Node): Mark | undefined {
  const keys = spec.taints?.map(({ key }) => key).filter(isMark) ?? [];
  return keys.includes(TO_BE_DELETED) ? TO_BE_DELETED : keys[0];
}

/** The call that leaves the node with this mark or with none. A node that is to be deleted is cordoned too. */
export function marking(node: Node, mark: Mark | undefined, wallNow: number): Call {
  const taints: Taint[] = node.spec.taints?.filter(({ key }) => !isMark(key)) ?? [];
  const value = String(EPOCH_SECONDS + Math.floor(wallNow / 1000));
  if (mark) taints.push({ key: mark, value, effect: mark === TO_BE_DELETED ? 'NoSchedule' : 'PreferNoSchedule' });
  return patching(pathOf(node), {
    metadata: { resourceVersion: node.metadata.resourceVersion },
    spec: {
      taints: taints.length > 0 ? taints : null,
      ...(markOf(node) === TO_BE_DELETED && { unschedulable: null }),
      ...(mark === TO_BE_DELETED && { unschedulable: true }),
    },
  });
}
