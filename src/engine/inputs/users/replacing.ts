/** Requests that a workload sends go on when its pod is replaced. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { workloadKeyOf } from '../../../model/pods/workload-key.ts';
import type { Site } from '../../packets/site.ts';
import type { Users } from './state.ts';

const canSend = (pod: Pod | undefined): boolean =>
  pod?.status?.phase === 'Running' && pod.metadata.deletionTimestamp === undefined;

export function replaceSender(users: Users, site: Site): void {
  const { from, fromWorkload } = users.spec;
  if (from === undefined || fromWorkload === undefined) return;
  const { kind, namespace, name } = splitKey(from);
  if (kind !== 'Pod' || canSend(site.get('Pod', namespace, name) as Pod | undefined)) return;
  const pods = (site.list('Pod', namespace) as Pod[]).filter((pod) => workloadKeyOf(pod) === fromWorkload);
  const [next] = pods.filter(canSend).map(keyIn).sort();
  if (next === undefined) return;
  users.spec = { ...users.spec, from: next };
  users.connection = null;
  delete users.pool;
  delete users.known;
}
