import type { Pod } from '../../../../model/api/generated/types.ts';
import type { SecondTally, UsersView } from '../../../../model/cluster.ts';
import { splitKey } from '../../../../model/keys.ts';
import type { PastRequest } from '../../../../model/pictures/past.ts';
import { mainUsers } from '../../../../model/requests.ts';
import { percentServed } from '../../../../model/served.ts';
import { percentNow } from '../../../../model/tallies.ts';
import { virtualTime } from '../../../../scene/kit/api-time.ts';
import type { Mirror } from '../../../session/mirror.ts';
import { conditionOf } from './conditions.ts';
import type { AppLine } from './line.ts';

/** Services whose users get no answer, or not always. `past` are the main users' latest requests, if a picture judges by them. */
export function unanswered(mirror: Mirror, past?: readonly PastRequest[]): readonly AppLine[] {
  return mirror.users.flatMap((users) => {
    const counted = percentNow(users.isScript ? sinceReady(users, mirror) : users.seconds) ?? 100;
    const isPictured = past && counted < 100 && users === mainUsers(mirror.users);
    return lineOf(users, isPictured ? percentServed(mirror, past, counted) : counted) ?? [];
  });
}

/** Start-up scripts and probes try until they succeed, and a pod that does not get ready has a line of its own. */
function sinceReady({ name, seconds }: UsersView, mirror: Mirror): readonly SecondTally[] {
  const pod = mirror.object<Pod>(name);
  const ready = conditionOf(pod?.status?.conditions, 'Ready');
  const since = ready?.status === 'True' ? virtualTime(ready.lastTransitionTime) : undefined;
  return seconds.filter(({ at }) => since !== undefined && at > since);
}

function lineOf(
  { name, spec, service, endpoints, isAsking, failure }: UsersView,
  percent: number,
): AppLine | undefined {
  if (!isAsking || percent === 100) return undefined;
  const silent = endpoints.find(({ lately, newest }) => lately.sent > 0 && newest?.answered === 0);
  const app = service === undefined ? spec.to : splitKey(service).name;
  const isBlocked = failure?.because === 'policy' && spec.from?.startsWith('Pod/');
  return {
    of: `users ${name}`,
    to: silent === undefined ? (service ?? '') : `Node//${silent.node}`,
    state: isBlocked ? 'blocked' : 'fails',
    failure,
    brief: isBlocked
      ? { say: 'app-cut-off', service: app, app: splitKey(spec.from ?? '').name }
      : { say: 'app-answers', app, percent },
    why: { say: 'requests-lost', ...(silent !== undefined && { address: silent.address, node: silent.node }) },
  };
}
