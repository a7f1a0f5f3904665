import type { Lease } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Env } from '../../kernel/types.ts';
import { NO_TIME, timeOf, toRFC3339Micro } from '../time.ts';

/** The name of the heartbeat that renews a Lease. */
export const leaseHeartbeat = (namespace: string | undefined, name: string): string => `lease/${namespace}/${name}`;

/** A Lease as its readers see it: with the time of its last renewal, even if that was skipped and so never stored. */
export function withSkippedRenewal(
  object: KubernetesObject,
  { heartbeats }: Pick<Env, 'heartbeats'>,
): KubernetesObject {
  if (heartbeats === undefined || object.kind !== 'Lease' || object.apiVersion !== 'coordination.k8s.io/v1')
    return object;
  const lease = object as Lease;
  const skippedAt = heartbeats.skippedAt(leaseHeartbeat(lease.metadata.namespace, lease.metadata.name));
  // The time of the last write counts too, because a holder with a wrong clock writes an earlier `renewTime`.
  const times = [lease.spec?.renewTime, ...(lease.metadata.managedFields ?? []).map(({ time }) => time)];
  if (times.some((time) => skippedAt <= (timeOf(time) ?? NO_TIME))) return object;
  return { ...lease, spec: { ...lease.spec, renewTime: toRFC3339Micro(skippedAt) } } as Lease;
}
