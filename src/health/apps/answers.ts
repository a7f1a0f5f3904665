import type { Mirror } from '../../mirror/mirror.ts';
import type { Pod, Service } from '../../model/api/generated/types.ts';
import { controllerOf } from '../../model/api/object.ts';
import type { UsersView } from '../../model/cluster.ts';
import { keyOf, splitKey } from '../../model/objects/keys.ts';
import { calledService, endpointsOf } from '../../model/traffic/requests.ts';
import { unansweredOf } from '../../model/traffic/tallies.ts';
import type { EndpointTally } from '../../model/views/users.ts';
import { virtualTime } from '../../scene/kit/api-time.ts';
import { conditionOf } from './conditions.ts';
import type { AppFact, AppLine } from './line.ts';
import { whyAlone } from './services.ts';

/** Services whose users get no answer, or not always. */
export const unanswered = (mirror: Mirror): readonly AppLine[] =>
  mirror.users.flatMap((users) =>
    users.isScript && !hasFailedSinceReady(users, mirror) ? [] : (lineOf(users, mirror) ?? []),
  );

/** Start-up scripts and probes try until they succeed, and a pod that does not get ready has a line of its own. */
function hasFailedSinceReady({ name, seconds }: UsersView, mirror: Mirror): boolean {
  const pod = mirror.object<Pod>(name);
  const ready = conditionOf(pod?.status?.conditions, 'Ready');
  const since = ready?.status === 'True' ? virtualTime(ready.lastTransitionTime) : undefined;
  return seconds.some((second) => since !== undefined && second.at > since && unansweredOf(second) > 0);
}

function lineOf(users: UsersView, mirror: Mirror): AppLine | undefined {
  const { name, spec, endpoints, isAsking, failure, served } = users;
  if (!isAsking || served === undefined || served.percent === 100) return undefined;
  const { percent, failingCall, errorStatus } = served;
  const silent = endpoints.find(({ lately, newest }) => lately.sent > 0 && newest?.answered === 0);
  const caller = spec.from?.startsWith('Pod/') ? workloadNameOf(spec.from, mirror) : undefined;
  const service = caller && mirror.object(calledService(users)) ? calledService(users) : users.service;
  const app = service === undefined ? (spec.host ?? spec.to) : splitKey(service).name;
  const isBlocked = failure?.because === 'policy' && caller !== undefined;
  const why: AppFact = failingCall
    ? { say: 'call-fails', service: splitKey(failingCall).name }
    : errorStatus
      ? { say: 'requests-get-error', status: errorStatus }
      : whyLost(service ?? '', silent, mirror);
  return {
    of: `users ${name}`,
    to: silent === undefined ? (service ?? '') : `Node//${silent.node}`,
    state: isBlocked ? 'blocked' : 'fails',
    failure,
    brief: isBlocked
      ? { say: 'app-cut-off', service: app, app: caller }
      : { say: 'app-answers', app, percent, ...(caller && { caller }) },
    why,
  };
}

/** The tallies remember addresses whose pods are gone, so the Service's present endpoints come first. */
function whyLost(key: string, silent: EndpointTally | undefined, mirror: Mirror): AppFact {
  const service = mirror.object<Service>(key);
  if (service?.spec.selector && service.spec.type !== 'ExternalName') {
    const listed = endpointsOf(mirror, key);
    if (!listed.some(({ isReady }) => isReady)) return whyAlone(service, mirror) ?? { say: 'no-ready-pod' };
    if (silent && !silent.pod && !listed.some(({ ip }) => silent.address.startsWith(`${ip}:`)))
      return { say: 'requests-outlive-pod' };
  }
  if (silent?.pod) return { say: 'pod-silent', pod: splitKey(silent.pod).name, node: silent.node };
  return { say: 'requests-lost', ...(silent && { address: silent.address, node: silent.node }) };
}

function workloadNameOf(key: string, mirror: Mirror): string {
  const { namespace, name } = splitKey(key);
  const object = mirror.object(key);
  const owner = object && controllerOf(object);
  if (owner === undefined || owner.kind === 'Node') return name;
  return key.startsWith('Pod/') && owner.kind === 'ReplicaSet'
    ? workloadNameOf(keyOf(owner.kind, namespace, owner.name), mirror)
    : owner.name;
}
