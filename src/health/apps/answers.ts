import type { Mirror } from '../../mirror/mirror.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { UsersView } from '../../model/cluster.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { unansweredOf } from '../../model/traffic/tallies.ts';
import { virtualTime } from '../../scene/kit/api-time.ts';
import { conditionOf } from './conditions.ts';
import type { AppFact, AppLine } from './line.ts';

/** Services whose users get no answer, or not always. */
export const unanswered = (mirror: Mirror): readonly AppLine[] =>
  mirror.users.flatMap((users) => (users.isScript && !hasFailedSinceReady(users, mirror) ? [] : (lineOf(users) ?? [])));

/** Start-up scripts and probes try until they succeed, and a pod that does not get ready has a line of its own. */
function hasFailedSinceReady({ name, seconds }: UsersView, mirror: Mirror): boolean {
  const pod = mirror.object<Pod>(name);
  const ready = conditionOf(pod?.status?.conditions, 'Ready');
  const since = ready?.status === 'True' ? virtualTime(ready.lastTransitionTime) : undefined;
  return seconds.some((second) => since !== undefined && second.at > since && unansweredOf(second) > 0);
}

function lineOf({ name, spec, service, endpoints, isAsking, failure, served }: UsersView): AppLine | undefined {
  if (!isAsking || served === undefined || served.percent === 100) return undefined;
  const { percent, failingCall, errorStatus } = served;
  const silent = endpoints.find(({ lately, newest }) => lately.sent > 0 && newest?.answered === 0);
  const app = service === undefined ? spec.to : splitKey(service).name;
  const isBlocked = failure?.because === 'policy' && spec.from?.startsWith('Pod/');
  const why: AppFact = failingCall
    ? { say: 'call-fails', service: splitKey(failingCall).name }
    : errorStatus
      ? { say: 'requests-get-error', status: errorStatus }
      : { say: 'requests-lost', ...(silent !== undefined && { address: silent.address, node: silent.node }) };
  return {
    of: `users ${name}`,
    to: silent === undefined ? (service ?? '') : `Node//${silent.node}`,
    state: isBlocked ? 'blocked' : 'fails',
    failure,
    brief: isBlocked
      ? { say: 'app-cut-off', service: app, app: splitKey(spec.from ?? '').name }
      : { say: 'app-answers', app, percent },
    why,
  };
}
